package io.rowlock.connector.config;

import static io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction.INCOMING;
import static io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction.INCOMING_AND_OUTGOING;
import static io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction.OUTGOING;

import io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Attributes that SmallRye's connector for Kafka has, or Kafka's clients, and this one has not. */
final class UnsupportedAttributes {

    /** By name, why nobody needs them here. */
    private static final Map<String, String> WITHOUT_EFFECT = new HashMap<>();

    static {
        withoutEffect(
                "connections and retries are the client's own affair",
                "retry retry-attempts retry-max-wait lazy-client retry.backoff.ms retry.backoff.max.ms reconnect.backoff.ms"
                        + " reconnect.backoff.max.ms socket.connection.setup.timeout.ms socket.connection.setup.timeout.max.ms"
                        + " connections.max.idle.ms send.buffer.bytes receive.buffer.bytes client.dns.lookup"
                        + " metadata.recovery.strategy metadata.recovery.rebootstrap.trigger.ms default.api.timeout.ms"
                        + " bootstrap.resolve.timeout.ms metadata.cluster.check.enable metadata.max.idle.ms");
        withoutEffect(
                "a record is tried until delivery.timeout.ms is over, and never written twice",
                "retries enable.idempotence");
        withoutEffect(
                "batches grow with what waits, without a pause",
                "linger.ms batch.size buffer.memory.allocation.strategy");
        withoutEffect("one request for each partition is under way", "max.in.flight.requests.per.connection");
        withoutEffect("the keys of replies are not read", "reply.key.deserializer");
        withoutEffect("nothing blocks", "max.block.ms");
        withoutEffect(
                "messages are acknowledged when their records are written, and others do not wait for that",
                "waitForWriteCompletion");
        withoutEffect(
                "partitions follow from keys as with Kafka's own clients",
                "partitioner.ignore.keys partitioner.adaptive.partitioning.enable partitioner.availability.timeout.ms partitioner.rack.aware");
        withoutEffect(
                "nothing polls: records come as the application asks for them",
                "poll-timeout pause-if-no-requests max-queue-size-factor");
        withoutEffect(
                "that is always so",
                "check.crcs internal.throw.on.fetch.stable.offset.unsupported exclude.internal.topics allow.auto.create.topics");
        withoutEffect(
                "dead letters are written as the bytes that they were",
                "dead-letter-queue.key.serializer dead-letter-queue.value.serializer dead-letter-queue.producer-client-id");
        withoutEffect("the log tells of each state that is not kept", "checkpoint.unsynced-state-max-age.ms");
        withoutEffect("records come from the leaders of their partitions", "client.rack");
        withoutEffect("there are no transactions yet", "transaction.timeout.ms transaction.two.phase.commit.enable");
        withoutEffect(
                "codecs have their own defaults",
                "compression.gzip.level compression.lz4.level compression.zstd.level");
        withoutEffect(
                "the client has no such metrics",
                "metric.reporters metrics.num.samples metrics.recording.level metrics.sample.window.ms enable.metrics.push");
    }

    private static void withoutEffect(String why, String names) {
        Arrays.stream(names.split(" ")).forEach(name -> WITHOUT_EFFECT.put(name, why));
    }

    /**
     * An attribute of a feature that this connector lacks. A name that ends in {@code *} stands for all that begin so.
     *
     * @param harmless the value that asks for nothing
     * @param isEssential whether running without the feature would be unsafe or wrong
     */
    record Missing(String name, Direction direction, String harmless, boolean isEssential, String advice) {

        private boolean covers(String attribute) {
            return name.endsWith("*")
                    ? attribute.startsWith(name.substring(0, name.length() - 1))
                    : attribute.equals(name);
        }

        boolean appliesTo(Direction channel) {
            return direction == INCOMING_AND_OUTGOING || direction == channel;
        }
    }

    private static final List<Missing> MISSING = List.of(
            new Missing("interceptor*", INCOMING_AND_OUTGOING, "", false, ""),
            new Missing("partitions", INCOMING, "1", false, "; concurrency=<n> reads with several consumers"),
            new Missing("requests", INCOMING, "128", false, ""),
            new Missing("throttled.ordered*", INCOMING, "", true, "; it has ordered and ordered.max-concurrency"),
            new Missing("health-topic-verification-*", INCOMING_AND_OUTGOING, "false", false, ""),
            new Missing("health-readiness-t*", INCOMING_AND_OUTGOING, "false", false, ""),
            new Missing("pooled-producer*", OUTGOING, "false", false, ""),
            new Missing("share-group*", INCOMING, "false", true, ""),
            new Missing("share.*", INCOMING, "", false, ""),
            new Missing("group.remote.assignor", INCOMING, "", false, ""),
            new Missing("config.providers*", INCOMING_AND_OUTGOING, "", false, ""),
            new Missing("group.protocol", INCOMING, "classic", false, ""),
            new Missing("reply.*", OUTGOING, "", false, ""),
            new Missing("transactional.id", OUTGOING, "", true, ""),
            new Missing(
                    "security.protocol",
                    INCOMING_AND_OUTGOING,
                    "PLAINTEXT",
                    true,
                    "; set security.protocol=PLAINTEXT on the channel to connect without TLS and SASL"),
            new Missing("security.providers", INCOMING_AND_OUTGOING, "", false, ""),
            new Missing("sasl.*", INCOMING_AND_OUTGOING, "", false, ""),
            new Missing("ssl.*", INCOMING_AND_OUTGOING, "", false, ""),
            new Missing("tls-configuration-name", INCOMING_AND_OUTGOING, "", false, ""),
            new Missing("partitioner.class", OUTGOING, "", true, ""));

    private UnsupportedAttributes() {}

    /** Why an attribute can be left out; empty if it cannot. */
    static Optional<String> whyWithoutEffect(String name) {
        return Optional.ofNullable(WITHOUT_EFFECT.get(name));
    }

    static boolean isKnown(String name) {
        return WITHOUT_EFFECT.containsKey(name) || MISSING.stream().anyMatch(each -> each.covers(name));
    }

    /** The known names, without those that only a prefix covers. */
    static Set<String> names() {
        Set<String> names = new HashSet<>(WITHOUT_EFFECT.keySet());
        MISSING.stream().map(Missing::name).filter(name -> !name.endsWith("*")).forEach(names::add);
        return names;
    }

    /** The unsupported feature that an attribute asks for; empty if it asks for nothing. */
    static Optional<Missing> missing(String name, String value) {
        return MISSING.stream()
                .filter(each -> each.covers(name) && !each.harmless().equalsIgnoreCase(value.strip()))
                .findFirst();
    }

    /** Whether this is a value of Kafka's that the connector lacks, and that its default replaces without risk to records. */
    static boolean hasSafeDefault(String name, String value) {
        return switch (name) {
            case "acks" -> value.equals("0");
            case "partition.assignment.strategy" -> value.matches(".*\\b(RoundRobin|Sticky)Assignor.*");
            default -> false;
        };
    }
}
