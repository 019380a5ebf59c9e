package io.rowlock.systemtest.differential;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.ApiKeys;

/** Sends sequences to both brokers and compares the responses. Used by one thread. */
final class DifferentialRun {
    /** The authorization errors of topics, groups, the cluster and transactional ids. */
    private static final Pattern DENIAL = Pattern.compile("error_code=(29|30|31|53)\\b");

    private static final Pattern CONCURRENT_TRANSACTIONS = Pattern.compile("error_code=51\\b");

    private final Peer kafka;
    private final Peer rowlock;
    private final Settling settling;
    private final Map<AcceptedDifference, Integer> accepted = new EnumMap<>(AcceptedDifference.class);
    private final Map<String, Integer> compared = new TreeMap<>();
    private final Set<ApiKeys> denied = EnumSet.noneOf(ApiKeys.class);
    private final Map<String, Request> parked = new LinkedHashMap<>();
    private final List<Finding> findings = new ArrayList<>();
    private final String name;
    private int runs;
    /** An accepted difference has made the logs differ. */
    private boolean parted;

    /** A request whose responses have differences that are not accepted. */
    record Finding(Request request, List<Difference> differences) {
        /** Whether the other one is about the same fields of the same API. */
        boolean resembles(Finding other) {
            Difference mine = differences.get(0);
            boolean codes = mine.path().endsWith("error_code");
            return other.differences.stream()
                    .anyMatch(each -> each.api().equals(mine.api())
                            && each.path().equals(mine.path())
                            && (!codes || says(each, mine)));
        }

        private static boolean says(Difference one, Difference other) {
            return one.kafka().equals(other.kafka()) && one.rowlock().equals(other.rowlock());
        }

        @Override
        public String toString() {
            StringBuilder text = new StringBuilder(request.toString());
            differences.forEach(each -> text.append("\n        ").append(each));
            return text.toString();
        }
    }

    /** @param name of all that is created here, before a number */
    DifferentialRun(String name, Peer kafka, Peer rowlock) {
        this.name = name;
        this.kafka = kafka;
        this.rowlock = rowlock;
        this.settling = new Settling(kafka, rowlock);
    }

    /**
     * Returns the first differences in a sequence, if any, and those in the responses still pending then. The brokers
     * are left without topics.
     */
    List<Finding> run(List<Request> sequence) {
        String prefix = name + runs++ + "-";
        kafka.begin(prefix);
        rowlock.begin(prefix);
        findings.clear();
        parked.clear();
        parted = false;
        for (Request request : sequence) {
            step(request);
            if (parted || !findings.isEmpty()) {
                break;
            }
        }
        List.copyOf(parked.keySet()).forEach(this::collect);
        List<Finding> found = List.copyOf(findings);
        settling.clear();
        return found;
    }

    /** The accepted differences that occurred, and how often. */
    Map<AcceptedDifference, Integer> accepted() {
        return accepted;
    }

    /** How many responses were compared, by API and version. */
    Map<String, Integer> compared() {
        return compared;
    }

    /** The APIs in which Kafka has denied a request. */
    Set<ApiKeys> denied() {
        return denied;
    }

    private void step(Request request) {
        collect(request.actor());
        kafka.send(request);
        rowlock.send(request);
        if (request.waits() && settling.isKeptWaiting(request)) {
            parked.put(request.actor(), request);
            return;
        }
        compare(request);
        if (request.changesMetadata()) {
            settling.await(request);
        }
        if (request.endsTransaction()) {
            settling.awaitMarkers(request);
        }
        for (Request waiting : List.copyOf(parked.values())) {
            if (kafka.hasAnswered(waiting) || rowlock.hasAnswered(waiting)) {
                collect(waiting.actor());
            }
        }
    }

    private void collect(String actor) {
        Request waiting = parked.remove(actor);
        if (waiting != null) {
            compare(waiting);
        }
    }

    private void compare(Request request) {
        compared.merge(request.api().name + " v" + request.version(), 1, Integer::sum);
        Map<String, Object> expected = receive(kafka, request);
        if (DENIAL.matcher(expected.toString()).find()) {
            denied.add(request.api());
        }
        List<Difference> first = differences(request, expected, receive(rowlock, request));
        // A read may not show the latest change yet.
        boolean repeat = request.isReadOnly()
                && !request.changesMetadata()
                && !unexplained(first).isEmpty();
        List<Difference> differences = repeat
                ? Settling.settled(
                        () -> differences(request, kafka.exchange(request), rowlock.exchange(request)),
                        found -> unexplained(found).isEmpty())
                : first;
        differences.forEach(each -> AcceptedDifference.explaining(each).ifPresent(reason -> {
            accepted.merge(reason, 1, Integer::sum);
            parted |= reason.leavesLogsDifferent();
        }));
        List<Difference> unexplained = unexplained(differences);
        if (!unexplained.isEmpty()) {
            findings.add(new Finding(request, unexplained));
        }
    }

    /** Repeats a request that met the end of a transaction, as every client does. */
    private static Map<String, Object> receive(Peer peer, Request request) {
        Predicate<Map<String, Object>> isFinal = response ->
                !CONCURRENT_TRANSACTIONS.matcher(response.toString()).find();
        Map<String, Object> first = peer.receive(request);
        return isFinal.test(first) ? first : Settling.settled(() -> peer.exchange(request), isFinal);
    }

    private static List<Difference> unexplained(List<Difference> differences) {
        boolean covered = differences.stream()
                .flatMap(each -> AcceptedDifference.explaining(each).stream())
                .anyMatch(AcceptedDifference::coversWholeAnswer);
        return covered
                ? List.of()
                : differences.stream()
                        .filter(each -> AcceptedDifference.explaining(each).isEmpty())
                        .toList();
    }

    private List<Difference> differences(Request request, Map<String, Object> left, Map<String, Object> right) {
        return Comparison.of(request, kafka.bindings(), left, rowlock.bindings(), right);
    }
}
