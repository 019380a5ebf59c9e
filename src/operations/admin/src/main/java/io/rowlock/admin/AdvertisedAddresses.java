package io.rowlock.admin;

import io.rowlock.protocol.message.DescribeClusterRequest;
import io.rowlock.protocol.message.DescribeClusterResponse;
import io.rowlock.protocol.message.DescribeProblemsResponse.DescribedProblem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Connects to each node as a client does, because no node can know whether its advertised address leads to it. */
public final class AdvertisedAddresses {

    /** With these problems, nodes may reject clients at a correct address. */
    private static final Set<String> OTHER_CAUSES = Set.of("node-unreachable", "lease-lost", "roll-call", "slow-disk");

    private AdvertisedAddresses() {}

    /** @param known the problems that the cluster has reported */
    public static List<DescribedProblem> check(AdminSession session, List<DescribedProblem> known) {
        if (known.stream().anyMatch(each -> OTHER_CAUSES.contains(each.kind()))) {
            return List.of();
        }
        AdminSession.Cluster cluster = session.cluster();
        Map<Node, CompletionStage<DescribeClusterResponse>> responses = new LinkedHashMap<>();
        cluster.nodes().values().stream()
                .filter(Node::up)
                .forEach(node -> responses.put(
                        node,
                        session.sendAsync(node.id(), new DescribeClusterRequest(), DescribeClusterResponse.class)));
        List<DescribedProblem> problems = new ArrayList<>();
        responses.forEach(
                (node, response) -> fault(cluster, node, response)
                        .ifPresent(
                                fault -> problems.add(
                                        new DescribedProblem()
                                                .setSeverity("critical")
                                                .setKind("wrong-address")
                                                .setNode(node.id())
                                                .setMessage("Node " + node.id() + " advertises " + node.address() + ". "
                                                        + fault)
                                                .setRemedy(
                                                        "Correct the listener's advertised-host and advertised-port, or the network. If your clients use another network than this command, pass --skip-addresses."))));
        return problems;
    }

    private static Optional<String> fault(
            AdminSession.Cluster cluster, Node node, CompletionStage<DescribeClusterResponse> response) {
        DescribeClusterResponse found;
        try {
            found = AdminSession.await(response, "use that address from here");
            AdminErrors.check(found.errorCode(), found.errorMessage(), "describe the cluster there");
        } catch (CommandException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        if (!found.clusterId().equals(cluster.id())) {
            return Optional.of("Another cluster responds there.");
        }
        // A node that lists itself also names itself as the controller.
        return found.controllerId() != node.id()
                        && found.brokers().stream().anyMatch(each -> each.brokerId() == node.id())
                ? Optional.of("Node " + found.controllerId() + " responds there.")
                : Optional.empty();
    }
}
