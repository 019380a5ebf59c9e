package io.rowlock.http.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rowlock.admin.json.Schema;
import java.util.Arrays;
import java.util.Base64;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The start of a key, a value or a header's value in a response. */
@Schema(name = "Bytes", value = """
        A key or a value, or null. It has text if the bytes are valid UTF-8 without control characters, apart from tabs and
        line breaks. Otherwise it has base64.
        """)
@JsonInclude(NON_NULL)
public record ShownBytes(
        @Schema("The size in bytes, before truncation.") long size,
        @Nullable String text,
        @Nullable String base64,

        @Schema("Lists have only the first 16 KiB of a key or value, and the first 1 KiB of a header or a parked row. "
                + "A single record has higher limits.")
        boolean truncated,

        @Nullable Decoded schema) {

    /** A UTF-8 character has up to 3 bytes after its first. */
    private static final int CONTINUATION_BYTES_MAX = 3;

    @Schema("The content of bytes in the schema registry's wire format.")
    public record Decoded(
            int id,
            @Schema(oneOf = {"AVRO", "PROTOBUF", "JSON"}) String type,

            @Schema("JSON text. It is incomplete if truncated is true.")
            String json,

            boolean truncated) {}

    /**
     * Shows at most {@code limit} bytes, as text if they are valid UTF-8 without control characters.
     *
     * @param size the size of the whole, of which {@code bytes} may be the start
     */
    public static ShownBytes of(byte[] bytes, long size, int limit) {
        int length = Math.min(bytes.length, limit);
        int boundary = length;
        while (boundary < bytes.length
                && boundary > Math.max(0, length - CONTINUATION_BYTES_MAX)
                && (bytes[boundary] & 0xc0) == 0x80) {
            boundary--;
        }
        if (!hasControlCharacter(bytes, boundary)
                && ByteBufUtil.isText(Unpooled.wrappedBuffer(bytes, 0, boundary), UTF_8)) {
            return new ShownBytes(size, new String(bytes, 0, boundary, UTF_8), null, length < size, null);
        }
        return new ShownBytes(
                size, null, Base64.getEncoder().encodeToString(Arrays.copyOf(bytes, length)), length < size, null);
    }

    public ShownBytes with(Decoded decoded) {
        return new ShownBytes(size, text, base64, truncated, decoded);
    }

    /** JSON needs 6 bytes for such a character. Tabs and line breaks do not count. */
    private static boolean hasControlCharacter(byte[] bytes, int length) {
        return IntStream.range(0, length)
                .map(i -> bytes[i] & 0xff)
                .anyMatch(each -> each < ' ' && each != '\t' && each != '\n' && each != '\r');
    }
}
