package io.rowlock.connector.config;

import io.rowlock.client.GroupConfig;
import io.rowlock.client.OffsetReset;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.ConfigValue;

/** Selects the group of an incoming channel, and where that starts. */
public final class ChannelGroup {

    /** The ordinal of environment variables, above which are only system properties. Files have lower ones. */
    private static final int ENVIRONMENT_ORDINAL = 300;

    private ChannelGroup() {}

    /** A queue's default includes the channel's name, because the application's name is its consumer group, and a group has one type. */
    public static Optional<String> of(ConnectorAttributesIncomingConfiguration config, Map<String, String> attributes) {
        String suffix = new GroupAttributes(attributes).isQueue()
                ? "-" + TopicSelection.baseChannelName(config.getChannel())
                : "";
        return config.getGroupId()
                .or(() -> ConfigProvider.getConfig()
                        .getOptionalValue("quarkus.application.name", String.class)
                        .map(application -> application + suffix));
    }

    /**
     * Returns the reset policy of a channel that does not set one.
     *
     * @param commitsOffsets false if each start would read the whole topic again
     */
    public static OffsetReset defaultReset(
            ConnectorAttributesIncomingConfiguration config, GroupConfig group, boolean commitsOffsets) {
        if (!commitsOffsets) {
            return OffsetReset.LATEST;
        }
        return group.isTemporary() && isWrittenInAFile(config.config().getConfigValue("group.id"))
                ? OffsetReset.EARLIEST
                : OffsetReset.AUTO;
    }

    /** Such a group is permanent, even if its id contains a UUID. */
    private static boolean isWrittenInAFile(ConfigValue id) {
        return id.getValue() != null
                && id.getValue().equals(id.getRawValue())
                && id.getSourceOrdinal() < ENVIRONMENT_ORDINAL;
    }
}
