package io.rowlock.systemtest.release;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;

/** Acknowledged records that only the journal holds. From version 2 on, it has its own directory and overlapping groups. */
final class SampleJournal {
    static final String DIRECTORY = "rowlock.log.journal-dir";

    private static final TopicPartition PARTITION = new TopicPartition(BrokerContents.UNLISTED + "journaled", 0);
    private static final List<String> VALUES = List.of("in the segment", "journaled 1", "journaled 2", "journaled 3");
    private static final Map<String, String> NO_BACKUP = Map.of("remote.log.copy.disable", "true");
    private static final int BURST_PARTITIONS = 4;
    private static final int BLOCK_BYTES = 4096;
    private static final int GENERATION_INDEX = 8;
    private static final int OVERLAP_INDEX = 16;

    private SampleJournal() {}

    /**
     * Writes the records and kills the node. A killed process leaves its unsynced writes in the page cache, so this then removes them
     * from the segment, as a power loss would. The first write to a log is synced in the segment, and stays.
     */
    static void writeAndLosePower(RowlockProcess node, Admin admin)
            throws ExecutionException, InterruptedException, IOException {
        writeOverlappingGroups(node, admin);
        SampleData.createTopic(admin, PARTITION.topic(), NO_BACKUP);
        SampleData.append(node.bootstrap(), PARTITION, VALUES.subList(0, 1));
        long synced = Files.size(segment(node));
        SampleData.append(node.bootstrap(), PARTITION, VALUES.subList(1, VALUES.size()));
        node.kill();
        try (FileChannel segment = FileChannel.open(segment(node), StandardOpenOption.WRITE)) {
            segment.truncate(synced);
        }
    }

    /** A replay must pass these groups to reach the records. On a slow disk, a group of 64 KiB does not wait for the one before it. */
    private static void writeOverlappingGroups(RowlockProcess node, Admin admin)
            throws ExecutionException, InterruptedException {
        String topic = BrokerContents.UNLISTED + "bursts";
        admin.createTopics(List.of(SampleData.topic(topic, BURST_PARTITIONS, NO_BACKUP)))
                .all()
                .get();
        String value = "x".repeat(66_000);
        try (Producer<String, String> producer =
                SampleData.producer(node.bootstrap(), Map.of("max.request.size", "100000"))) {
            Wait.until("two groups of the journal overlap", () -> {
                for (int partition = 0; partition < BURST_PARTITIONS; partition++) {
                    var unused = producer.send(SampleData.record(new TopicPartition(topic, partition), value));
                }
                producer.flush();
                return hasOverlappingGroup(node);
            });
        }
    }

    /** A file starts with its generation. Each group starts a block, and has that generation and its overlap in its header. */
    static boolean hasOverlappingGroup(RowlockProcess node) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(node.setting(DIRECTORY)), "*.journal")) {
            for (Path file : files) {
                ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
                for (int at = BLOCK_BYTES; at + BLOCK_BYTES <= bytes.limit(); at += BLOCK_BYTES) {
                    if (bytes.getLong(at + GENERATION_INDEX) == bytes.getLong(0) && bytes.get(at + OVERLAP_INDEX) > 0) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Before the start, the segment lacks the journaled records. */
    static void assertSegmentIsIncomplete(RowlockProcess node) throws IOException {
        assertThat(Files.readString(segment(node), ISO_8859_1))
                .contains(VALUES.get(0))
                .doesNotContain("journaled");
    }

    static void assertReplayed(String bootstrap) {
        assertThat(SampleData.committedValues(bootstrap, PARTITION))
                .as("the records after the journal's replay")
                .isEqualTo(VALUES);
    }

    private static Path segment(RowlockProcess node) {
        return node.partitionDirectory(PARTITION.topic(), PARTITION.partition()).resolve("00000000000000000000.log");
    }
}
