package io.rowlock.broker.share.api.group;

import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.ShareOffsets;
import io.rowlock.broker.group.api.GroupRequestStrings;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterShareGroupOffsetsRequest;
import io.rowlock.protocol.message.AlterShareGroupOffsetsResponse;
import io.rowlock.protocol.message.DeleteShareGroupOffsetsRequest;
import io.rowlock.protocol.message.DeleteShareGroupOffsetsResponse;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Registers the APIs that a share group's coordinator serves. */
public final class ShareGroupApis {

    private ShareGroupApis() {}

    public static void register(
            ApiTable.Builder apis, GroupCoordinator coordinator, PeerRequests peers, Supplier<MetadataImage> image) {
        ShareOffsets offsets = new ShareOffsets(coordinator);
        ListenerKind clients = ListenerKind.CLIENT;
        ChangeAudit<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse> resets =
                AlterShareGroupOffsetsHandler::audit;
        ChangeAudit<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse> deletions =
                DeleteShareGroupOffsetsHandler::audit;
        apis.serve(
                ApiKey.SHARE_GROUP_HEARTBEAT,
                ShareGroupAuthorization.heartbeat(),
                new ShareGroupHeartbeatHandler(coordinator),
                clients);
        apis.serve(
                ApiKey.SHARE_GROUP_DESCRIBE,
                ShareGroupAuthorization.describe(),
                new ShareGroupDescribeHandler(coordinator, image),
                clients);
        apis.serve(
                ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS,
                ShareGroupAuthorization.describeOffsets(),
                new DescribeShareGroupOffsetsHandler(offsets, new EndOffsets(peers), image),
                clients);
        apis.serve(
                ApiKey.ALTER_SHARE_GROUP_OFFSETS,
                ShareGroupAuthorization.alterOffsets(),
                resets.around(ApiKey.ALTER_SHARE_GROUP_OFFSETS, new AlterShareGroupOffsetsHandler(offsets, image)),
                clients);
        apis.serve(
                ApiKey.DELETE_SHARE_GROUP_OFFSETS,
                ShareGroupAuthorization.deleteOffsets(),
                deletions.around(ApiKey.DELETE_SHARE_GROUP_OFFSETS, new DeleteShareGroupOffsetsHandler(offsets, image)),
                clients);
    }

    /**
     * Returns whether a request may go on to change the group's offsets. Otherwise {@code respond} has received the result. A request
     * without topics succeeds with no effect, because authorization may have removed them all.
     */
    static boolean admitChange(String groupId, List<?> topics, Consumer<ErrorCode> respond) {
        ErrorCode error = GroupRequestStrings.check(groupId);
        if (error == ErrorCode.NONE && !topics.isEmpty()) {
            return true;
        }
        respond.accept(error);
        return false;
    }

    /** Returns the message for the result of a whole group. */
    static @Nullable String message(ErrorCode error, String groupId) {
        return switch (error) {
            case NONE -> null;
            case GROUP_ID_NOT_FOUND -> "Group " + groupId + " does not exist, or is not a share group.";
            default -> error.defaultMessage();
        };
    }
}
