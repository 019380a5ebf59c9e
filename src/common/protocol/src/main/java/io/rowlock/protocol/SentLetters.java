package io.rowlock.protocol;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.NavigableMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The offsets of a dead-letter topic's partition that need no redrive any more. They are stored as a committed offset of the group
 * {@link #group}: the offset is that of the first unsent letter, and the metadata has the sent ranges after it. Not thread-safe.
 */
public final class SentLetters {

    public static final String GROUP_PREFIX = "rowlock-redrive.";

    /** The lengths of the unsent and the sent ranges follow in turn, separated by commas, deflated and in Base64. */
    private static final String METADATA_PREFIX = "sent:";

    private static final int TEXT_BYTES_MAX = 8 << 20;

    /** The exclusive end of each range, by its start. The first starts at 0, and no two touch. */
    private final NavigableMap<Long, Long> ranges = new TreeMap<>();

    /** @throws IllegalArgumentException if the metadata is damaged. That of another writer, as after a reset of the offset, has no ranges */
    public SentLetters(long offset, String metadata) {
        long position = Math.max(0, offset);
        ranges.put(0L, position);
        if (metadata.startsWith(METADATA_PREFIX)) {
            String[] lengths =
                    inflate(metadata.substring(METADATA_PREFIX.length())).split(",", -1);
            for (int i = 0; i + 1 < lengths.length; i += 2) {
                long start = position + Long.parseLong(lengths[i]);
                position = start + Long.parseLong(lengths[i + 1]);
                add(start, position);
            }
        }
    }

    /** Returns the group, and the transactional id, of a dead-letter topic's redrives. */
    public static String group(String topic) {
        return GROUP_PREFIX + topic;
    }

    /** @param end exclusive */
    public void add(long start, long end) {
        Map.Entry<Long, Long> before = ranges.floorEntry(start);
        if (start >= end || before == null) {
            return;
        }
        long from = before.getValue() >= start ? before.getKey() : start;
        Map<Long, Long> merged = ranges.subMap(from, true, end, true);
        long to = merged.values().stream().reduce(end, Math::max);
        merged.clear();
        ranges.put(from, to);
    }

    public boolean contains(long offset) {
        return firstUnsent(offset) != offset;
    }

    /** Returns the first unsent offset from {@code offset} on. */
    public long firstUnsent(long offset) {
        Map.Entry<Long, Long> range = ranges.floorEntry(offset);
        return range == null ? offset : Math.max(offset, range.getValue());
    }

    /** Returns the first sent offset after an unsent one, or {@link Long#MAX_VALUE}. */
    public long nextSent(long offset) {
        Long start = ranges.higherKey(offset);
        return start == null ? Long.MAX_VALUE : start;
    }

    /** The offset to commit. */
    public long offset() {
        return firstUnsent(0);
    }

    /** The metadata to commit. */
    public String metadata() {
        StringJoiner lengths = new StringJoiner(",");
        long position = offset();
        for (Map.Entry<Long, Long> range : ranges.tailMap(0L, false).entrySet()) {
            lengths.add(Long.toString(range.getKey() - position)).add(Long.toString(range.getValue() - range.getKey()));
            position = range.getValue();
        }
        return ranges.size() == 1 ? "" : METADATA_PREFIX + deflate(lengths.toString());
    }

    private static String deflate(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(text.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private static String inflate(String base64) {
        try (InputStream in = new InflaterInputStream(
                new ByteArrayInputStream(Base64.getDecoder().decode(base64)))) {
            return new String(in.readNBytes(TEXT_BYTES_MAX), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            throw new IllegalArgumentException("The ranges of the sent letters are damaged: " + e.getMessage(), e);
        }
    }
}
