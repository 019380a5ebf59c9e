package io.rowlock.log.directory;

import io.rowlock.log.CorruptLogException;
import io.rowlock.log.TopicPartition;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * Reads and writes Kafka's offset checkpoint format: a version, a count, and one line of topic, partition and offset
 * for each partition. A line may end with a checksum, which earlier releases ignore.
 */
public final class CheckpointFile {

    /** Its lines have checksums, because a wrong digit would delete records on all replicas. */
    static final String LOG_STARTS = "log-start-offset-checkpoint";

    private static final String VERSION = "0";

    private CheckpointFile() {}

    public static void write(Disk disk, Path file, Map<TopicPartition, Long> offsets) throws IOException {
        boolean checked = file.endsWith(LOG_STARTS);
        StringBuilder text =
                new StringBuilder(VERSION).append('\n').append(offsets.size()).append('\n');
        Map<String, String> lines = new TreeMap<>();
        offsets.forEach((partition, offset) ->
                lines.put(partition.directoryName(), partition.topic() + ' ' + partition.partition() + ' ' + offset));
        lines.values()
                .forEach(line -> text.append(checked ? line + ' ' + checksum(line) : line)
                        .append('\n'));
        disk.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Returns an empty map if the file is missing. Throws {@link CorruptLogException} if it is malformed. */
    public static Map<TopicPartition, Long> read(Disk disk, Path file) throws IOException {
        String text;
        try {
            text = new String(disk.readAll(file), StandardCharsets.UTF_8);
        } catch (NoSuchFileException missing) {
            return Map.of();
        }
        String[] lines = text.split("\n");
        try {
            if (lines.length < 2 || !lines[0].equals(VERSION) || Integer.parseInt(lines[1]) != lines.length - 2) {
                throw new CorruptLogException(file, 0, "it is not a valid offset checkpoint");
            }
            Map<TopicPartition, Long> offsets = new HashMap<>();
            for (int i = 2; i < lines.length; i++) {
                String[] fields = lines[i].split(" ");
                if (fields.length > 3
                        && !fields[3].equals(checksum(lines[i].substring(0, lines[i].lastIndexOf(' '))))) {
                    throw new CorruptLogException(file, 0, "line " + (i + 1) + " has a wrong checksum");
                }
                TopicPartition partition = new TopicPartition(fields[0], Integer.parseInt(fields[1]));
                offsets.put(partition, Math.max(0, Long.parseLong(fields[2])));
            }
            return offsets;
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
