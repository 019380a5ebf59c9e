package io.rowlock.cli.cluster;

import io.rowlock.protocol.message.DescribeProblemsResponse.DescribedProblem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** A problem, with the others that it probably causes. */
record ProblemGroup(DescribedProblem cause, List<DescribedProblem> consequences) {
    private static final Set<String> SYMPTOMS = Set.of("requests-failing", "task-failing");
    private static final Set<String> OF_DATABASE = Set.of("lease-lost", "commits-failing");
    private static final Set<String> OF_REPLICA =
            Set.of("offline-partitions", "under-min-isr", "under-replicated-partitions");

    /** An earlier kind takes a consequence before a later one. */
    private static final List<String> CAUSES = List.of(
            "roll-call",
            "database-login-failing",
            "disk-full",
            "slow-disk",
            "lease-lost",
            "commits-failing",
            "node-down",
            "offline-replicas",
            "node-demoted",
            "connection-limit",
            "certificate-expired");

    /** Each problem is in one group. The groups have the order of their most urgent problems. */
    static List<ProblemGroup> of(List<DescribedProblem> problems) {
        List<ProblemGroup> groups = new ArrayList<>();
        for (DescribedProblem problem : problems.stream()
                .sorted(Comparator.comparingInt(ProblemGroup::rank))
                .toList()) {
            groups.stream()
                    .filter(group -> group.explains(problem))
                    .findFirst()
                    .ifPresentOrElse(
                            group -> group.consequences.add(problem),
                            () -> groups.add(new ProblemGroup(problem, new ArrayList<>())));
        }
        Map<DescribedProblem, ProblemGroup> byMember = new HashMap<>();
        for (ProblemGroup group : groups) {
            byMember.put(group.cause, group);
            group.consequences.forEach(each -> byMember.put(each, group));
        }
        return problems.stream()
                .map(each -> Objects.requireNonNull(byMember.get(each)))
                .distinct()
                .toList();
    }

    private static int rank(DescribedProblem problem) {
        int index = CAUSES.indexOf(problem.kind());
        return index < 0 ? CAUSES.size() : index;
    }

    private boolean explains(DescribedProblem other) {
        String kind = other.kind();
        boolean sameKind = kind.equals(cause.kind());
        boolean ofDatabase = sameKind || SYMPTOMS.contains(kind) || OF_DATABASE.contains(kind);
        boolean ofNode = OF_REPLICA.contains(kind)
                || (other.node() == cause.node() && (SYMPTOMS.contains(kind) || kind.equals("node-demoted")));
        return switch (cause.kind()) {
            case "roll-call" -> ofDatabase || OF_REPLICA.contains(kind);
            case "database-login-failing", "lease-lost", "commits-failing" -> ofDatabase;
            case "disk-full", "slow-disk", "node-down", "offline-replicas", "node-demoted" -> ofNode;
            case "connection-limit", "certificate-expired" ->
                kind.equals("wrong-address") && other.node() == cause.node();
            default ->
                sameKind && other.node() != cause.node() && other.message().equals(cause.message());
        };
    }
}
