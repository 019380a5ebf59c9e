package io.rowlock.broker.config.replication;

import static io.rowlock.broker.config.definition.SettingType.BOOLEAN;
import static io.rowlock.broker.config.definition.SettingType.INT;
import static io.rowlock.broker.config.definition.SettingType.LIST;
import static io.rowlock.broker.config.definition.SettingType.LONG;
import static io.rowlock.broker.config.definition.ValueRule.atLeast;
import static io.rowlock.broker.config.definition.ValueRule.between;

import io.rowlock.broker.config.definition.Setting;
import java.util.List;

/** The broker settings of the balancer. Kafka does not have them. All can change at run time. */
public final class BalancerConfigs {

    static final Setting ENABLE = Setting.named("balancer.enable", BOOLEAN, null)
            .documented(
                    "Whether the balancer moves replicas by itself. If unset, it is on, unless the cluster was created"
                            + " by a release without a balancer. Retiring nodes are emptied in any case.");
    static final Setting DEAD_NODE_MS = Setting.named("balancer.dead.node.ms", LONG, "900000")
            .validatedBy(atLeast(1_000))
            .documented("How long a node is down before the balancer replaces its replicas, in milliseconds.");
    static final Setting THROTTLED_RATE = Setting.named("balancer.throttled.rate", LONG, "50000000")
            .validatedBy(atLeast(1))
            .documented(
                    "The maximum rate at which a node sends or fetches records for the balancer's moves and for a higher replication factor, in bytes per second.");
    static final Setting MAX_MOVES = Setting.named("balancer.max.moves", INT, "20")
            .validatedBy(between(1, 200))
            .documented("The number of partitions that the balancer copies at once, from 1 to 200.");
    static final Setting CHECK_INTERVAL_MS = Setting.named("balancer.check.interval.ms", LONG, "5000")
            .validatedBy(between(100, 600_000))
            .documented("The interval between the balancer's checks, in milliseconds.");
    static final Setting REST_MS = Setting.named("balancer.rest.ms", LONG, "3600000")
            .validatedBy(atLeast(0))
            .documented("How long a new or moved partition is not moved to even out replica counts, in milliseconds."
                    + " A node that joins or returns without replicas ends this time.");
    static final Setting DISK_PERCENT = Setting.named("balancer.disk.percent", INT, "80")
            .validatedBy(between(20, 100))
            .documented(
                    "The disk use above which the balancer moves replicas off a node, in percent. It fills other nodes"
                            + " up to 10 percentage points below this limit, or 10 above it to empty a dead or retiring node.");
    static final Setting EXCLUDED_TOPICS = Setting.named("balancer.excluded.topics", LIST, "")
            .validatedBy(value -> value.matches("[A-Za-z0-9._,-]*") ? null : "topic names, separated by commas")
            .documented("The topics whose replicas the balancer moves only off dead and retiring nodes.");

    public static final List<Setting> ALL = List.of(
            ENABLE, DEAD_NODE_MS, THROTTLED_RATE, MAX_MOVES, CHECK_INTERVAL_MS, REST_MS, DISK_PERCENT, EXCLUDED_TOPICS);

    private BalancerConfigs() {}

    public static boolean contains(String name) {
        return ALL.stream().anyMatch(setting -> setting.name().equals(name));
    }
}
