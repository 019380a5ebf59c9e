package io.rowlock.broker.admin.replicas;

import io.netty.buffer.ByteBufUtil;
import org.jspecify.annotations.Nullable;

/**
 * Limits the error messages of one response, which may repeat a long name from the request for many partitions.
 * Messages beyond a total of {@value #BYTES_MAX} bytes are dropped, as is one that is too long for a protocol string.
 * One instance per request; not thread-safe.
 */
final class ErrorMessageBudget {

    static final int BYTES_MAX = 4 << 20;

    private int bytes;

    /** Returns the message if it fits, otherwise null. */
    @Nullable
    String admit(@Nullable String message) {
        int length = message == null ? 0 : ByteBufUtil.utf8Bytes(message);
        if (length > Short.MAX_VALUE || length > BYTES_MAX - bytes) {
            return null;
        }
        bytes += length;
        return message;
    }
}
