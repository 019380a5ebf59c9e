package io.rowlock.broker.group.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.coordinator.store.WriteValidator;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.broker.group.offsets.OffsetCommitResult;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.SentLetters;
import io.rowlock.protocol.message.OffsetCommitRequest;
import io.rowlock.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.rowlock.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.rowlock.protocol.message.OffsetCommitResponse;
import io.rowlock.protocol.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.rowlock.protocol.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Handles OffsetCommit, versions 2 to 10. Responds when the offsets are persisted. */
public final class OffsetCommitHandler implements ApiHandler<OffsetCommitRequest, OffsetCommitResponse> {

    private static final short LAST_RETENTION_VERSION = 4;
    private static final short MEMBER_EPOCH_VERSION = 9;
    private static final short TOPIC_ID_VERSION = 10;
    /** The longest retention that overflows neither the clock nor a PostgreSQL timestamp. */
    private static final long RETENTION_MS_MAX = Duration.ofDays(365L * 292).toMillis();

    private final GroupCoordinator coordinator;
    private final Supplier<MetadataImage> image;
    private final int metadataMax;

    /** @param metadataMax the maximum length of an offset's metadata, in characters */
    public OffsetCommitHandler(GroupCoordinator coordinator, Supplier<MetadataImage> image, int metadataMax) {
        this.coordinator = coordinator;
        this.image = image;
        this.metadataMax = metadataMax;
    }

    @Override
    public void handle(RequestContext context, OffsetCommitRequest request, Consumer<OffsetCommitResponse> reply) {
        Plan plan = new Plan(context.apiVersion(), request);
        OffsetCommitResponse response = plan.response();
        if (plan.offsets.isEmpty()) {
            reply.accept(response);
            return;
        }
        MemberClaim claim = new MemberClaim(
                request.memberId(),
                request.groupInstanceId(),
                request.generationIdOrMemberEpoch(),
                context.apiVersion() >= MEMBER_EPOCH_VERSION);
        coordinator.commit(request.groupId(), claim, plan.offsets, context, result -> {
            plan.applyResult(result);
            reply.accept(response);
        });
    }

    /** Returns null for {@code offsets.retention.minutes}. */
    private static @Nullable Duration retention(short version, OffsetCommitRequest request) {
        // If the progress of redrives expired, the next one would send old dead letters again.
        if (request.groupId().startsWith(SentLetters.GROUP_PREFIX)) {
            return Duration.ofMillis(RETENTION_MS_MAX);
        }
        return version <= LAST_RETENTION_VERSION && request.retentionTimeMs() >= 0
                ? Duration.ofMillis(Math.min(RETENTION_MS_MAX, request.retentionTimeMs()))
                : null;
    }

    /** The valid offsets of one request, and their entries in the response. */
    private final class Plan {

        private final short version;
        private final OffsetCommitRequest request;
        private final @Nullable Duration retention;
        private final List<OffsetCommit> offsets = new ArrayList<>();
        /** One for each of {@link #offsets}. */
        private final List<OffsetCommitResponsePartition> awaited = new ArrayList<>();

        Plan(short version, OffsetCommitRequest request) {
            this.version = version;
            this.request = request;
            this.retention = retention(version, request);
        }

        OffsetCommitResponse response() {
            ErrorCode rejection =
                    WriteValidator.isValidGroupId(request.groupId()) ? ErrorCode.NONE : ErrorCode.INVALID_GROUP_ID;
            MetadataImage now = image.get();
            List<OffsetCommitResponseTopic> topics =
                    new ArrayList<>(request.topics().size());
            for (OffsetCommitRequestTopic topic : request.topics()) {
                topics.add(plan(topic, now, rejection));
            }
            return new OffsetCommitResponse().setTopics(topics);
        }

        private OffsetCommitResponseTopic plan(
                OffsetCommitRequestTopic requested, MetadataImage now, ErrorCode rejection) {
            boolean byId = version >= TOPIC_ID_VERSION;
            TopicInfo topic = byId ? now.topic(requested.topicId()) : now.topic(requested.name());
            ErrorCode error = rejection;
            if (error == ErrorCode.NONE && topic == null) {
                error = unknownTopic();
            }
            List<OffsetCommitResponsePartition> partitions =
                    new ArrayList<>(requested.partitions().size());
            for (OffsetCommitRequestPartition partition : requested.partitions()) {
                partitions.add(plan(partition, topic, error));
            }
            return new OffsetCommitResponseTopic()
                    .setName(requested.name())
                    .setTopicId(requested.topicId())
                    .setPartitions(partitions);
        }

        private OffsetCommitResponsePartition plan(
                OffsetCommitRequestPartition requested, @Nullable TopicInfo topic, ErrorCode rejection) {
            OffsetCommitResponsePartition result =
                    new OffsetCommitResponsePartition().setPartitionIndex(requested.partitionIndex());
            String metadata = requested.committedMetadata() == null ? "" : requested.committedMetadata();
            ErrorCode error =
                    rejection == ErrorCode.NONE && topic != null ? check(requested, topic, metadata) : rejection;
            if (error == ErrorCode.NONE && topic != null) {
                OffsetKey key = new OffsetKey(request.groupId(), topic.id(), requested.partitionIndex());
                offsets.add(new OffsetCommit(
                        key,
                        requested.committedOffset(),
                        requested.committedLeaderEpoch(),
                        metadata,
                        retention,
                        request.generationIdOrMemberEpoch() >= 0));
                awaited.add(result);
            }
            return result.setErrorCode(error.code());
        }

        private ErrorCode check(OffsetCommitRequestPartition requested, TopicInfo topic, String metadata) {
            if (requested.partitionIndex() < 0
                    || requested.partitionIndex() >= topic.partitions().size()) {
                return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
            }
            return metadata.length() > metadataMax ? ErrorCode.OFFSET_METADATA_TOO_LARGE : ErrorCode.NONE;
        }

        void applyResult(OffsetCommitResult result) {
            ErrorCode error = result.error();
            if (error == ErrorCode.NONE) {
                markSkipped(result);
                return;
            }
            short code = (error == ErrorCode.GROUP_ID_NOT_FOUND ? groupNotFound() : error).code();
            awaited.forEach(partition -> partition.setErrorCode(code));
        }

        /** A member must be able to rejoin a lost group, but Kafka's clients treat GROUP_ID_NOT_FOUND as fatal. */
        private ErrorCode groupNotFound() {
            if (version < MEMBER_EPOCH_VERSION) {
                return ErrorCode.ILLEGAL_GENERATION;
            }
            return request.generationIdOrMemberEpoch() < 0 ? ErrorCode.GROUP_ID_NOT_FOUND : ErrorCode.UNKNOWN_MEMBER_ID;
        }

        /** Fails the partitions of topics that were deleted after this node's metadata image, and a member's commits of positions. */
        private void markSkipped(OffsetCommitResult result) {
            for (int i = 0; i < awaited.size(); i++) {
                OffsetCommit offset = offsets.get(i);
                if (result.missingTopics().contains(offset.key().topicId())) {
                    awaited.get(i).setErrorCode(unknownTopic().code());
                } else if (offset.fromMember() && result.positions().contains(offset.key())) {
                    awaited.get(i).setErrorCode(ErrorCode.POLICY_VIOLATION.code());
                }
            }
        }

        private ErrorCode unknownTopic() {
            return version >= TOPIC_ID_VERSION ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        }
    }
}
