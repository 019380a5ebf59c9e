package io.rowlock.broker.config.topic;

import static io.rowlock.broker.config.definition.SettingType.BOOLEAN;
import static io.rowlock.broker.config.definition.SettingType.LONG;
import static io.rowlock.broker.config.definition.ValueRule.atLeast;

import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import io.rowlock.broker.config.definition.ValueRule;
import java.util.List;
import java.util.Map;

/** The topic configs for tiered storage. */
public final class TieringConfigs {

    /** The value of a local limit that equals the topic's total limit. */
    static final long SAME_AS_TOTAL = -2;

    public static final Setting ENABLE = Setting.named("remote.storage.enable", BOOLEAN, "false")
            .documented("Whether replicas evict old records that the bucket has.");

    public static final Setting COPY_DISABLE = Setting.named("remote.log.copy.disable", BOOLEAN, "false")
            .documented("Whether uploads are paused. A topic that is not tiered also leaves the backup.");

    public static final Setting DELETE_ON_DISABLE = Setting.named("remote.log.delete.on.disable", BOOLEAN, "false")
            .documented("Whether remote.storage.enable may be turned off, which deletes the evicted records.");

    public static final Setting LOCAL_RETENTION_MS =
            local("local.retention.ms", "How long a tiered topic's segments stay on disk. -2 means retention.ms.");

    public static final Setting LOCAL_RETENTION_BYTES = local(
            "local.retention.bytes", "How many bytes of a tiered partition stay on disk. -2 means retention.bytes.");

    /** Apache Kafka does not have it. */
    public static final Setting OUTAGE_POLICY = Setting.named("remote.log.outage.policy", SettingType.STRING, "wait")
            .validatedBy(ValueRule.oneOf("wait", "continue"))
            .documented(
                    "Whether compaction and eviction wait for uploads during an outage of the bucket. With continue, a tiered"
                            + " topic loses the records that exceed its local limits before their upload, and keeps the earlier ones.");

    static final List<Setting> ALL =
            List.of(ENABLE, COPY_DISABLE, DELETE_ON_DISABLE, LOCAL_RETENTION_MS, LOCAL_RETENTION_BYTES, OUTAGE_POLICY);

    /** The broker setting. */
    public static final Setting SYSTEM_ENABLE = Setting.named("remote.log.storage.system.enable", BOOLEAN, "false")
            .documented("Whether topics can be tiered. A node sets it to true if it has rowlock.object-storage.url.");

    private TieringConfigs() {}

    private static Setting local(String name, String documentation) {
        return Setting.named(name, LONG, Long.toString(SAME_AS_TOTAL))
                .validatedBy(atLeast(SAME_AS_TOTAL))
                .brokerName("log." + name)
                .documented(documentation);
    }

    /** Whether a topic with these configs of its own is tiered. */
    public static boolean isEnabled(Map<String, String> configs) {
        return Boolean.parseBoolean(configs.get(ENABLE.name()));
    }
}
