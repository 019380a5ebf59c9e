package io.rowlock.systemtest.differential;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An intended difference from Apache Kafka on the wire. The differential test fails on any other difference, and on a
 * listed one that no longer occurs. If a difference matches two entries, the first gives its reason.
 */
public enum AcceptedDifference {
    SERVED_APIS(
            "ApiVersions lists fewer APIs",
            "only supported APIs are advertised",
            d -> d.api().equals("ApiVersions") && d.path().equals("api_keys[]") && isAbsent(d.rowlock())),
    OWN_APIS(
            "ApiVersions lists the API keys 1030, 1031, 1035 to 1038, 1040, 1041, 1043, 1044, 1047, 1049, 1050, 1053, "
                    + "1060, 1061 and 1063",
            "these APIs serve the command line, and clients ignore keys that they do not know",
            d -> d.api().equals("ApiVersions")
                    && d.element().matches("103[015678]|104[013479]|105[03]|106[013]")
                    && isAbsent(d.kafka())),
    FEATURES(
            "ApiVersions lists other features",
            "Rowlock has feature levels of its own, and no metadata.version or kraft.version",
            d -> d.api().equals("ApiVersions") && d.path().matches("(supported|finalized)_features.*")),
    CLUSTER_WIDE_MIN_INSYNC(
            "DescribeConfigs reports an unset min.insync.replicas as a default value",
            "Kafka stores a cluster-wide dynamic value for its eligible leader replicas (KIP-966)",
            d -> d.element().contains("/min.insync.replicas") && d.path().matches(".*(source|synonyms\\[\\])")),
    FINITE_COMPACTION_LAG(
            "`max.compaction.lag.ms` is 7 days by default",
            "with Kafka's default, a compacted topic can keep a deleted value for ever",
            d -> d.element().contains("/max.compaction.lag.ms") && d.rowlock().contains("604800000")),
    VALIDATED_TOPIC_ID(
            "CreateTopics with `validate_only` returns no topic id",
            "Kafka returns an id that no topic will ever have",
            d -> d.api().equals("CreateTopics")
                    && d.path().equals("topics[].topic_id")
                    && d.rowlock().equals("zero")),
    INTERNAL_TOPICS(
            "No internal topics",
            "committed offsets, transactions and share-group state are stored in PostgreSQL",
            d -> d.element().matches("(\\d+:|.*/)?__(consumer_offsets|transaction_state|share_group_state)(/.*)?")
                    && isAbsent(d.rowlock())),
    NAMED_TWICE(
            "DescribeGroups and OffsetFetch return one result for an entry that the request repeats",
            "a small request must not cause a large response, and clients look results up by name",
            d -> d.api().matches("DescribeGroups|OffsetFetch") && d.element().matches(".*\\(\\d+\\)(/.*)?")),
    NOTHING_ASKED(
            "A topic that is requested without partitions appears in the response with an empty list",
            "Kafka omits it in some APIs; the entry carries no information",
            d -> d.api().matches("OffsetCommit|OffsetDelete|DeleteRecords|Produce|AlterReplicaLogDirs")
                    && d.path().matches("(topics|responses|results)\\[\\]")
                    && isAbsent(d.kafka())
                    && d.rowlock().matches(".*partition(s|_responses)=\\[\\]\\}")),
    CUT_BATCHES(
            "Fetch sends whole batches only",
            "Kafka fills the remaining space with a partial batch, which every client discards",
            d -> d.api().equals("Fetch")
                    && d.path().endsWith("records.trailing_bytes")
                    && d.rowlock().equals("0")),
    DOCUMENTATION(
            "The documentation of settings is worded differently",
            "it describes their effect in Rowlock",
            d -> d.api().equals("DescribeConfigs") && d.path().endsWith(".documentation")),
    WORDS(
            "Error messages are worded differently",
            "they say how to fix the error; clients act on the error code",
            d -> d.path().matches(".*(error_message|status_detail)") && isText(d.kafka()) && isText(d.rowlock())),
    MORE_WORDS(
            "Produce, DeleteGroups, DescribeClientQuotas and the APIs of share consumers add an error message where Kafka returns only the error code",
            "the message names the cause",
            d -> d.api().matches("Produce|DeleteGroups|DescribeClientQuotas|Share(Fetch|Acknowledge|GroupHeartbeat)")
                    && d.path().endsWith("error_message")
                    && d.kafka().equals("null")
                    && isText(d.rowlock())),
    TIME_OF_DUPLICATE(
            "The response to a duplicate batch has no log append time if the topic uses `CreateTime`",
            "Kafka returns the timestamp of the batch's last record, which is not an append time",
            d -> d.api().equals("Produce")
                    && d.path().endsWith("log_append_time_ms")
                    && d.kafka().matches("\\d+")
                    && d.rowlock().equals("-1")),
    FIRST_OFFSET_PENDING(
            "OffsetFetch for all topics with `RequireStable` returns `UNSTABLE_OFFSET_COMMIT` for a partition whose first offset is pending",
            "Kafka omits the partition, although its transaction may be about to commit",
            d -> d.api().equals("OffsetFetch")
                    && isAbsent(d.kafka())
                    && d.rowlock().contains("error_code=88")
                    && !d.rowlock().contains("error_code=0")),
    OPERATOR_MARKERS(
            "WriteTxnMarkers only aborts, and only transactions that the coordinator does not know",
            "a marker in one partition of a running transaction would tear it; use `forceTerminateTransaction`",
            d -> d.api().equals("WriteTxnMarkers")
                    && d.kafka().equals("NONE")
                    && d.rowlock().matches("INVALID_TXN_STATE|INVALID_REQUEST")),
    COMMIT_AFTER_ABORT(
            "EndTxn version 5 returns `PRODUCER_FENCED` to a commit whose transaction was aborted",
            "Kafka 4.4.0 returns `INVALID_TXN_STATE`, from which Kafka Streams cannot recover after a timeout (KAFKA-20785)",
            d -> d.api().equals("EndTxn")
                    && d.path().equals("error_code")
                    && d.kafka().equals("INVALID_TXN_STATE")
                    && d.rowlock().equals("PRODUCER_FENCED")),
    LAST_SEEN(
            "DescribeProducers returns the time of a producer's last write",
            "Kafka returns the largest timestamp of the last batch, which the producer can choose freely",
            d -> d.api().equals("DescribeProducers") && d.path().endsWith(".last_timestamp")),
    BEGINS_IN_THE_MIDDLE(
            "An unknown producer whose first batch does not have sequence 0 receives"
                    + " `NOT_LEADER_OR_FOLLOWER` once, so that it resends all batches in order",
            "Kafka accepts the batch. If the producer's first batch was rejected, as during a leader"
                    + " change, its retries then fail and it is lost after 2 minutes (KAFKA-14359)",
            d -> d.api().equals("Produce")
                    && d.path().endsWith("error_code")
                    && d.kafka().equals("NONE")
                    && d.rowlock().equals("NOT_LEADER_OR_FOLLOWER")),
    BYTES_LEFT_OVER(
            "A batch with a length field that is too small returns `INVALID_RECORD`",
            "Kafka detects the wrong checksum first and returns `CORRUPT_MESSAGE`; nothing is appended either way",
            d -> d.api().equals("Produce")
                    && d.path().endsWith("error_code")
                    && d.kafka().equals("CORRUPT_MESSAGE")
                    && d.rowlock().equals("INVALID_RECORD")),
    METADATA_FIRST(
            "OffsetCommit rejects oversized metadata before it checks the group",
            "nothing is committed either way",
            d -> d.api().equals("OffsetCommit")
                    && d.path().endsWith("error_code")
                    && d.rowlock().equals("OFFSET_METADATA_TOO_LARGE")),
    COMMIT_TO_LOST_GROUP(
            "OffsetCommit returns `UNKNOWN_MEMBER_ID` to a member of a missing group, from version 9 on",
            "Kafka returns `GROUP_ID_NOT_FOUND`, which is fatal to its clients; they must rejoin after a restore of PostgreSQL",
            d -> d.api().equals("OffsetCommit")
                    && d.path().endsWith("error_code")
                    && d.kafka().equals("GROUP_ID_NOT_FOUND")
                    && d.rowlock().equals("UNKNOWN_MEMBER_ID")),
    ACKS_FIRST(
            "Produce rejects an invalid acks value before it checks partitions and records",
            "nothing is appended either way",
            d -> d.api().equals("Produce")
                    && d.path().endsWith("error_code")
                    && d.rowlock().equals("INVALID_REQUIRED_ACKS")),
    UNKNOWN_RESOURCES(
            "DescribeConfigs describes the valid resources of a request that includes an unknown resource type",
            "Kafka rejects the whole request",
            d -> d.api().equals("DescribeConfigs")
                    && d.path().equals("results[].error_code")
                    && d.kafka().equals("INVALID_REQUEST")
                    && !d.rowlock().equals("INVALID_REQUEST")),
    EMPTY_MESSAGE(
            "The APIs for ACLs, quotas and SCRAM credentials return a null error message on success",
            "Kafka returns an empty one; clients read it only after an error",
            d -> d.api().matches(".*(Acls|ClientQuotas|UserScramCredentials)")
                    && d.path().endsWith("error_message")
                    && d.kafka().isEmpty()
                    && d.rowlock().equals("null")),
    AUTHORIZATION_FIRST(
            "SyncGroup, FindCoordinator and both AlterConfigs APIs return the authorization error if a request is also invalid",
            "every request is authorized before it is validated; nothing changes either way",
            d -> (d.api().matches("SyncGroup|FindCoordinator|(Incremental)?AlterConfigs")
                            && d.path().endsWith("error_code")
                            && d.kafka().matches("INVALID_REQUEST|INCONSISTENT_GROUP_PROTOCOL")
                            && d.rowlock().endsWith("_AUTHORIZATION_FAILED"))
                    || (d.api().equals("FindCoordinator")
                            && d.path().equals("coordinators[].error_message")
                            && d.kafka().contains("request being malformed")
                            && d.rowlock().isEmpty())),
    WAITING_MEMBER(
            "A member of a consumer group that waits for partitions receives a heartbeat interval of 500 ms",
            "it gets its partitions sooner",
            d -> d.api().equals("ConsumerGroupHeartbeat")
                    && d.path().equals("heartbeat_interval_ms")
                    && d.rowlock().equals("500")),
    MISSING_GROUP(
            "The heartbeats of consumer, share and streams groups return `UNKNOWN_MEMBER_ID` to a member whose group no longer exists",
            "the member rejoins; Kafka's `GROUP_ID_NOT_FOUND` is fatal to the Java client",
            d -> d.api().endsWith("GroupHeartbeat")
                    && d.kafka().equals("GROUP_ID_NOT_FOUND")
                    && d.rowlock().equals("UNKNOWN_MEMBER_ID")),
    NO_LEADER_HINT(
            "ShareFetch and ShareAcknowledge return -1 as the current leader, unless the leader has changed",
            "Kafka returns 0, which is a valid node id; clients read the field only after a leader error",
            d -> d.api().matches("Share(Fetch|Acknowledge)")
                    && d.path().contains(".current_leader.")
                    && d.kafka().equals("0")
                    && d.rowlock().equals("-1")),
    CURRENT_START_OFFSET(
            "DescribeShareGroupOffsets returns the start offset after the latest acknowledgement",
            "Kafka returns the one before it; the lag is the same",
            d -> d.api().equals("DescribeShareGroupOffsets")
                    && d.path().endsWith(".start_offset")
                    && Long.parseLong(d.kafka()) >= 0
                    && Long.parseLong(d.kafka()) < Long.parseLong(d.rowlock())),
    ENDPOINT_EPOCH(
            "StreamsGroupHeartbeat starts the endpoint epoch at a random value, so every new member receives the endpoints",
            "the epoch is not persisted, and must differ from the previous coordinator's",
            d -> d.api().equals("StreamsGroupHeartbeat")
                    && (d.path().equals("endpoint_information_epoch")
                            || (d.path().equals("partitions_by_user_endpoint")
                                    && d.kafka().equals("null")
                                    && d.rowlock().equals("[]")))),
    LEGACY_RECOVERY_LAG(
            "StreamsGroupHeartbeat version 0 returns the group's acceptable recovery lag",
            "Kafka returns it only from version 1, and 0 before",
            d -> d.path().equals("acceptable_recovery_lag_legacy") && d.kafka().equals("0")),
    CHANGELOG_PARTITIONS(
            "StreamsGroupDescribe returns the partition count of a changelog topic",
            "Kafka returns the 0 that the application sent",
            d -> d.api().equals("StreamsGroupDescribe")
                    && d.path().endsWith("state_changelog_topics[].partitions")
                    && d.kafka().equals("0")),
    KAFKA_FAILS(
            "Rowlock returns a result or a specific error where Apache Kafka fails with `UNKNOWN_SERVER_ERROR`",
            "clients do not rely on exceptions inside Kafka",
            d -> d.path().endsWith("error_code") && d.kafka().equals("UNKNOWN_SERVER_ERROR"));

    private final String title;
    private final String reason;

    @SuppressWarnings("ImmutableEnumChecker") // the conditions capture nothing
    private final Predicate<Difference> condition;

    AcceptedDifference(String title, String reason, Predicate<Difference> condition) {
        this.title = title;
        this.reason = reason;
        this.condition = condition;
    }

    /** A short description of the difference. */
    public String title() {
        return title;
    }

    /** The reason for the difference, in one line. */
    public String reason() {
        return reason;
    }

    /** Returns the entry that explains a difference, if any. */
    public static Optional<AcceptedDifference> explaining(Difference difference) {
        return Arrays.stream(values())
                .filter(accepted -> accepted.condition.test(difference))
                .findFirst();
    }

    /** Whether this difference occurs only where ACLs are enforced. */
    public boolean needsAuthorization() {
        return this == AUTHORIZATION_FIRST;
    }

    /** Whether this difference occurs only in consumer, share or streams groups. */
    public boolean needsGroupProtocols() {
        return EnumSet.range(WAITING_MEMBER, CHANGELOG_PARTITIONS).contains(this);
    }

    /** Whether this difference also covers all other differences between the two responses. */
    public boolean coversWholeAnswer() {
        return this == KAFKA_FAILS || this == UNKNOWN_RESOURCES || leavesLogsDifferent();
    }

    /** Whether one broker appended what the other rejected, so that later responses differ too. */
    public boolean leavesLogsDifferent() {
        return this == BEGINS_IN_THE_MIDDLE;
    }

    /** Whether the value is a message, and not missing. */
    private static boolean isText(String value) {
        return !value.isEmpty() && !value.equals("null") && !isAbsent(value);
    }

    private static boolean isAbsent(String value) {
        return value.equals(Difference.ABSENT);
    }
}
