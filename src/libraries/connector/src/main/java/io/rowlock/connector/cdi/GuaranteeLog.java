package io.rowlock.connector.cdi;

import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import io.rowlock.connector.commit.CommitStrategy;
import io.rowlock.connector.incoming.IncomingChannel;
import java.lang.reflect.Method;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Acknowledgment;

/** Logs what each channel guarantees after a crash. */
final class GuaranteeLog {
    private static final System.Logger LOG = System.getLogger(GuaranteeLog.class.getName());

    private GuaranteeLog() {}

    static void incoming(ConnectorAttributesIncomingConfiguration config, boolean feedsOutbox, List<Method> methods) {
        List<String> early = methods.stream()
                .filter(GuaranteeLog::acknowledgesEarly)
                .map(Method::getName)
                .toList();
        if (!early.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Channel {0} can lose records in a crash, because they are acknowledged before {1} processes them. To prevent that, take and return messages",
                    config.getChannel(),
                    String.join(" and ", early));
        } else if (feedsOutbox && !config.getExactlyOnce()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Channel {0} writes to an outbox, but a crash repeats its records and their results. Set exactly-once=true to prevent that",
                    config.getChannel());
        } else {
            LOG.log(System.Logger.Level.INFO, "Channel {0} {1}", config.getChannel(), guarantee(config));
        }
    }

    static void inbox(ConnectorAttributesIncomingConfiguration config) {
        LOG.log(
                System.Logger.Level.INFO,
                "Channel {0} is exactly-once: each database transaction takes a record from its inbox",
                config.getChannel());
    }

    /** The standard's default for a method that turns payloads into a stream. */
    static boolean acknowledgesEarly(Method method) {
        Acknowledgment ack = method.getAnnotation(Acknowledgment.class);
        return ack != null
                ? ack.value() == Acknowledgment.Strategy.PRE_PROCESSING
                : method.getReturnType().getName().matches(".*[.$](Multi|(Publisher|Processor)(Builder)?)")
                        && !method.toGenericString().matches(".*\\.(Message|\\w*KafkaRecord)<.*");
    }

    private static String guarantee(ConnectorAttributesIncomingConfiguration config) {
        if (config.getExactlyOnce()) {
            return "is exactly-once: its position commits with each database transaction";
        }
        if (IncomingChannel.configuredGroup(config).isEmpty()) {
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
