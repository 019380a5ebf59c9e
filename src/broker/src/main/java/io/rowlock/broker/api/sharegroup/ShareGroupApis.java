package io.rowlock.broker.api.sharegroup;

import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.audit.ChangeAudit;
import io.rowlock.broker.api.authorization.ShareGroupAuthorization;
import io.rowlock.broker.api.group.GroupRequestStrings;
import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.ShareOffsets;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterShareGroupOffsetsRequest;
import io.rowlock.protocol.message.AlterShareGroupOffsetsResponse;
import io.rowlock.protocol.message.DeleteShareGroupOffsetsRequest;
import io.rowlock.protocol.message.DeleteShareGroupOffsetsResponse;
import java.util.function.Supplier;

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
                new ShareGroupHeartbeatHandler(coordinator, image),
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

    /** Returns UNSUPPORTED_VERSION while share groups are off, INVALID_GROUP_ID, or NONE. */
    static ErrorCode check(MetadataImage image, String groupId) {
        return FeatureLevels.finalizedIn(image).isEnabled(Feature.SHARE_GROUPS)
                ? GroupRequestStrings.check(groupId)
                : ErrorCode.UNSUPPORTED_VERSION;
    }

    /** Returns the message for an error of a whole group. */
    static String message(ErrorCode error, String groupId) {
        return switch (error) {
            case UNSUPPORTED_VERSION ->
                "Share groups need the feature " + Feature.SHARE_GROUPS.featureName()
                        + ". Upgrade all nodes, then raise it.";
            case GROUP_ID_NOT_FOUND -> "Group " + groupId + " does not exist, or is not a share group.";
            default -> error.defaultMessage();
        };
    }
}
