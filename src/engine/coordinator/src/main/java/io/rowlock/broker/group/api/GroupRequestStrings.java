package io.rowlock.broker.group.api;

import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.coordinator.store.WriteValidator;
import io.rowlock.protocol.ErrorCode;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Validates and truncates the strings in group requests, so that they can be stored and logged. */
public final class GroupRequestStrings {

    private static final int INSTANCE_ID_BYTES_MAX = 1_000;
    /** A member id starts with the client id, and must fit into every response version. */
    private static final int CLIENT_ID_CHARS_MAX = 1_000;

    /** Kafka's clients send no more. */
    private static final int REASON_CHARS_MAX = 255;

    private GroupRequestStrings() {}

    /** Returns INVALID_GROUP_ID if the id is empty or too long. */
    public static ErrorCode check(String groupId) {
        return groupId.isEmpty() || !WriteValidator.isValidGroupId(groupId)
                ? ErrorCode.INVALID_GROUP_ID
                : ErrorCode.NONE;
    }

    /** Like {@link #check(String)}, and returns INVALID_REQUEST if the instance id is too long. */
    public static ErrorCode check(String groupId, @Nullable String instanceId) {
        ErrorCode error = check(groupId);
        if (error != ErrorCode.NONE || instanceId == null) {
            return error;
        }
        boolean usable = instanceId.getBytes(StandardCharsets.UTF_8).length <= INSTANCE_ID_BYTES_MAX;
        return usable ? ErrorCode.NONE : ErrorCode.INVALID_REQUEST;
    }

    /** Returns the client id, truncated to the stored limit. */
    public static String clientId(RequestContext context) {
        String given = context.clientId();
        if (given == null) {
            return "";
        }
        int end = Math.min(given.length(), CLIENT_ID_CHARS_MAX);
        if (end < given.length() && Character.isHighSurrogate(given.charAt(end - 1))) {
            end--;
        }
        return given.substring(0, end);
    }

    /** Returns the reason for a join or leave (KIP-800) as a single log line, or null if there is none. */
    public static @Nullable String reason(@Nullable String given) {
        if (given == null || given.isEmpty()) {
            return null;
        }
        String cut = given.substring(0, Math.min(given.length(), REASON_CHARS_MAX));
        return cut.replaceAll("\\p{Cntrl}", " ");
    }

    /** Returns the client's address in Kafka's format, {@code /127.0.0.1}, or an empty string if unknown. */
    public static String clientHost(RequestContext context) {
        InetSocketAddress address = context.clientAddress();
        return address == null || address.getAddress() == null
                ? ""
                : "/" + address.getAddress().getHostAddress();
    }
}
