package io.rowlock.broker.backup.download;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The file in which a node remembers the evicted records that it has found damaged, with one line for each partition. It blocks. */
record DamagedReadsFile(Disk disk, Path dataDirectory) {

    private static final Pattern LINE =
            Pattern.compile("(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}) (\\d{1,9}) (\\d{1,18}) (.*)");

    record Damage(long offset, String message) {}

    private Path file() {
        return dataDirectory.resolve("bucket-damage");
    }

    /** Skips a damaged line, because the next reader of those records finds them again. */
    Map<PartitionId, Damage> read() throws IOException {
        Map<PartitionId, Damage> found = new LinkedHashMap<>();
        String text = disk.exists(file()) ? new String(disk.readAll(file()), StandardCharsets.UTF_8) : "";
        text.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .forEach(line -> found.put(
                        new PartitionId(UUID.fromString(line.group(1)), Integer.parseInt(line.group(2))),
                        new Damage(Long.parseLong(line.group(3)), line.group(4))));
        return found;
    }

    void write(Map<PartitionId, Damage> damaged) throws IOException {
        String text = damaged.entrySet().stream()
                .map(each -> each.getKey().topicId() + " " + each.getKey().index() + " "
                        + each.getValue().offset() + " "
                        + each.getValue().message().replace('\n', ' ') + "\n")
                .collect(Collectors.joining());
        disk.replace(file(), text.getBytes(StandardCharsets.UTF_8));
    }
}
