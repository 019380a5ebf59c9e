package io.rowlock.connector.cdi;

import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import io.rowlock.connector.commit.CommitStrategy;
import io.rowlock.connector.config.ChannelGroup;
import io.rowlock.connector.config.Receivers;
import java.util.List;
import java.util.Map;

/** Logs what each channel guarantees after a crash. */
final class GuaranteeLog {
    private static final System.Logger LOG = System.getLogger(GuaranteeLog.class.getName());

    private GuaranteeLog() {}

    static void incoming(
            ConnectorAttributesIncomingConfiguration config, Map<String, String> attributes, Receivers receivers) {
        List<String> early = receivers.atMostOnceMethods();
        if (!early.isEmpty()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Channel {0} is at-most-once, because of the @Acknowledgment of {1}",
                    config.getChannel(),
                    String.join(" and ", early));
        } else if (receivers.acknowledgeEarly() && CommitStrategy.of(config) == CommitStrategy.THROTTLED) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Channel {0} is at-least-once for a stream that holds a record for less than a minute. Its commits trail by that time",
                    config.getChannel());
        } else {
            LOG.log(System.Logger.Level.INFO, "Channel {0} {1}", config.getChannel(), guarantee(config, attributes));
        }
    }

    static void inbox(ConnectorAttributesIncomingConfiguration config) {
        LOG.log(
                System.Logger.Level.INFO,
                "Channel {0} is exactly-once: each database transaction takes a record from its inbox",
                config.getChannel());
    }

    private static String guarantee(ConnectorAttributesIncomingConfiguration config, Map<String, String> attributes) {
        if (config.getExactlyOnce()) {
            return "is exactly-once: its position commits with each database transaction";
        }
        if (ChannelGroup.of(config, attributes).isEmpty()) {
            return "has no group.id, so it does not continue where it stopped";
        }
        return switch (CommitStrategy.of(config)) {
            case THROTTLED -> "is at-least-once";
            case LATEST -> "is at-least-once if its messages are acknowledged in order";
            case DELIVERED -> "can lose records in a crash, because of enable.auto.commit";
            case IGNORE -> "commits no offsets, unless a Kafka transaction includes them";
            case CUSTOM ->
                "continues where the commit strategy "
                        + config.getCommitStrategy().orElseThrow() + " says";
        };
    }

    static void outgoing(ConnectorAttributesOutgoingConfiguration config) {
        String way =
                config.getTransactionalId().isPresent() ? "in Kafka transactions" : "with acks=" + config.getAcks();
        LOG.log(
                System.Logger.Level.INFO,
                "Channel {0} writes {1}",
                config.getChannel(),
                config.getOutbox()
                        ? "each record once, if its database transaction commits"
                        : way + ", independently of database transactions");
    }
}
