package io.rowlock.broker.api.configs;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.HiddenConfig;
import java.util.Map;
import java.util.TreeMap;

/** Logs the topic settings that AlterConfigs has removed by omitting them, because a default retention can then delete records. */
final class OmittedSettings {

    private static final System.Logger LOG = System.getLogger(OmittedSettings.class.getName());

    private OmittedSettings() {}

    /** @param alteration one that has succeeded between the two images */
    static void report(ConfigAlteration alteration, MetadataImage before, MetadataImage after) {
        if (!alteration.replacesAll() || alteration.type() != ResourceTypes.TOPIC) {
            return;
        }
        TopicInfo old = before.topic(alteration.name());
        TopicInfo topic = old == null ? null : after.topic(old.id());
        if (old == null || topic == null) {
            return;
        }
        Map<String, String> removed = new TreeMap<>(HiddenConfig.settingsOf(old.configs()));
        removed.keySet().removeAll(topic.configs().keySet());
        if (!removed.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "AlterConfigs has removed the settings {0} of topic {1}, because it replaces all settings. Their"
                            + " defaults apply now. If that is a mistake, set them again with rowlock topic alter.",
                    removed,
                    topic.name());
        }
    }
}
