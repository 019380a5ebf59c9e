package io.rowlock.connector.attribute;

import static io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction.INCOMING;
import static io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction.INCOMING_AND_OUTGOING;
import static io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction.OUTGOING;

import io.smallrye.reactive.messaging.annotations.ConnectorAttribute;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;

/**
 * Declares the channel attributes. The build generates the configuration classes from them, and a test generates the
 * tables in {@code docs/reference/connector-attributes.md}.
 */
@Connector(ConnectorAttributes.NAME)
@ConnectorAttribute(
        name = "bootstrap.servers",
        type = "string",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "localhost:9092",
        alias = "kafka.bootstrap.servers",
        description = "The brokers for the initial connection, as a comma-separated list of `host:port` or "
                + "`PLAINTEXT://host:port`")
@ConnectorAttribute(
        name = "topic",
        type = "string",
        direction = INCOMING_AND_OUTGOING,
        description = "The topic to read or write. Defaults to the channel's name")
@ConnectorAttribute(
        name = "kafka-configuration",
        type = "string",
        direction = INCOMING_AND_OUTGOING,
        description = "The `@Identifier` of a `Map<String, Object>` bean with default attributes for the channel. "
                + "Defaults to the channel's name")
@ConnectorAttribute(
        name = "service-account-dir",
        type = "string",
        direction = INCOMING_AND_OUTGOING,
        description = "The directory with the files `token` and `ca.crt`, with which a pod "
                + "[logs in as its service account](../security/authentication.md#kubernetes-service-accounts)")
@ConnectorAttribute(
        name = "client.id",
        type = "string",
        direction = INCOMING_AND_OUTGOING,
        description = "The client id that is sent to brokers. Defaults to the channel's name")
@ConnectorAttribute(
        name = "client-id-prefix",
        type = "string",
        direction = INCOMING_AND_OUTGOING,
        description = "A prefix for the client id")
@ConnectorAttribute(
        name = "request.timeout.ms",
        type = "int",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "30000",
        description = "How long to wait for a broker's response")
@ConnectorAttribute(
        name = "metadata.max.age.ms",
        type = "int",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "300000",
        description =
                "How often topic metadata is refreshed. New topics that match a pattern are found within this time")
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
        description = "Whether the channel is included in health checks")
@ConnectorAttribute(
        name = "health-readiness-enabled",
        type = "boolean",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "true",
        description = "Whether the channel is included in the readiness check")
@ConnectorAttribute(
        name = "tracing-enabled",
        type = "boolean",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "true",
        description = "Whether to create OpenTelemetry spans for records and propagate traces in their headers, if the "
                + "application has OpenTelemetry")
@ConnectorAttribute(
        name = "cloud-events",
        type = "boolean",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "true",
        description = "Whether to write messages with `OutgoingCloudEventMetadata` as Cloud Events, and to add "
                + "`IncomingCloudEventMetadata` to consumed events")
@ConnectorAttribute(
        name = "ignore-kafka-customizations",
        type = "boolean",
        direction = INCOMING_AND_OUTGOING,
        defaultValue = "false",
        description =
                "Whether the channel starts although it cannot apply what the application has set up for Kafka's clients: interceptors, "
                        + "a `ClientCustomizer`, a `KafkaConsumerRebalanceListener`, or the properties of the connector `smallrye-kafka`")
@ConnectorAttribute(
        name = "json-library",
        type = "string",
        direction = INCOMING_AND_OUTGOING,
        description =
                "The library for JSON keys and payloads: `jackson` or `jsonb`. By default, Jackson if the application has it. "
                        + "Required if a payload has annotations of the other library")
@ConnectorAttribute(
        name = "split-results",
        type = "boolean",
        direction = OUTGOING,
        description =
                "Whether a collection or an `Optional` becomes a record for each element, or one record. Required if a "
                        + "method's return type leaves that open")
@ConnectorAttribute(
        name = "key.serializer",
        type = "string",
        direction = OUTGOING,
        description = "The serializer class for keys, which may be one of Kafka's. By default, the format follows from "
                + "each key's type")
@ConnectorAttribute(
        name = "value.serializer",
        type = "string",
        direction = OUTGOING,
        description = "The serializer class for payloads, which may be one of Kafka's. By default, the format follows "
                + "from each payload's type, and is JSON for application classes")
@ConnectorAttribute(
        name = "key-serialization-failure-handler",
        type = "string",
        direction = OUTGOING,
        description = "The `@Identifier` of a `SerializationFailureHandler` bean that supplies the bytes when the key "
                + "serializer fails")
@ConnectorAttribute(
        name = "value-serialization-failure-handler",
        type = "string",
        direction = OUTGOING,
        description =
                "The `@Identifier` of a `SerializationFailureHandler` bean that supplies the bytes when the value "
                        + "serializer fails")
@ConnectorAttribute(
        name = "acks",
        type = "string",
        direction = OUTGOING,
        defaultValue = "all",
        description =
                "When a record is acknowledged: `all` waits for all in-sync replicas and is idempotent. `1` is not "
                        + "idempotent, and Rowlock waits as for `all` unless its durability is `async`")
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
        description = "The maximum size of a record, in bytes")
@ConnectorAttribute(
        name = "buffer.memory",
        type = "long",
        direction = OUTGOING,
        defaultValue = "33554432",
        description = "The memory for records in flight, in bytes. Further records wait")
@ConnectorAttribute(
        name = "delivery.timeout.ms",
        type = "int",
        direction = OUTGOING,
        defaultValue = "120000",
        description = "The time limit for sending a record, including retries. After it, the message is nacked")
@ConnectorAttribute(
        name = "key",
        type = "string",
        direction = OUTGOING,
        description = "The key for records that have none")
@ConnectorAttribute(
        name = "partition",
        type = "int",
        direction = OUTGOING,
        defaultValue = "-1",
        description = "The partition for records that set none. -1 partitions by key")
@ConnectorAttribute(
        name = "partitioner.class",
        type = "string",
        direction = OUTGOING,
        description =
                "A `Partitioner` of this connector or of Kafka, for records without a partition. Not for an outbox or scheduled records")
@ConnectorAttribute(
        name = "max-inflight-messages",
        type = "long",
        direction = OUTGOING,
        defaultValue = "1024",
        description =
                "The maximum number of messages that wait for the broker's acknowledgment. 0 means 100,000, which is also the limit of a transactional channel")
@ConnectorAttribute(
        name = "close-timeout",
        type = "int",
        direction = OUTGOING,
        defaultValue = "10000",
        description = "How long shutdown waits for records in flight, in milliseconds")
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
        defaultValue = "true",
        description = "Whether a record without a key gets the key of the incoming record that it derives from")
@ConnectorAttribute(
        name = "propagate-headers",
        type = "string",
        direction = OUTGOING,
        defaultValue = "",
        description = "A comma-separated list of headers to copy from the incoming record to the outgoing record")
@ConnectorAttribute(
        name = "transactional.id",
        type = "string",
        direction = OUTGOING,
        description =
                "Makes the channel transactional, for `KafkaTransactions`. Each channel of each running instance needs its own id, which should stay the same across restarts")
@ConnectorAttribute(
        name = "transaction.timeout.ms",
        type = "int",
        direction = OUTGOING,
        defaultValue = "60000",
        description = "How long a transaction may stay open before the broker aborts it")
@ConnectorAttribute(
        name = "outbox",
        type = "boolean",
        direction = OUTGOING,
        defaultValue = "false",
        description =
                "Whether records are written with `rowlock.produce` in the sender's SQL transaction, so that they "
                        + "appear once if it commits and never otherwise. Needs the Quarkus extension, WildFly or Open Liberty. "
                        + "Required if the application has an exactly-once channel")
@ConnectorAttribute(
        name = "datasource",
        type = "string",
        direction = INCOMING_AND_OUTGOING,
        description =
                "The name of the datasource for `exactly-once`, `outbox` and checkpoints. Defaults to the default datasource")
@ConnectorAttribute(
        name = "reply.topic",
        type = "string",
        direction = OUTGOING,
        description = "The topic from which a `KafkaRequestReply` reads replies. Defaults to `topic` with the suffix "
                + "`-replies`")
@ConnectorAttribute(
        name = "reply.partition",
        type = "int",
        direction = OUTGOING,
        description = "The partition of `reply.topic` that receives this application's replies. By default, the "
                + "application reads all partitions")
@ConnectorAttribute(
        name = "reply.timeout",
        type = "int",
        direction = OUTGOING,
        defaultValue = "5000",
        description = "How long a `KafkaRequestReply` waits for a reply, in milliseconds")
@ConnectorAttribute(
        name = "reply.value.deserializer",
        type = "string",
        direction = OUTGOING,
        description =
                "The deserializer class for the replies of a `KafkaRequestReply`. By default, replies are read as "
                        + "its reply type")
@ConnectorAttribute(
        name = "cloud-events-mode",
        type = "string",
        direction = OUTGOING,
        defaultValue = "binary",
        description =
                "The Cloud Events content mode: `binary` puts the event's attributes in headers, `structured` puts "
                        + "them in a JSON value")
@ConnectorAttribute(
        name = "cloud-events-source",
        alias = "cloud-events-default-source",
        type = "string",
        direction = OUTGOING,
        description =
                "The default `source` of events. If `cloud-events-type` is also set, every message is written as an"
                        + " event")
@ConnectorAttribute(
        name = "cloud-events-type",
        alias = "cloud-events-default-type",
        type = "string",
        direction = OUTGOING,
        description = "The default `type` of events")
@ConnectorAttribute(
        name = "cloud-events-subject",
        alias = "cloud-events-default-subject",
        type = "string",
        direction = OUTGOING,
        description = "The default `subject` of events")
@ConnectorAttribute(
        name = "cloud-events-data-content-type",
        alias = "cloud-events-default-data-content-type",
        type = "string",
        direction = OUTGOING,
        description = "The default `datacontenttype` of events")
@ConnectorAttribute(
        name = "cloud-events-data-schema",
        alias = "cloud-events-default-data-schema",
        type = "string",
        direction = OUTGOING,
        description = "The default `dataschema` of events")
@ConnectorAttribute(
        name = "cloud-events-insert-timestamp",
        alias = "cloud-events-default-timestamp",
        type = "boolean",
        direction = OUTGOING,
        defaultValue = "true",
        description = "Whether events without a `time` get the time of sending")
@ConnectorAttribute(
        name = "topics",
        type = "string",
        direction = INCOMING,
        description = "A comma-separated list of topics to read, instead of `topic`")
@ConnectorAttribute(
        name = "pattern",
        type = "boolean",
        direction = INCOMING,
        defaultValue = "false",
        description = "Whether `topic` is a regular expression, which must match the whole name. The channel's "
                + "dead-letter and retry topics are excluded")
@ConnectorAttribute(
        name = "assign-seek",
        type = "string",
        direction = INCOMING,
        description =
                "Partitions to assign manually, as a comma-separated list of `topic:partition:offset`. Offset 0 is "
                        + "the beginning and -1 the end. Without an offset, consumption starts at the committed offset. The "
                        + "topic is optional if the channel has only one")
@ConnectorAttribute(
        name = "key.deserializer",
        type = "string",
        direction = INCOMING,
        description =
                "The deserializer class for keys, which may be one of Kafka's. By default, keys are read as text, "
                        + "or as the `K` of a `Record<K, V>` parameter")
@ConnectorAttribute(
        name = "value.deserializer",
        type = "string",
        direction = INCOMING,
        description =
                "The deserializer class for payloads, which may be one of Kafka's. By default, payloads are read as"
                        + " the method's parameter type, with JSON for application classes")
@ConnectorAttribute(
        name = "group.id",
        type = "string",
        direction = INCOMING,
        description =
                "The consumer group. Defaults to `quarkus.application.name`. Outside Quarkus it is required, unless "
                        + "`commit-strategy` is `ignore`")
@ConnectorAttribute(
        name = "group.instance.id",
        type = "string",
        direction = INCOMING,
        description = "Makes the consumer a static group member, which keeps its partitions across a restart")
@ConnectorAttribute(
        name = "auto.offset.reset",
        type = "string",
        direction = INCOMING,
        defaultValue = "earliest",
        description =
                "Where a new group starts: `earliest`, `latest`, or `none` to fail. Unless you set it, a temporary "
                        + "group and a channel that commits no offsets start at `latest`. If you set `latest` without exactly-once, "
                        + "the channel also skips to the end after retention has overtaken it")
@ConnectorAttribute(
        name = "client.rack",
        type = "string",
        direction = INCOMING,
        description =
                "Reads from a replica in this rack, if the brokers set `replica.selector.class`. A queue always reads from the leader")
@ConnectorAttribute(
        name = "isolation.level",
        type = "string",
        direction = INCOMING,
        defaultValue = "read_committed",
        description =
                "`read_committed`, or `read_uncommitted` to also read the records of open and aborted transactions")
@ConnectorAttribute(
        name = "max.poll.records",
        type = "int",
        direction = INCOMING,
        defaultValue = "500",
        description = "The maximum number of records taken from the client's buffer at once")
@ConnectorAttribute(
        name = "fetch.min.bytes",
        type = "int",
        direction = INCOMING,
        defaultValue = "1",
        description =
                "The minimum amount of data for a fetch response. The broker waits up to `fetch.max.wait.ms` for it")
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
        description = "The maximum amount of data in a fetch response")
@ConnectorAttribute(
        name = "max.partition.fetch.bytes",
        type = "int",
        direction = INCOMING,
        defaultValue = "1048576",
        description = "The maximum amount of data for one partition in a fetch response")
@ConnectorAttribute(
        name = "session.timeout.ms",
        type = "int",
        direction = INCOMING,
        defaultValue = "45000",
        description = "How long the coordinator waits for a heartbeat before it reassigns the consumer's partitions")
@ConnectorAttribute(
        name = "heartbeat.interval.ms",
        type = "int",
        direction = INCOMING,
        defaultValue = "3000",
        description = "The time between heartbeats")
@ConnectorAttribute(
        name = "max.poll.interval.ms",
        type = "int",
        direction = INCOMING,
        defaultValue = "300000",
        description =
                "How long a rebalance waits for the consumer to rejoin. Slow processing does not make the consumer "
                        + "lose its partitions")
@ConnectorAttribute(
        name = "partition.assignment.strategy",
        type = "string",
        direction = INCOMING,
        defaultValue = "CooperativeStickyAssignor",
        description = "The partition assignor: `CooperativeStickyAssignor`, `RangeAssignor`, or both, separated by a "
                + "comma")
@ConnectorAttribute(
        name = "commit-strategy",
        type = "string",
        direction = INCOMING,
        description = "How offsets are committed. `throttled` (the default) commits periodically, up to the first "
                + "unacknowledged record. `latest` commits each acknowledged record at once, which includes all "
                + "earlier ones. `ignore` commits nothing. `checkpoint` saves offsets with the application's state. "
                + "Any other value is the `@Identifier` of a `CommitHandler.Factory` bean")
@ConnectorAttribute(
        name = "checkpoint.state-type",
        type = "string",
        direction = INCOMING,
        description = "The class of the state that `commit-strategy=checkpoint` saves with each partition's offset")
@ConnectorAttribute(
        name = "checkpoint.state-store",
        type = "string",
        direction = INCOMING,
        description =
                "Where `commit-strategy=checkpoint` saves the state: `file` (the default), `database`, or the `@Identifier` of "
                        + "a `CheckpointStore.Factory` bean")
@ConnectorAttribute(
        name = "checkpoint.file.state-dir",
        type = "string",
        direction = INCOMING,
        description = "The directory for `checkpoint.state-store=file`. All group members must share it")
@ConnectorAttribute(
        name = "auto.commit.interval.ms",
        type = "int",
        direction = INCOMING,
        defaultValue = "5000",
        description = "The time between periodic commits")
@ConnectorAttribute(
        name = "enable.auto.commit",
        type = "boolean",
        direction = INCOMING,
        defaultValue = "false",
        description = "Whether delivered records are committed without waiting for their acknowledgment")
@ConnectorAttribute(
        name = "throttled.unprocessed-record-max-age.ms",
        type = "int",
        direction = INCOMING,
        defaultValue = "60000",
        description = "The age at which an unacknowledged record causes a warning in the log and in the health report. "
                + "The health check stays up. 0 turns the warning off")
@ConnectorAttribute(
        name = "exactly-once",
        type = "boolean",
        direction = INCOMING,
        defaultValue = "false",
        description = "Whether the channel's `@Transactional` method advances the group's position with "
                + "`rowlock.consume` in its own SQL transaction, so that each record takes effect once. Needs the "
                + "Quarkus extension, WildFly or Open Liberty. Required if the method writes to an outbox")
@ConnectorAttribute(
        name = "records-per-transaction",
        type = "int",
        direction = INCOMING,
        defaultValue = "1",
        description = "With `exactly-once` or `inbox`, how many waiting records may share one transaction, up to 1000. "
                + "The method is still called for each, and a record never waits for others")
@ConnectorAttribute(
        name = "failure-strategy",
        type = "string",
        direction = INCOMING,
        defaultValue = "fail",
        description =
                "How a nack is handled. `fail` stops the channel. `ignore` skips the record. `dead-letter-queue` "
                        + "writes it to the dead-letter topic. `delayed-retry-topic` retries it later, and finally writes it "
                        + "to the dead-letter topic. `retry` delivers it again before any later record of its partition; it "
                        + "needs `exactly-once`, and is the default there. Any other value is the `@Identifier` of a `FailureHandler.Factory` bean")
@ConnectorAttribute(
        name = "dead-letter-queue.topic",
        type = "string",
        direction = INCOMING,
        description = "The topic for failed records. Defaults to `dead-letter-topic-` followed by the channel's name")
@ConnectorAttribute(
        name = "fail-on-deserialization-failure",
        type = "boolean",
        direction = INCOMING,
        defaultValue = "true",
        description = "Whether a record that cannot be deserialized goes to the failure strategy. If false, its key or "
                + "payload is null. Always true with `dead-letter-queue`")
@ConnectorAttribute(
        name = "unknown-types",
        type = "string",
        direction = INCOMING,
        defaultValue = "fail",
        description =
                "What happens to a record whose type the payload's sealed interface does not permit: with `fail` it "
                        + "goes to the failure strategy, and with `skip` the channel continues after it")
@ConnectorAttribute(
        name = "key-deserialization-failure-handler",
        type = "string",
        direction = INCOMING,
        description = "The `@Identifier` of a `DeserializationFailureHandler` bean that replaces keys that cannot be "
                + "deserialized")
@ConnectorAttribute(
        name = "value-deserialization-failure-handler",
        type = "string",
        direction = INCOMING,
        description =
                "The `@Identifier` of a `DeserializationFailureHandler` bean that replaces payloads that cannot be "
                        + "deserialized")
@ConnectorAttribute(
        name = "ordered",
        type = "string",
        direction = INCOMING,
        description = "Keeps the order for a method that processes messages concurrently, as with `@Blocking(ordered = "
                + "false)`: `key` within each record key, `partition` within each partition")
@ConnectorAttribute(
        name = "ordered.max-concurrency",
        type = "int",
        direction = INCOMING,
        description = "The maximum number of messages in process with `ordered`. Defaults to `max.poll.records`")
@ConnectorAttribute(
        name = "revoke-timeout",
        type = "int",
        direction = INCOMING,
        defaultValue = "10000",
        description = "How long a partition revocation or a shutdown waits for messages in process, in milliseconds")
@ConnectorAttribute(
        name = "graceful-shutdown",
        type = "boolean",
        direction = INCOMING,
        defaultValue = "true",
        description = "Whether shutdown waits for messages in process")
@ConnectorAttribute(
        name = "broadcast",
        type = "boolean",
        direction = INCOMING,
        defaultValue = "false",
        description = "Whether several methods may read the channel. Each receives every message")
@ConnectorAttribute(
        name = "delayed-retry-topic.topics",
        type = "string",
        direction = INCOMING,
        description = "A comma-separated list of retry topics. Each name ends with `_` and its delay in milliseconds. "
                + "Defaults to the channel's name with the suffixes `_retry_10000`, `_retry_20000` and `_retry_50000`")
@ConnectorAttribute(
        name = "delayed-retry-topic.max-retries",
        type = "int",
        direction = INCOMING,
        description = "The maximum number of retries. Defaults to the number of retry topics")
@ConnectorAttribute(
        name = "delayed-retry-topic.timeout",
        type = "int",
        direction = INCOMING,
        defaultValue = "120000",
        description = "The time after the first failure within which a retry may start, in milliseconds")
@ConnectorAttribute(
        name = "batch",
        type = "boolean",
        direction = INCOMING,
        defaultValue = "false",
        description =
                "Whether each message holds a list of all available records, at most `max.poll.records` and about 8 MiB. A failed list is split until the failure belongs to one record")
@ConnectorAttribute(
        name = "consumer-rebalance-listener.name",
        type = "string",
        direction = INCOMING,
        description =
                "The `@Identifier` of an `io.rowlock.client.RebalanceListener` bean. Defaults to the group id, if a"
                        + " bean has that identifier")
public interface ConnectorAttributes {

    String NAME = "rowlock";
}
