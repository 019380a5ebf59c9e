package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** A bucket with a backup of all samples, and a tiered topic whose older records only the bucket holds. */
final class SampleBucket {
    private static final TopicPartition TIERED = new TopicPartition(BrokerContents.UNLISTED + "tiered", 0);
    /** Enough for the index to move 16 of them to a page. */
    private static final int CHUNKS = 19;
    /** More than the topic's {@code segment.ms}, so that each record starts a segment. */
    private static final int SECONDS_APART = 30;

    private final RowlockProcess node;
    private final OutboxDatabase database;

    SampleBucket(RowlockProcess node, PostgresAccess database) {
        this.node = node;
        this.database = new OutboxDatabase(database, database);
    }

    /** The short retention keeps the record small, and makes today's node delete the objects that it takes for unused. */
    static Map<String, String> nodeSettings(Path bucket) {
        return Map.of(
                "rowlock.object-storage.url", url(bucket),
                "rowlock.object-storage.backup-interval", "1s",
                "rowlock.object-storage.backup-retention", "1s",
                "rowlock.broker.log.retention.check.interval.ms", "500");
    }

    static String url(Path bucket) {
        return "file://" + bucket;
    }

    void write(Admin admin) throws ExecutionException, InterruptedException {
        SampleData.createTopic(
                admin,
                TIERED.topic(),
                Map.of("remote.storage.enable", "true", "local.retention.bytes", "1", "segment.ms", "25000"));
        // The compacted topic leaves the backup and returns, so that the bucket has it with the gaps in its offsets.
        ConfigResource compacted = new ConfigResource(ConfigResource.Type.TOPIC, SampleData.PRICES.topic());
        SampleData.set(admin, compacted, "remote.log.copy.disable", "true");
        try (Producer<String, String> producer =
                SampleData.producer(node.bootstrap(), Map.of("transactional.id", "tiered"))) {
            producer.initTransactions();
            for (int i = 0; i < CHUNKS; i++) {
                producer.beginTransaction();
                producer.send(record(i)).get();
                if (isCommitted(i)) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
                awaitBackup();
            }
        }
        SampleData.set(admin, compacted, "remote.log.copy.disable", "false");
        awaitEvictedBefore(admin, CHUNKS - 1);
    }

    /** Returns when the bucket has everything that was committed before the call. An open transaction prevents that. */
    void awaitBackup() {
        String current = "SELECT 1 FROM rowlock.v_backup WHERE recoverable_at > '" + Instant.now() + "'";
        Wait.await("the backup is current")
                .pollInterval(Duration.ofMillis(100))
                .until(() -> !database.query(current).isEmpty());
    }

    /** Before the start, the first segment is not on disk, and the bucket has a page. */
    void assertEvictedTo(Path bucket) throws IOException {
        assertThat(node.partitionDirectory(TIERED.topic(), 0))
                .isDirectoryNotContaining("glob:**/00000000000000000000.log");
        try (Stream<Path> objects = Files.walk(bucket)) {
            assertThat(objects).anyMatch(object -> object.toString().endsWith(".page"));
        }
    }

    /** A consumer receives the committed records but not the aborted ones, and a search by time finds an evicted record. */
    void assertReadable() throws ExecutionException, InterruptedException {
        assertValuesBefore(CHUNKS);
        try (Admin admin = SampleData.admin(node.bootstrap())) {
            assertThat(offset(admin, OffsetSpec.forTimestamp(record(5).timestamp())))
                    .isEqualTo(offsetOf(5));
        }
    }

    /** The node adds a record to the release's backup, evicts the release's last segment, and still serves all records. */
    void assertBackupContinues() throws ExecutionException, InterruptedException {
        try (Admin admin = SampleData.admin(node.bootstrap());
                Producer<String, String> producer = SampleData.producer(node.bootstrap(), Map.of())) {
            long appended = producer.send(record(CHUNKS)).get().offset();
            awaitBackup();
            Wait.until("the bucket has the new record", () -> offset(admin, OffsetSpec.latestTiered()) == appended);
            awaitEvictedBefore(admin, CHUNKS);
        }
        assertValuesBefore(CHUNKS + 1);
    }

    /** No node may use the bucket meanwhile, because it would delete the manifest that the command reads. */
    void assertUndamaged(Path bucket) {
        assertThat(node.run("check", "--bucket", url(bucket)).expectSuccess().out())
                .contains("Recoverable time: ", "No damage.");
    }

    private void assertValuesBefore(int end) {
        assertThat(SampleData.committedValues(node.bootstrap(), TIERED))
                .as("the committed records of the tiered topic")
                .isEqualTo(IntStream.range(0, end)
                        .filter(SampleBucket::isCommitted)
                        .mapToObj(number -> record(number).value())
                        .toList());
    }

    private static void awaitEvictedBefore(Admin admin, int number) {
        Wait.await("the records before number " + number + " are evicted")
                .pollInterval(Duration.ofMillis(100))
                .until(() -> offset(admin, OffsetSpec.earliestLocal()) >= offsetOf(number));
    }

    private static long offset(Admin admin, OffsetSpec spec) throws ExecutionException, InterruptedException {
        return admin.listOffsets(Map.of(TIERED, spec))
                .partitionResult(TIERED)
                .get()
                .offset();
    }

    private static ProducerRecord<String, String> record(int number) {
        return new ProducerRecord<>(
                TIERED.topic(), 0, SampleData.time(SECONDS_APART * number), null, "tiered " + number);
    }

    /** A transaction marker follows each record. */
    private static long offsetOf(int number) {
        return 2L * number;
    }

    private static boolean isCommitted(int number) {
        return number % 5 != 2;
    }
}
