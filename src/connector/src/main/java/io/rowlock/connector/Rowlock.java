package io.rowlock.connector;

import static io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction.INCOMING;
import static io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction.INCOMING_AND_OUTGOING;
import static io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction.OUTGOING;

import io.smallrye.reactive.messaging.annotations.ConnectorAttribute;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;

/**
 * The attributes of channels. From these come, at build time, the classes that read them, and the tables in
 * {@code docs/reference/connector-attributes.md}.
 */
@Connector(Rowlock.NAME)
@ConnectorAttribute(
        name = "bootstrap.servers",
        type = "string",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "localhost:9092",
        alias = "kafka.bootstrap.servers",
        description = "Brokers to ask first, as `host:port` or `PLAINTEXT://host:port`, separated by commas")
@ConnectorAttribute(
        name = "topic",
        type = "string",
        direction = INCOMING_AND_OUTGOING,
        description = "The topic that is read or written; unset, the channel's name")
@ConnectorAttribute(
        name = "kafka-configuration",
        type = "string",
        direction = INCOMING_AND_OUTGOING,
        description = "The `@Identifier` of a `Map<String, Object>` bean with defaults for the channel; unset, the"
                + " channel's name")
@ConnectorAttribute(
        name = "client.id",
        type = "string",
        direction = INCOMING_AND_OUTGOING,
        description = "What brokers call the client in their logs; unset, the channel's name")
@ConnectorAttribute(
        name = "client-id-prefix",
        type = "string",
        direction = INCOMING_AND_OUTGOING,
        description = "Goes before the client id")
@ConnectorAttribute(
        name = "request.timeout.ms",
        type = "int",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "30000",
        description = "How long a broker may take to answer")
@ConnectorAttribute(
        name = "metadata.max.age.ms",
        type = "int",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "300000",
        description = "How old the client's knowledge of topics may get; new topics that match a pattern are found "
                + "within this time")
@ConnectorAttribute(
        name = "in-process",
        type = "boolean",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "true",
        description = "Has no effect: the connector always connects over TCP")
@ConnectorAttribute(
        name = "health-enabled",
        type = "boolean",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "true",
        description = "Whether the channel is in health reports")
@ConnectorAttribute(
        name = "health-readiness-enabled",
        type = "boolean",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "true",
        description = "Whether the channel is in reports of readiness")
@ConnectorAttribute(
        name = "tracing-enabled",
        type = "boolean",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "true",
        description =
                "Whether records get spans of OpenTelemetry, where the application has it, and traces go on in their headers")
@ConnectorAttribute(
        name = "cloud-events",
        type = "boolean",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "true",
        description =
                "Whether messages with `OutgoingCloudEventMetadata` are written as Cloud Events, and such records come with `IncomingCloudEventMetadata`")
@ConnectorAttribute(
        name = "key.serializer",
        type = "string",
        direction = OUTGOING,
        description = "How keys are written: a serializer of Kafka's by its name, or a class. Unset, as the type of "
                + "each key has it")
@ConnectorAttribute(
        name = "value.serializer",
        type = "string",
        direction = OUTGOING,
        description =
                "How payloads are written: a serializer of Kafka's by its name, or a class. Unset, as the type of "
                        + "each payload has it, and JSON for classes of the application")
@ConnectorAttribute(
        name = "key-serialization-failure-handler",
        type = "string",
        direction = OUTGOING,
        description =
                "The `@Identifier` of a bean that implements `SerializationFailureHandler`, which says how keys are written where the serializer fails")
@ConnectorAttribute(
        name = "value-serialization-failure-handler",
        type = "string",
        direction = OUTGOING,
        description =
                "The `@Identifier` of a bean that implements `SerializationFailureHandler`, which says how payloads are written where the serializer fails")
@ConnectorAttribute(
        name = "acks",
        type = "string",
        direction = OUTGOING,
        defaultValue = "all",
        description = "When a record counts as written: `all` (by all replicas in sync, and once), or `1` (by the "
                + "leader alone)")
@ConnectorAttribute(
        name = "compression.type",
        type = "string",
        direction = OUTGOING,
        defaultValue = "none",
        description = "`none`, `gzip`, `snappy`, `lz4` or `zstd`")
@ConnectorAttribute(
        name = "max.request.size",
        type = "int",
        direction = OUTGOING,
        defaultValue = "1048576",
        description = "The largest record in bytes that is sent")
@ConnectorAttribute(
        name = "buffer.memory",
        type = "long",
        direction = OUTGOING,
        defaultValue = "33554432",
        description = "What records under way may take in bytes; further ones wait")
@ConnectorAttribute(
        name = "delivery.timeout.ms",
        type = "int",
        direction = OUTGOING,
        defaultValue = "120000",
        description = "How long a record may take, with all that has to be tried again; then its message is nacked")
@ConnectorAttribute(
        name = "key",
        type = "string",
        direction = OUTGOING,
        description = "The key of records that have none")
@ConnectorAttribute(
        name = "partition",
        type = "int",
        direction = OUTGOING,
        defaultValue = "-1",
        description = "The partition of records that name none; -1 to have it follow from the key")
@ConnectorAttribute(
        name = "max-inflight-messages",
        type = "long",
        direction = OUTGOING,
        defaultValue = "1024",
        description = "How many messages may be on their way to the broker; 0 for 100000")
@ConnectorAttribute(
        name = "close-timeout",
        type = "int",
        direction = OUTGOING,
        defaultValue = "10000",
        description = "How many milliseconds records under way get when the application ends")
@ConnectorAttribute(
        name = "merge",
        type = "boolean",
        direction = OUTGOING,
        defaultValue = "false",
        description = "Whether several methods may write to the channel")
@ConnectorAttribute(
        name = "propagate-record-key",
        type = "boolean",
        direction = OUTGOING,
        defaultValue = "false",
        description = "Whether a record without a key gets that of the record which its message comes from")
@ConnectorAttribute(
        name = "propagate-headers",
        type = "string",
        direction = OUTGOING,
        defaultValue = "",
        description = "Headers, separated by commas, that records get from the record which their message comes from")
@ConnectorAttribute(
        name = "reply.topic",
        type = "string",
        direction = OUTGOING,
        description =
                "Where a `KafkaRequestReply` of the channel hears answers; unset, `topic` with `-replies` behind it")
@ConnectorAttribute(
        name = "reply.partition",
        type = "int",
        direction = OUTGOING,
        description =
                "The partition of `reply.topic` that this application alone listens to; unset, it listens to all, as others do")
@ConnectorAttribute(
        name = "reply.timeout",
        type = "int",
        direction = OUTGOING,
        defaultValue = "5000",
        description = "How many milliseconds a `KafkaRequestReply` waits for an answer")
@ConnectorAttribute(
        name = "reply.value.deserializer",
        type = "string",
        direction = OUTGOING,
        description =
                "The deserializer for the replies of a `KafkaRequestReply`; unset, they are read as its reply type")
@ConnectorAttribute(
        name = "cloud-events-mode",
        type = "string",
        direction = OUTGOING,
        defaultValue = "binary",
        description =
                "Where records say what event they are: `binary` in headers, `structured` in their values, which are JSON then")
@ConnectorAttribute(
        name = "cloud-events-source",
        alias = "cloud-events-default-source",
        type = "string",
        direction = OUTGOING,
        description =
                "The source of events that do not say theirs; with `cloud-events-type` it makes each message an event")
@ConnectorAttribute(
        name = "cloud-events-type",
        alias = "cloud-events-default-type",
        type = "string",
        direction = OUTGOING,
        description = "The type of events that do not say theirs")
@ConnectorAttribute(
        name = "cloud-events-subject",
        alias = "cloud-events-default-subject",
        type = "string",
        direction = OUTGOING,
        description = "The subject of events that do not say theirs")
@ConnectorAttribute(
        name = "cloud-events-data-content-type",
        alias = "cloud-events-default-data-content-type",
        type = "string",
        direction = OUTGOING,
        description = "The content type of events that do not say theirs")
@ConnectorAttribute(
        name = "cloud-events-data-schema",
        alias = "cloud-events-default-data-schema",
        type = "string",
        direction = OUTGOING,
        description = "The schema of events that do not say theirs")
@ConnectorAttribute(
        name = "cloud-events-insert-timestamp",
        alias = "cloud-events-default-timestamp",
        type = "boolean",
        direction = OUTGOING,
        defaultValue = "true",
        description = "Whether events that say no time get that of their writing")
@ConnectorAttribute(
        name = "topics",
        type = "string",
        direction = INCOMING,
        description = "Several topics to read, separated by commas, instead of `topic`")
@ConnectorAttribute(
        name = "pattern",
        type = "boolean",
        direction = INCOMING,
        defaultValue = "false",
        description =
                "Whether `topic` is a regular expression, which has to match whole names; the channel's own topics "
                        + "for failed records are left out")
@ConnectorAttribute(
        name = "assign-seek",
        type = "string",
        direction = INCOMING,
        description = "Partitions to read without a group's help, separated by commas, each `topic:partition:offset`; "
                + "offset 0 is the beginning and -1 the end, without one reading goes on where the group has "
                + "committed; the topic may be left out if there is one only")
@ConnectorAttribute(
        name = "key.deserializer",
        type = "string",
        direction = INCOMING,
        description = "How keys are read: a deserializer of Kafka's by its name, or a class. Unset, as text, or as a "
                + "`Record<K, V>` in the method's signature has it")
@ConnectorAttribute(
        name = "value.deserializer",
        type = "string",
        direction = INCOMING,
        description =
                "How payloads are read: a deserializer of Kafka's by its name, or a class. Unset, as the method's "
                        + "signature has it, and JSON for classes of the application")
@ConnectorAttribute(
        name = "group.id",
        type = "string",
        direction = INCOMING,
        description = "The group that shares the topics' partitions; unset, `quarkus.application.name`, or else a name "
                + "that nobody has; `delayed-retry-topic` needs one of the first two")
@ConnectorAttribute(
        name = "group.instance.id",
        type = "string",
        direction = INCOMING,
        description = "Makes the channel a static member of its group, which keeps its partitions when it restarts")
@ConnectorAttribute(
        name = "auto.offset.reset",
        type = "string",
        direction = INCOMING,
        defaultValue = "latest",
        description = "Where to begin without a committed offset: `earliest`, `latest` or `none`, which fails")
@ConnectorAttribute(
        name = "isolation.level",
        type = "string",
        direction = INCOMING,
        defaultValue = "read_uncommitted",
        description = "`read_uncommitted`, or `read_committed` to leave out what transactions aborted")
@ConnectorAttribute(
        name = "max.poll.records",
        type = "int",
        direction = INCOMING,
        defaultValue = "500",
        description = "How many records are taken out of the client's buffer at once")
@ConnectorAttribute(
        name = "fetch.min.bytes",
        type = "int",
        direction = INCOMING,
        defaultValue = "1",
        description = "How much a broker gathers before it answers, unless `fetch.max.wait.ms` is over")
@ConnectorAttribute(
        name = "fetch.max.wait.ms",
        type = "int",
        direction = INCOMING,
        defaultValue = "500",
        description = "How long a broker waits for `fetch.min.bytes`")
@ConnectorAttribute(
        name = "fetch.max.bytes",
        type = "int",
        direction = INCOMING,
        defaultValue = "52428800",
        description = "How much a broker sends at once")
@ConnectorAttribute(
        name = "max.partition.fetch.bytes",
        type = "int",
        direction = INCOMING,
        defaultValue = "1048576",
        description = "How much of one partition a broker sends at once")
@ConnectorAttribute(
        name = "session.timeout.ms",
        type = "int",
        direction = INCOMING,
        defaultValue = "45000",
        description = "How long the member may be silent before others get its partitions")
@ConnectorAttribute(
        name = "heartbeat.interval.ms",
        type = "int",
        direction = INCOMING,
        defaultValue = "3000",
        description = "How often the member says that it lives")
@ConnectorAttribute(
        name = "max.poll.interval.ms",
        type = "int",
        direction = INCOMING,
        defaultValue = "300000",
        description = "How long a rebalance waits for the member to join; slow handlers are no reason to lose "
                + "partitions")
@ConnectorAttribute(
        name = "partition.assignment.strategy",
        type = "string",
        direction = INCOMING,
        defaultValue = "CooperativeStickyAssignor",
        description =
                "How partitions are shared: `CooperativeStickyAssignor` or `RangeAssignor`, or both, separated by "
                        + "commas")
@ConnectorAttribute(
        name = "commit-strategy",
        type = "string",
        direction = INCOMING,
        description =
                "What acknowledging does: `throttled` commits now and then up to the first record that is not "
                        + "acknowledged, `latest` commits each record at once, with all before it, `ignore` commits "
                        + "nothing, `checkpoint` keeps offsets with a state of the application's; or the `@Identifier` of a bean that implements `CommitHandler.Factory`. Unset, `throttled`")
@ConnectorAttribute(
        name = "checkpoint.state-type",
        type = "string",
        direction = INCOMING,
        description = "The class of what `commit-strategy=checkpoint` keeps for each partition, with its offset")
@ConnectorAttribute(
        name = "checkpoint.state-store",
        type = "string",
        direction = INCOMING,
        description = "Where `commit-strategy=checkpoint` keeps it: the `@Identifier` of a bean that implements "
                + "`CheckpointStore.Factory`; unset, `file`")
@ConnectorAttribute(
        name = "checkpoint.file.state-dir",
        type = "string",
        direction = INCOMING,
        description = "The directory for `checkpoint.state-store=file`, which all members of the group have to see")
@ConnectorAttribute(
        name = "auto.commit.interval.ms",
        type = "int",
        direction = INCOMING,
        defaultValue = "5000",
        description = "How often `throttled` commits")
@ConnectorAttribute(
        name = "enable.auto.commit",
        type = "boolean",
        direction = INCOMING,
        defaultValue = "false",
        description =
                "Whether records are committed once they were given to the application, whatever it makes of them")
@ConnectorAttribute(
        name = "throttled.unprocessed-record-max-age.ms",
        type = "int",
        direction = INCOMING,
        defaultValue = "60000",
        description =
                "When a record that is not acknowledged gets a warning in the log and in the health report, which "
                        + "stays up; 0 for never")
@ConnectorAttribute(
        name = "failure-strategy",
        type = "string",
        direction = INCOMING,
        defaultValue = "fail",
        description =
                "What a nack does: `fail` ends the channel, `ignore` goes on, `dead-letter-queue` writes the record to another topic and goes on, "
                        + "`delayed-retry-topic` has it come again later, and does the same in the end; or the `@Identifier` of a bean that implements `FailureHandler.Factory`")
@ConnectorAttribute(
        name = "dead-letter-queue.topic",
        type = "string",
        direction = INCOMING,
        description = "Where failed records go; unset, `dead-letter-topic-` and the channel's name")
@ConnectorAttribute(
        name = "fail-on-deserialization-failure",
        type = "boolean",
        direction = INCOMING,
        defaultValue = "true",
        description =
                "Whether a record that cannot be read is a failure, as it always is with `dead-letter-queue`; otherwise its payload or key is null")
@ConnectorAttribute(
        name = "key-deserialization-failure-handler",
        type = "string",
        direction = INCOMING,
        description =
                "The `@Identifier` of a bean that implements `DeserializationFailureHandler`, which says what keys are that cannot be read")
@ConnectorAttribute(
        name = "value-deserialization-failure-handler",
        type = "string",
        direction = INCOMING,
        description =
                "The `@Identifier` of a bean that implements `DeserializationFailureHandler`, which says what payloads are that cannot be read")
@ConnectorAttribute(
        name = "ordered",
        type = "string",
        direction = INCOMING,
        description =
                "What a method that takes several messages at a time, as with `@Blocking(ordered = false)`, gets one after the other "
                        + "nevertheless: `key` for records with the same key, `partition` for those of each partition")
@ConnectorAttribute(
        name = "ordered.max-concurrency",
        type = "int",
        direction = INCOMING,
        description = "How many messages are in process at a time with `ordered`; unset, `max.poll.records`")
@ConnectorAttribute(
        name = "revoke-timeout",
        type = "int",
        direction = INCOMING,
        defaultValue = "10000",
        description = "How many milliseconds messages in process get when their partition goes to another member, or "
                + "the application ends")
@ConnectorAttribute(
        name = "graceful-shutdown",
        type = "boolean",
        direction = INCOMING,
        defaultValue = "true",
        description = "Whether the application's end waits for messages in process")
@ConnectorAttribute(
        name = "broadcast",
        type = "boolean",
        direction = INCOMING,
        defaultValue = "false",
        description = "Whether several methods may read the channel, each all of it")
@ConnectorAttribute(
        name = "delayed-retry-topic.topics",
        type = "string",
        direction = INCOMING,
        description =
                "Where failed records wait for the next attempt, separated by commas; each name ends with `_` and how many milliseconds they wait there. Unset, the channel's name with `_retry_10000`, `_retry_20000` and `_retry_50000`")
@ConnectorAttribute(
        name = "delayed-retry-topic.max-retries",
        type = "int",
        direction = INCOMING,
        description = "How many further attempts there are; unset, as many as topics")
@ConnectorAttribute(
        name = "delayed-retry-topic.timeout",
        type = "int",
        direction = INCOMING,
        defaultValue = "120000",
        description = "How many milliseconds after the first attempt the last one may begin")
@ConnectorAttribute(
        name = "batch",
        type = "boolean",
        direction = INCOMING,
        defaultValue = "false",
        description =
                "Whether a message has all records that are there when it is made, at most `max.poll.records`: its payload is a list")
@ConnectorAttribute(
        name = "consumer-rebalance-listener.name",
        type = "string",
        direction = INCOMING,
        description =
                "The `@Identifier` of a bean that implements `io.rowlock.client.RebalanceListener`; unset, that of the group's name, if there is one")
public interface Rowlock {

    String NAME = "rowlock";
}
