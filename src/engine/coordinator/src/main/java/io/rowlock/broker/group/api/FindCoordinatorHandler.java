package io.rowlock.broker.group.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FindCoordinatorRequest;
import io.rowlock.protocol.message.FindCoordinatorResponse;
import io.rowlock.protocol.message.FindCoordinatorResponse.Coordinator;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Handles FindCoordinator for groups and transactional ids, versions 0 to 6, including batches (KIP-699).
 *
 * <p>A share-partition has no coordinator of its own, so its lookup returns the coordinator of its group.
 */
public final class FindCoordinatorHandler implements ApiHandler<FindCoordinatorRequest, FindCoordinatorResponse> {

    private static final short BATCH_VERSION = 4;
    /** Kafka's error message for success in the versions without batches. */
    private static final String NO_ERROR = "NONE";

    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;
    private static final byte SHARE = 2;
    private static final short SHARE_VERSION = 6;

    /** A group id, a topic id in base64, and a partition. */
    private static final Pattern SHARE_KEY = Pattern.compile("(.+):[A-Za-z0-9_-]{22}:[0-9]{1,10}", Pattern.DOTALL);

    /** The size of a key's entry in the response, without its strings. */
    private static final int KEY_BYTES = 20;

    private final GroupCoordinator coordinator;
    private final Supplier<MetadataImage> image;

    public FindCoordinatorHandler(GroupCoordinator coordinator, Supplier<MetadataImage> image) {
        this.coordinator = coordinator;
        this.image = image;
    }

    @Override
    public void handle(
            RequestContext context, FindCoordinatorRequest request, Consumer<FindCoordinatorResponse> reply) {
        if (context.apiVersion() >= BATCH_VERSION) {
            ResponseSizeBudget budget = new ResponseSizeBudget();
            reply.accept(new FindCoordinatorResponse()
                    .setCoordinators(request.coordinatorKeys().stream()
                            .map(key -> find(context, request.keyType(), key, budget))
                            .toList()));
            return;
        }
        Coordinator found = find(context, request.keyType(), request.key());
        reply.accept(new FindCoordinatorResponse()
                .setErrorCode(found.errorCode())
                .setErrorMessage(found.errorCode() == ErrorCode.NONE.code() ? NO_ERROR : found.errorMessage())
                .setNodeId(found.nodeId())
                .setHost(found.host())
                .setPort(found.port()));
    }

    /** Looks up a key. Returns a retriable error if the response is full. */
    private Coordinator find(RequestContext context, byte type, String key, ResponseSizeBudget budget) {
        Coordinator found = find(context, type, key);
        String message = found.errorMessage();
        long bytes = (long) KEY_BYTES + key.length() + found.host().length() + (message == null ? 0 : message.length());
        return budget.tryReserve(bytes)
                ? found
                : failure(new Coordinator().setKey(key), ErrorCode.COORDINATOR_NOT_AVAILABLE, null);
    }

    private Coordinator find(RequestContext context, byte type, String key) {
        Coordinator entry = new Coordinator().setKey(key);
        String id = key;
        if (type == SHARE) {
            Matcher parts = SHARE_KEY.matcher(key);
            if (context.apiVersion() < SHARE_VERSION || !parts.matches()) {
                return failure(
                        entry,
                        ErrorCode.INVALID_REQUEST,
                        "A share key needs version 6, and the form group:topicId:partition.");
            }
            id = parts.group(1);
        } else if (type != GROUP && type != TRANSACTION) {
            return failure(entry, ErrorCode.INVALID_REQUEST, "Unknown coordinator key type " + type + ".");
        }
        int holder = coordinator.coordinatorNodeId(id);
        NodeInfo node = holder == SlotHolder.NO_NODE ? null : image.get().node(holder);
        if (node == null || !node.isServing()) {
            return failure(
                    entry,
                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                    "No live node coordinates this " + (type == TRANSACTION ? "transactional id" : "group")
                            + " yet. Try again.");
        }
        Endpoint endpoint = node.endpoints().get(context.listener());
        return endpoint == null
                ? failure(
                        entry,
                        ErrorCode.COORDINATOR_NOT_AVAILABLE,
                        "The coordinator has no listener " + context.listener() + ".")
                : entry.setNodeId(holder)
                        .setHost(endpoint.host())
                        .setPort(endpoint.port())
                        .setErrorMessage("");
    }

    private static Coordinator failure(Coordinator entry, ErrorCode error, @Nullable String message) {
        return entry.setErrorCode(error.code())
                .setErrorMessage(message)
                .setNodeId(-1)
                .setHost("")
                .setPort(-1);
    }
}
