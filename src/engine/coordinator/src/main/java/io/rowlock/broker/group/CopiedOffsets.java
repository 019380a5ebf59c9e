package io.rowlock.broker.group;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.coordinator.queue.OperationQueue;
import io.rowlock.broker.coordinator.store.WriteValidator;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetCopy;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.broker.group.offsets.OffsetCopyOperation;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.LinkOffsetsRequest.CopiedGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/** Implements {@link GroupCoordinator#copyOffsets}. The coordinator checks the group's members, and the store checks its commits. */
final class CopiedOffsets {

    private CopiedOffsets() {}

    static void store(
            GroupCoordinator coordinator,
            MetadataImage image,
            CopiedGroup group,
            long readAtMillis,
            Consumer<ErrorCode> callback) {
        String groupId = group.groupId();
        if (!WriteValidator.isValidGroupId(groupId)) {
            callback.accept(ErrorCode.INVALID_GROUP_ID);
            return;
        }
        if (group.share()) {
            new CopiedShareOffsets(new ShareOffsets(coordinator), image, group).store(callback);
            return;
        }
        List<OffsetCommit> offsets = group.offsets().stream()
                .map(offset -> new OffsetCommit(
                        new OffsetKey(groupId, offset.topicId(), offset.index()),
                        offset.offset(),
                        -1,
                        offset.metadata(),
                        null))
                .toList();
        if (offsets.isEmpty()) {
            callback.accept(ErrorCode.NONE);
            return;
        }
        OffsetCopy copy = new OffsetCopy(
                groupId,
                offsets,
                readAtMillis,
                failbacks(image, offsets, group.isActiveInSource() ? readAtMillis : -1));
        coordinator.submit(
                groupId,
                Runnable::run,
                (groups, slot, deadline) -> {
                    check(groups, groupId);
                    return new OffsetCopyOperation(slot, deadline, copy, () -> groups.markPersisted(groupId), callback);
                },
                callback);
    }

    /**
     * Somebody reads a mirror topic with the id of a group that still runs in the source. After a failover, that group would continue at
     * the reader's offsets. The source's commits therefore replace local ones while the topic is being copied.
     *
     * @param activeAtMillis when the group was found to have committed in the source, or -1
     */
    private static Map<UUID, Long> failbacks(MetadataImage image, List<OffsetCommit> offsets, long activeAtMillis) {
        Map<UUID, Long> times = new HashMap<>();
        for (OffsetCommit offset : offsets) {
            times.computeIfAbsent(offset.key().topicId(), id -> {
                TopicInfo topic = image.topic(id);
                Map<String, String> configs = topic == null ? Map.of() : topic.configs();
                LinkedTopic link = LinkedTopic.of(configs);
                boolean isCopying = link != null && link.state() == LinkedTopic.State.COPYING;
                return Math.max(LinkedTopic.failbackMillis(configs), isCopying ? activeAtMillis : -1);
            });
        }
        return times;
    }

    private static void check(GroupTable groups, String groupId) {
        GroupEntry entry = groups.find(groupId);
        if (entry == null) {
            if (!groups.admitsGrowth(null)) {
                throw new GroupException(OperationQueue.TRY_AGAIN);
            }
        } else if (entry.group().type() == GroupType.SHARE) {
            throw new GroupException(ErrorCode.GROUP_ID_NOT_FOUND);
        } else if (!entry.group().isEmpty()) {
            throw new GroupException(ErrorCode.NON_EMPTY_GROUP);
        }
    }
}
