package io.rowlock.cli.cluster;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Configs;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code cluster config} that select whose settings it means. */
@RegisterForReflection
final class ConfigTarget {

    @Option(names = "--node", paramLabel = "ID", description = "Only this node. Default: the settings for all nodes.")
    @Nullable
    Integer node;

    @Option(names = "--loggers", description = "With --node, its log levels. They last until it stops.")
    boolean loggers;

    @Option(names = "--client-metrics", paramLabel = "NAME", description = "This subscription to client metrics.")
    @Nullable
    String subscription;

    Configs in(AdminSession session) {
        if ((loggers && node == null) || (subscription != null && node != null)) {
            throw CommandException.usage("--loggers needs --node, and --client-metrics cannot be combined with it.");
        }
        if (node == null) {
            return subscription == null ? Configs.ofAllNodes(session) : Configs.ofClientMetrics(session, subscription);
        }
        List<Integer> live = session.cluster().live();
        if (!live.contains(node)) {
            throw CommandException.failed("Node " + node + " is not up. The running nodes are " + live + ".");
        }
        return loggers ? Configs.ofLoggers(session, node) : Configs.ofNode(session, node);
    }
}
