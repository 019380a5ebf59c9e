package io.rowlock.log.directory;

import io.rowlock.log.CorruptLogException;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.file.Base64Uuid;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * Reads and writes Kafka's offset checkpoint format: a version, a count, and one line of topic, partition and offset
 * for each partition. A line may end with a checksum, which earlier releases ignore.
 *
 * <p>The line before a partition's names its topic id. It has the form of a partition at offset 0, which release 1.2.0 ignores.
 */
public final class CheckpointFile {

    /** Its lines have checksums, because a wrong digit would delete records on all replicas. */
    static final String LOG_STARTS = "log-start-offset-checkpoint";

    private static final String VERSION = "0";

    /** No topic's name has a colon. */
    private static final String TOPIC_ID = "id:";

    /** @param topicIds omits the partitions whose line is from release 1.2.0 or an earlier one */
    record Content(Map<TopicPartition, Long> offsets, Map<TopicPartition, UUID> topicIds) {
        static final Content EMPTY = new Content(Map.of(), Map.of());
    }

    private CheckpointFile() {}

    public static void write(Disk disk, Path file, Map<TopicPartition, Long> offsets) throws IOException {
        write(disk, file, new Content(offsets, Map.of()));
    }

    static void write(Disk disk, Path file, Content content) throws IOException {
        boolean checked = file.endsWith(LOG_STARTS);
        Map<TopicPartition, Long> sorted = new TreeMap<>(Comparator.comparing(TopicPartition::directoryName));
        sorted.putAll(content.offsets());
        List<String> lines = new ArrayList<>();
        sorted.forEach((partition, offset) -> {
            UUID topicId = content.topicIds().get(partition);
            if (topicId != null) {
                lines.add(TOPIC_ID + Base64Uuid.encode(topicId) + " 0 0");
            }
            lines.add(partition.topic() + ' ' + partition.partition() + ' ' + offset);
        });
        StringBuilder text =
                new StringBuilder(VERSION).append('\n').append(lines.size()).append('\n');
        lines.forEach(line ->
                text.append(checked ? line + ' ' + checksum(line) : line).append('\n'));
        disk.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Returns an empty map if the file is missing. Throws {@link CorruptLogException} if it is malformed. */
    public static Map<TopicPartition, Long> read(Disk disk, Path file) throws IOException {
        return readContent(disk, file).offsets();
    }

    static Content readContent(Disk disk, Path file) throws IOException {
        String text;
        try {
            text = new String(disk.readAll(file), StandardCharsets.UTF_8);
        } catch (NoSuchFileException missing) {
            return Content.EMPTY;
        }
        String[] lines = text.split("\n");
        try {
            if (lines.length < 2 || !lines[0].equals(VERSION) || Integer.parseInt(lines[1]) != lines.length - 2) {
                throw new CorruptLogException(file, 0, "it is not a valid offset checkpoint");
            }
            Map<TopicPartition, Long> offsets = new HashMap<>();
            Map<TopicPartition, UUID> topicIds = new HashMap<>();
            UUID topicId = null;
            for (int i = 2; i < lines.length; i++) {
                String[] fields = lines[i].split(" ");
                if (fields.length > 3
                        && !fields[3].equals(checksum(lines[i].substring(0, lines[i].lastIndexOf(' '))))) {
                    throw new CorruptLogException(file, 0, "line " + (i + 1) + " has a wrong checksum");
                }
                if (fields[0].startsWith(TOPIC_ID)) {
                    topicId = Base64Uuid.decode(fields[0].substring(TOPIC_ID.length()));
                    continue;
                }
                TopicPartition partition = new TopicPartition(fields[0], Integer.parseInt(fields[1]));
                offsets.put(partition, Math.max(0, Long.parseLong(fields[2])));
                if (topicId != null) {
                    topicIds.put(partition, topicId);
                    topicId = null;
                }
            }
            return new Content(offsets, topicIds);
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
            throw new CorruptLogException(file, 0, "it is not a valid offset checkpoint");
        }
    }

    /** Begins with a letter, so that a damaged space before it cannot make it part of the offset. */
    private static String checksum(String line) {
        CRC32C crc = new CRC32C();
        crc.update(line.getBytes(StandardCharsets.UTF_8));
        return "x" + Long.toHexString(crc.getValue());
    }
}
