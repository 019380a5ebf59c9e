package io.rowlock.broker.config.topic;

import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.config.definition.Setting;
import java.util.Map;

/** Kafka's rules for the configs of a tiered topic, with Kafka's messages. A topic that is not tiered may have any valid values. */
public final class TieringRules {

    private TieringRules() {}

    /**
     * Checks a topic's new configs. Only turning tiering on needs a bucket, so a node without one can still change a tiered topic.
     *
     * @param before the topic's own configs; empty for a new topic
     * @param after in canonical form
     * @throws InvalidSettingException if the change is invalid
     */
    public static void check(Map<String, String> before, Map<String, String> after, BrokerSettings broker) {
        boolean wasTiered = TieringConfigs.isEnabled(before);
        if (TieringConfigs.isEnabled(after)) {
            if (!wasTiered) {
                checkAvailable(broker);
            }
            checkConsistency(TopicSettings.resolve(after, broker));
        } else if (wasTiered && !Boolean.parseBoolean(after.get(TieringConfigs.DELETE_ON_DISABLE.name()))) {
            throw invalid(
                    TieringConfigs.ENABLE,
                    "It is invalid to disable remote storage without deleting remote data. If you want to keep the"
                            + " remote data and turn to read only, please set `remote.storage.enable=true,remote.log.copy.disable=true`."
                            + " If you want to disable remote storage and delete all remote data, please set"
                            + " `remote.storage.enable=false,remote.log.delete.on.disable=true`.");
        }
    }

    private static void checkAvailable(BrokerSettings broker) {
        if (!broker.hasBucket()) {
            throw invalid(
                    TieringConfigs.ENABLE,
                    "Tiered Storage functionality is disabled in the broker. Topic cannot be configured with"
                            + " remote log storage. Set rowlock.object-storage.url on all nodes.");
        }
    }

    private static void checkConsistency(TopicSettings topic) {
        if (topic.cleanupCompact()) {
            throw invalid(
                    TopicConfigs.CLEANUP_POLICY,
                    "Remote log storage only supports topics with cleanup.policy=delete or cleanup.policy being an empty list.");
        }
        TieringSettings tiering = topic.tiering();
        checkLimit(
                TieringConfigs.LOCAL_RETENTION_BYTES,
                tiering.localRetentionBytes(),
                TopicConfigs.RETENTION_BYTES,
                topic.retentionBytes(),
                tiering.copyDisabled());
        checkLimit(
                TieringConfigs.LOCAL_RETENTION_MS,
                tiering.localRetentionMs(),
                TopicConfigs.RETENTION_MS,
                topic.retentionMs(),
                tiering.copyDisabled());
    }

    private static void checkLimit(
            Setting local, long localLimit, Setting total, long totalLimit, boolean copyDisabled) {
        String invalidValue = "Invalid value " + localLimit + " for configuration " + local.name() + ": ";
        if (totalLimit >= 0 && localLimit < 0) {
            throw invalid(
                    local,
                    invalidValue + "Value must not be -1 as " + total.name() + " value is set as " + totalLimit + ".");
        }
        if (totalLimit >= 0 && localLimit > totalLimit) {
            throw invalid(
                    local,
                    invalidValue + "Value must not be more than " + total.name() + " property value: " + totalLimit);
        }
        if (copyDisabled && localLimit != totalLimit) {
            throw invalid(
                    local,
                    "When `remote.log.copy.disable` is set to true, the `" + local.name() + "` and `" + total.name()
                            + "` must be set to the identical value because there will be no more logs copied to the remote storage."
                            + " Set `" + local.name() + "` to -2. Lowering `" + total.name()
                            + "` would also delete records from the bucket.");
        }
    }

    private static InvalidSettingException invalid(Setting setting, String message) {
        return new InvalidSettingException(setting.name(), message);
    }
}
