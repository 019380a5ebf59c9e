package io.rowlock.broker.config.broker;

import static io.rowlock.broker.config.definition.SettingType.INT;
import static io.rowlock.broker.config.definition.SettingType.LIST;
import static io.rowlock.broker.config.definition.SettingType.STRING;

import io.rowlock.broker.config.definition.Setting;
import java.util.List;

/**
 * Kafka's names for a node's id, rack, listeners, protocol version and log directory. DescribeConfigs reports them as read-only. They
 * cannot be set under these names, because each is fixed or has its own {@code rowlock.*} setting.
 */
public final class NodeConfigs {

    public static final Setting NODE_ID =
            Setting.named("node.id", INT, null).documented("The node's id: rowlock.node-id.");

    public static final Setting BROKER_ID =
            Setting.named("broker.id", INT, null).documented("The same as node.id.");

    public static final Setting BROKER_RACK =
            Setting.named("broker.rack", STRING, null).documented("The node's rack: rowlock.rack.");

    public static final Setting LISTENERS =
            Setting.named("listeners", LIST, null).documented("The addresses that the node binds: rowlock.listeners.");

    public static final Setting ADVERTISED_LISTENERS = Setting.named("advertised.listeners", LIST, null)
            .documented("The addresses that clients and other nodes connect to.");

    public static final Setting LISTENER_SECURITY_PROTOCOL_MAP =
            Setting.named("listener.security.protocol.map", STRING, null).documented("The protocol of each listener.");

    public static final Setting INTER_BROKER_LISTENER_NAME = Setting.named("inter.broker.listener.name", STRING, null)
            .documented("The listener that other nodes connect to.");

    /** Kafka 4 no longer has it, but consoles read it to decide which admin APIs they use. */
    public static final Setting INTER_BROKER_PROTOCOL_VERSION = Setting.named(
                    "inter.broker.protocol.version", STRING, null)
            .documented("The release of Apache Kafka whose client protocol the node serves.");

    public static final Setting LOG_DIRS = Setting.named("log.dirs", LIST, null)
            .documented("The directory of the partition logs, in rowlock.data-dir.");

    public static final Setting LOG_DIR = Setting.named("log.dir", LIST, null).documented("The same as log.dirs.");

    private static final List<Setting> ALL = List.of(
            NODE_ID,
            BROKER_ID,
            BROKER_RACK,
            LISTENERS,
            ADVERTISED_LISTENERS,
            LISTENER_SECURITY_PROTOCOL_MAP,
            INTER_BROKER_LISTENER_NAME,
            INTER_BROKER_PROTOCOL_VERSION,
            LOG_DIRS,
            LOG_DIR);

    private NodeConfigs() {}

    public static List<Setting> all() {
        return ALL;
    }

    public static boolean contains(String name) {
        return ALL.stream().anyMatch(setting -> setting.name().equals(name));
    }
}
