package io.rowlock.cli.cluster;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.BalancerStatus;
import io.rowlock.admin.ClusterState;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Configs;
import io.rowlock.admin.DamagedRecords;
import io.rowlock.admin.Node;
import io.rowlock.admin.Reassignments;
import io.rowlock.admin.SecretRotation;
import io.rowlock.admin.Topics;
import io.rowlock.admin.Units;
import io.rowlock.admin.result.BalancerOverview;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.settings.ConfigOptions;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Preview;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.message.DropDamagedRequest;
import io.rowlock.protocol.message.ScrubResponse;
import io.rowlock.protocol.message.UnregisterBrokerRequest;
import io.rowlock.protocol.message.UnregisterBrokerResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rowlock cluster}. */
@RegisterForReflection
@Command(name = "cluster", description = "Describe and configure the nodes, and move replicas between them.")
public final class ClusterCommand extends ClientCommand {

    private static final int EXAMPLES_MAX = 5;
    private static final Duration WAIT_MAX = Duration.ofDays(1);

    public ClusterCommand(Terminal terminal) {
        super(terminal);
    }

    @Command(description = "Show the nodes, the health of the partitions and the running moves.")
    int describe() {
        return run(session -> {
            ClusterState state = ClusterState.read(session);
            List<Topics.Partition> partitions = Topics.flatten(Topics.all(session));
            Topics.Summary summary = Topics.Summary.of(partitions);
            output().details(new Row()
                    .with("clusterId", session.cluster().id())
                    .with("partitions", partitions.size())
                    .with("leaderless", summary.leaderless())
                    .with("underReplicated", summary.underReplicated())
                    .with("throttle", state.throttle() == Long.MAX_VALUE ? null : state.throttle())
                    .with("nodes", describeNodes(state, partitions))
                    .with(
                            "moves",
                            state.ongoing().values().stream()
                                    .map(MovePlan::describe)
                                    .toList()));
        });
    }

    private static List<Row> describeNodes(ClusterState state, List<Topics.Partition> partitions) {
        NodeCounts counts = NodeCounts.of(
                partitions.stream().map(Topics.Partition::replicas).toList());
        return state.nodes().values().stream()
                .map(node -> new Row()
                        .with("node", node.id())
                        .with("address", node.address())
                        .with("rack", node.rack())
                        .with("state", node.up() ? "up" : "down")
                        .with("cordoned", state.cordoned().contains(node.id()))
                        .with("retiring", state.retiring().contains(node.id()))
                        .with("replicas", counts.replicas(node.id()))
                        .with(
                                "leaders",
                                partitions.stream()
                                        .filter(each -> Objects.equals(each.leader(), node.id()))
                                        .count()))
                .toList();
    }

    @Command(description = "Show or change the broker settings that apply without a restart.")
    int config(@Mixin ConfigTarget target, @Mixin ConfigOptions config) {
        return run(session -> config.run(target.in(session), terminal, output()));
    }

    @Command(description = "Show the feature levels, or raise some.")
    int features(@Mixin FeatureOptions features) {
        return run(session -> features.run(session, terminal, output()));
    }

    @Command(name = "elect-preferred", description = "Let each partition's first replica lead, if it is in the ISR.")
    int electPreferred() {
        return run(session -> {
            int elected = new Reassignments(session).electPreferredLeaders();
            output().done(
                            new Row().with("elected", elected),
                            "Elected the preferred leaders of " + Output.count(elected, "partition") + ".");
        });
    }

    @Command(description = "Even out replicas and leaders over all nodes that are not cordoned.")
    int rebalance(@Mixin MoveOptions options) {
        return runInterruptibly(session -> move(session, Set.of(), options));
    }

    @Command(description = "Cordon nodes, and move all replicas off them.")
    int drain(
            @Parameters(paramLabel = "NODE", arity = "1..*", description = "A node id.") List<Integer> nodes,
            @Mixin MoveOptions options) {
        return runInterruptibly(session -> move(session, new TreeSet<>(nodes), options));
    }

    private void move(AdminSession session, Set<Integer> drained, MoveOptions options) {
        ReplicaMover mover = options.mover(session, terminal);
        Supplier<MovePlan> planner = () -> MovePlan.make(session, drained, options.allowFewerRacks);
        MovePlan plan = planner.get();
        long lowered = plan.moves().stream()
                .filter(move -> move.to().size() < move.from().size())
                .count();
        if (lowered > 0) {
            terminal.note("Too few nodes remain, so the replication factor falls for "
                    + Output.count(lowered, "partition") + ". It rises again when a node joins.");
        }
        if (drained.isEmpty() && !plan.state().cordoned().isEmpty()) {
            terminal.note("The nodes " + plan.state().cordoned()
                    + " are cordoned and get no replicas: see rowlock cluster uncordon.");
        }
        output().details(plan.describe(options.dryRun));
        if (options.dryRun) {
            requireNoneStranded(plan);
            return;
        }
        try {
            if (!drained.isEmpty()) {
                new Reassignments(session).cordon(drained, true);
            }
            requireNoneStranded(mover.run(plan, planner));
        } catch (CommandException e) {
            if (e.reason() == CommandException.Reason.INTERRUPTED) {
                terminal.note(
                        "Started moves continue. Run the command again to resume, or run rowlock cluster cancel-moves.");
            }
            throw e;
        }
        terminal.note(
                drained.isEmpty() ? "The cluster is balanced." : "The nodes " + drained + " are empty and cordoned.");
    }

    private static void requireNoneStranded(MovePlan plan) {
        if (!plan.stranded().isEmpty()) {
            throw CommandException.failed(
                    "Cannot move " + Output.count(plan.stranded().size(), "partition")
                            + " without a leader, such as "
                            + plan.stranded().stream().limit(EXAMPLES_MAX).toList()
                            + ". Start the node that has their records. If its disk is lost, start an empty node with its id, and run rowlock cluster elect-unclean. Then run the command again.");
        }
    }

    @Command(description = "Prepare a change of the number of nodes: empty the nodes whose id is COUNT or higher.")
    int scale(
            @Parameters(paramLabel = "COUNT", description = "The number of nodes. Their ids start at 0.") int count,
            @Option(
                            names = "--wait",
                            paramLabel = "DURATION",
                            defaultValue = "10m",
                            description = "How long to wait until they are empty. Default: 10m.")
                    String wait,
            @Option(
                            names = "--allow-fewer-racks",
                            description = "Empty a node even if a partition then spans fewer racks.")
                    boolean allowFewerRacks) {
        return runInterruptibly(session -> {
            Duration timeout = Units.duration(wait);
            if (timeout == null || timeout.compareTo(WAIT_MAX) > 0) {
                throw CommandException.usage(
                        "--wait is '" + wait + "': write a duration of up to 1d, such as 30s or 2m.");
            }
            if (count < 1) {
                throw CommandException.usage("COUNT is " + count + ": write a number of 1 or more.");
            }
            Set<Integer> retired = new Scaling(session, terminal, count).run(allowFewerRacks, timeout);
            output().done(
                            new Row().with("nodes", count).with("retired", List.copyOf(retired)),
                            retired.isEmpty()
                                    ? "No node has to leave."
                                    : "The nodes " + retired + " are empty, and can be removed.");
        });
    }

    @Command(description = "Show the balancer's moves and refusals, or turn it on or off.")
    int balancer(
            @Parameters(paramLabel = "on|off", arity = "0..1", description = "The new state.") @Nullable String state) {
        return run(session -> {
            if (state == null) {
                BalancerOverview status = BalancerOverview.of(BalancerStatus.describe(session, true));
                output().details(status, BalancerRows.of(status));
            } else if (state.equals("on") || state.equals("off")) {
                Configs.ofAllNodes(session)
                        .alter(List.of(
                                Configs.Operation.SET.of("balancer.enable", String.valueOf(state.equals("on")))));
                output().done(new Row().with("state", state), "The balancer is " + state + ".");
            } else {
                throw CommandException.usage("The state is '" + state + "': write on or off.");
            }
        });
    }

    @Command(description = "Let a drained node receive replicas again.")
    int uncordon(@Parameters(paramLabel = "NODE", description = "A node id.") int node) {
        return run(session -> {
            ClusterState state = ClusterState.read(session);
            if (!state.nodes().containsKey(node) && !state.cordoned().contains(node)) {
                throw CommandException.failed("There is no node " + node + ". The nodes are "
                        + state.nodes().keySet() + ".");
            }
            Reassignments reassignments = new Reassignments(session);
            reassignments.cordon(Set.of(node), false);
            if (state.retiring().contains(node)) {
                reassignments.retire(Set.of(node), false);
            }
            output().done(
                            new Row().with("node", node),
                            "Node " + node
                                    + " receives replicas again. If the balancer is off, fill it with rowlock cluster rebalance.");
        });
    }

    @Command(name = "cancel-moves", description = "Cancel all running reassignments, and remove the throttle.")
    int cancelMoves(@Mixin Preview preview) {
        return run(session -> {
            Reassignments reassignments = new Reassignments(session);
            Set<TopicPartition> partitions = reassignments.list().keySet();
            String moves = Output.count(partitions.size(), "move");
            if (!preview.proceeds(terminal, "Cancel " + moves + ", and remove the throttle?")) {
                return;
            }
            reassignments.cancel(partitions);
            reassignments.throttle(Long.MAX_VALUE);
            output().done(new Row().with("cancelled", partitions.size()), "Cancelled " + moves + ".");
        });
    }

    @Command(
            name = "elect-unclean",
            description = {
                "Give partitions without a leader one from outside the ISR.",
                "It downloads what the bucket has. Other records that it lacks are lost."
            })
    int electUnclean(
            @Parameters(paramLabel = "TOPIC", arity = "0..*", description = "Default: all topics.") @Nullable
                    List<String> topics,
            @Mixin Preview preview) {
        return run(session -> {
            List<TopicPartition> partitions = UncleanElection.candidates(session, topics == null ? List.of() : topics);
            String count = Output.count(partitions.size(), "partition");
            if (!partitions.isEmpty()) {
                if (!preview.proceeds(
                        terminal,
                        "Elect leaders for " + count + ", such as " + partitions.get(0)
                                + ", and give up the records that they and the bucket lack?")) {
                    return;
                }
                UncleanElection.run(session, partitions);
            }
            output().done(new Row().with("elected", partitions.size()), "Elected leaders for " + count + ".");
        });
    }

    @Command(description = "Make all running nodes verify their replicas now. They repair what they find.")
    int scrub(@Option(names = "--status", description = "Only show the progress of the last scrub.") boolean status) {
        return run(session -> {
            output().details(new Row()
                    .with(
                            "nodes",
                            DamagedRecords.scrub(session, !status).entrySet().stream()
                                    .map(each -> describeScrub(each.getKey(), each.getValue()))
                                    .toList()));
            session.cluster().nodes().values().stream()
                    .filter(node -> !node.up())
                    .forEach(
                            node -> terminal.note("Node " + node.id() + " is down, so its replicas are not verified."));
        });
    }

    private static Row describeScrub(int node, ScrubResponse state) {
        return new Row()
                .with("node", node)
                .with(
                        "startedAt",
                        state.startedAtMs() < 0
                                ? null
                                : Instant.ofEpochMilli(state.startedAtMs()).toString())
                .with("replicasLeft", state.replicasLeft())
                .with("damagedReplicas", state.damagedReplicas());
    }

    @Command(
            name = "drop-damaged",
            description = "Give up damaged records that have no intact copy, as rowlock doctor lists them.")
    int dropDamaged(
            @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic.") String topic,
            @Parameters(index = "1", paramLabel = "PARTITION", description = "The partition.") int partition,
            @Parameters(index = "2", paramLabel = "FIRST", description = "The first offset.") long first,
            @Parameters(index = "3", paramLabel = "LAST", description = "The last offset.") long last,
            @Mixin Preview preview) {
        return run(session -> {
            String range = "offsets " + first + " to " + last + " of partition " + topic + "-" + partition;
            if (!preview.proceeds(terminal, "Lose the damaged records among the " + range + " for good?")) {
                return;
            }
            List<Integer> nodes = DamagedRecords.drop(
                    session,
                    new DropDamagedRequest()
                            .setTopic(topic)
                            .setPartition(partition)
                            .setFirstOffset(first)
                            .setLastOffset(last));
            if (nodes.isEmpty()) {
                throw CommandException.failed(
                        "The " + range + " cover no unrepairable range. Run rowlock doctor for those ranges.");
            }
            output().done(
                            new Row().with("nodes", nodes),
                            "The nodes " + nodes + " are dropping the records. Run rowlock doctor for the result.");
        });
    }

    @Command(description = "Remove a drained and stopped node from the cluster.")
    int unregister(@Parameters(paramLabel = "NODE", description = "A node id.") int node, @Mixin Preview preview) {
        return run(session -> {
            long replicas = Topics.flatten(Topics.all(session)).stream()
                    .filter(each -> each.replicas().contains(node))
                    .count();
            if (replicas > 0) {
                throw CommandException.failed("Node " + node + " has " + Output.count(replicas, "replica")
                        + ": run rowlock cluster drain " + node + " first.");
            }
            if (!preview.proceeds(terminal, "Unregister node " + node + "?")) {
                return;
            }
            session.execute(
                    new UnregisterBrokerRequest().setBrokerId(node),
                    UnregisterBrokerResponse.class,
                    response -> AdminErrors.check(
                            response.errorCode(), response.errorMessage(), "unregister node " + node));
            output().done(new Row().with("node", node), "Unregistered node " + node + ".");
        });
    }

    @Command(name = "rotate-secret", description = "Replace the secret with which the nodes authenticate each other.")
    int rotateSecret(@Mixin Preview preview) {
        return run(session -> {
            if (!preview.proceeds(terminal, "Rotate the cluster secret, and end all console sessions?")) {
                return;
            }
            Instant rotatedAt = SecretRotation.run(session);
            List<Integer> down = session.cluster().nodes().values().stream()
                    .filter(node -> !node.up())
                    .map(Node::id)
                    .toList();
            output().done(
                            new Row().with("rotatedAt", rotatedAt.toString()).with("nodesDown", down),
                            "Rotated the cluster secret. "
                                    + (down.isEmpty()
                                            ? "No running node accepts the old one."
                                            : "The nodes " + down
                                                    + " are down, and accept the old one until they register again. Stop them if they still run."));
        });
    }
}
