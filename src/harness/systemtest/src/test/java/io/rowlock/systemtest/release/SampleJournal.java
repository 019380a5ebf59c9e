package io.rowlock.systemtest.release;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.RowlockProcess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/** Acknowledged records that only the journal holds. */
final class SampleJournal {
    private static final TopicPartition PARTITION = new TopicPartition(BrokerContents.UNLISTED + "journaled", 0);
    private static final List<String> VALUES = List.of("in the segment", "journaled 1", "journaled 2", "journaled 3");

    private SampleJournal() {}

    /**
     * Writes the records and kills the node. A killed process leaves its unsynced writes in the page cache, so this then removes them
     * from the segment, as a power loss would. The first write to a log is synced in the segment, and stays.
     */
    static void writeAndLosePower(RowlockProcess node, Admin admin)
            throws ExecutionException, InterruptedException, IOException {
        SampleData.createTopic(admin, PARTITION.topic());
        SampleData.append(node.bootstrap(), PARTITION, VALUES.subList(0, 1));
        long synced = Files.size(segment(node));
        SampleData.append(node.bootstrap(), PARTITION, VALUES.subList(1, VALUES.size()));
        node.kill();
        try (FileChannel segment = FileChannel.open(segment(node), StandardOpenOption.WRITE)) {
            segment.truncate(synced);
        }
    }

    /** Before the start, the segment lacks the journaled records. */
    static void assertSegmentIsIncomplete(RowlockProcess node) throws IOException {
        assertThat(Files.readString(segment(node), ISO_8859_1))
                .contains(VALUES.get(0))
                .doesNotContain("journaled");
    }

    static void assertReplayed(String bootstrap) {
        assertThat(SampleData.committedValues(bootstrap, PARTITION)).isEqualTo(VALUES);
    }

    private static Path segment(RowlockProcess node) {
        return node.partitionDirectory(PARTITION.topic(), PARTITION.partition()).resolve("00000000000000000000.log");
    }
}
