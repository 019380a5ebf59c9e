package io.rowlock.node.backup;

import static io.rowlock.node.backup.SampleBackup.options;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBufUtil;
import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.ChunkWriter;
import io.rowlock.broker.backup.format.ExtentTree;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.security.AuthenticatingNodes;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.log.transaction.EndTransactionMarker;
import io.rowlock.ports.SystemClock;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.MemoryObjectStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The parts of a restore that need no database: the choice of the backup, the report and the copy. */
class RestoreTest {

    private final SampleBackup sample = new SampleBackup();
    private final MemoryObjectStore target = new MemoryObjectStore();
    private final StringWriter out = new StringWriter();

    private String preview(RestoreOptions options) throws InterruptedException {
        return preview(options, new RestoreGuards(true, false, null));
    }

    private String preview(RestoreOptions options, RestoreGuards guards) throws InterruptedException {
        out.getBuffer().setLength(0);
        new Restore(sample.store, target, options, guards, new SystemClock(), new PrintWriter(out)).preview();
        return out.toString();
    }

    private List<String> copy(Backup backup) throws IOException, InterruptedException {
        return new BackupCopy(backup, new Bucket(target, "new"), new SystemClock(), new PrintWriter(out)).run();
    }

    @Test
    void aDryRunReportsTheBackupAndWritesNothing() throws Exception {
        sample.offsets = List.of(
                new SavedOffset(SavedOffset.Kind.COMMITTED, "bill\033ing", SampleBackup.ORDERS.topicId(), 0, 5, ""));
        sample.write(1, true);
        List<String> before = sample.store.keys();

        assertThat(preview(options()))
                .contains(
                        "Recoverable time: 1970-01-01T00:00:01Z",
                        "archive (tiered): end offsets 101",
                        "orders: end offsets 20, 0",
                        "Groups: 1 (bill?ing)",
                        "archive-0: producer 4711, committed",
                        "all on node 1. They move to the original nodes (1, 2, 3, 4)");
        assertThat(sample.store.keys()).isEqualTo(before);
        assertThat(target.keys()).isEmpty();
    }

    @Test
    void theReportWarnsThatRevokedRightsReturn() throws Exception {
        sample.entries = MetadataEntries.of(
                Map.of(AuthenticatingNodes.ANY.name(), Map.of(AuthenticatingNodes.key(1), List.of("true"))));
        sample.write(1, true);

        assertThat(preview(options())).contains("Repeat later revocations");
    }

    @Test
    void aSecuredClusterBecomesOpenOnlyOnRequest() throws Exception {
        sample.entries = MetadataEntries.of(
                Map.of(AuthenticatingNodes.ANY.name(), Map.of(AuthenticatingNodes.key(1), List.of("true"))));
        sample.write(1, true);

        assertThatExceptionOfType(BackupException.class)
                .isThrownBy(() -> preview(options(), new RestoreGuards(false, false, null)))
                .withMessageContaining("--without-security");
        assertThat(preview(options(), new RestoreGuards(false, true, null))).contains("dry run");
    }

    @Test
    void aBackupBeyondTheMaximumAgeFails() throws Exception {
        sample.write(1, true);

        assertThatExceptionOfType(BackupException.class)
                .isThrownBy(() -> preview(options(), new RestoreGuards(false, false, Duration.ofHours(1))))
                .withMessageContainingAll("1970-01-01T00:00:01Z", "more than 60 minutes ago");
        assertThat(preview(options(), new RestoreGuards(false, false, Duration.ofDays(365_000))))
                .contains("dry run");
    }

    @Test
    void skipsAndNamesDamagedManifests() throws Exception {
        sample.write(1, true);
        sample.store.damage(sample.section(sample.write(2, true), OffsetsSection.NAME), 0);
        sample.store.damage(sample.bucket.keys().manifest(sample.write(3, true).id()), 10);

        assertThat(preview(options()))
                .containsSubsequence("Skipping manifest 3", "Skipping manifest 2", "Backup: manifest 1 ");
    }

    @Test
    void choosesAManifestByItsNumberOrItsTimeButNeverAnIncompleteOne() throws Exception {
        for (int number = 1; number <= 4; number++) {
            sample.write(number, number > 1);
        }

        assertThat(preview(new RestoreOptions(null, 3L, null, 1, Set.of(), false, BrokerSettings.DEFAULTS, false)))
                .contains("Backup: manifest 3 ");
        assertThat(preview(new RestoreOptions(
                        null, null, Instant.ofEpochSecond(3), 1, Set.of(), false, BrokerSettings.DEFAULTS, false)))
                .contains("Backup: manifest 2 ");
        assertThatExceptionOfType(BackupException.class)
                .isThrownBy(() ->
                        preview(new RestoreOptions(null, 1L, null, 1, Set.of(), false, BrokerSettings.DEFAULTS, false)))
                .withMessageContainingAll("no complete and readable backup with the manifest 1", "from 1", "to 4");
    }

    @Test
    void needsOneClusterWithAManifest() throws Exception {
        assertThatExceptionOfType(BackupException.class)
                .isThrownBy(() -> preview(options()))
                .withMessageContaining("no backup in");
        sample.write(1, true);
        new Bucket(sample.store, "other")
                .write(new Manifest("other", new ManifestId(5, 60_000, 1), -1, Map.of(), Map.of()));

        assertThatExceptionOfType(BackupException.class)
                .isThrownBy(() -> preview(options()))
                .withMessageContainingAll(
                        "--cluster", "original  manifest 1", "other  manifest 5, begun at 1970-01-01T00:01:00Z");
        assertThatExceptionOfType(BackupException.class)
                .isThrownBy(() -> preview(
                        new RestoreOptions("typo", null, null, 1, Set.of(), false, BrokerSettings.DEFAULTS, false)))
                .withMessageContaining("no backup of cluster typo");
        assertThat(preview(new RestoreOptions(
                        SampleBackup.CLUSTER, null, null, 1, Set.of(), false, BrokerSettings.DEFAULTS, false)))
                .contains("of cluster original");
    }

    @Test
    void aRepeatedCopyAddsOnlyWhatIsMissing() throws Exception {
        Backup backup = sample.read();
        List<String> expected = sample.store.keys().stream()
                .filter(key -> !key.contains("/manifests/"))
                .map(key -> key.replace("cluster-original/", "cluster-new/"))
                .toList();
        String absent = sample.ordersChunk(3);
        byte[] content = sample.store.get(absent, 0, Integer.MAX_VALUE);
        sample.store.delete(List.of(absent));

        assertThat(copy(backup)).singleElement().asString().contains("orders-0, offsets 3 to 3", absent, "is missing");

        sample.store.put(absent, List.of(content));
        sample.store.delete(List.of(sample.ordersChunk(4)));
        assertThat(copy(backup)).isEmpty();
        assertThat(target.keys()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 19})
    void ignoringDamageKeepsAllOtherRecordsAtTheirOffsets(int lost) throws Exception {
        sample.store.delete(List.of(sample.ordersChunk(lost)));
        sample.store.damage(sample.ordersChunk(10), 40);
        Bucket bucket = new Bucket(target, "new");
        BackupCopy copy = new BackupCopy(sample.read(), bucket, new SystemClock(), new PrintWriter(out));
        assertThat(copy.run()).hasSize(1);

        Backup salvaged = copy.salvage();

        assertThat(batches(
                        bucket, salvaged.manifest().listing(SampleBackup.ORDERS).index()))
                .map(RecordBatch::baseOffset)
                .isEqualTo(LongStream.range(0, SampleBackup.ORDERS_END)
                        .filter(offset -> offset != lost && offset != 10)
                        .boxed()
                        .toList());
        assertThat(salvaged.losses()).singleElement().asString().contains("orders-0", lost + " to " + lost, "10 to 10");
    }

    @Test
    void aLostPageCostsNoRecord() throws Exception {
        sample.store.delete(sample.store.keys().stream()
                .filter(key -> key.endsWith(".page"))
                .toList());

        assertThat(copy(sample.read())).isEmpty();
        assertThat(batches(new Bucket(target, "new"), sample.orders)).hasSize(SampleBackup.ORDERS_END);
    }

    @Test
    void aTransactionWhoseAbortMarkerIsLostStaysAborted() throws IOException {
        Bucket bucket = new Bucket(target, "new");
        PartitionIndex index = PartitionIndex.EMPTY;
        for (int offset = 0; offset < 3; offset++) {
            ChunkWriter chunk = new ChunkWriter(index, 0);
            RecordBatchBuilder batch = new RecordBatchBuilder(CompressionType.NONE)
                    .baseOffset(offset)
                    .leaderEpoch(0)
                    .producer(7, (short) 0, offset)
                    .transactional();
            chunk.add(
                    ByteBufUtil.getBytes(batch.add(0, null, null).build()),
                    offset < 2 ? List.of(new AbortedTransaction(7, 0, 1, 2)) : List.of());
            index = chunk.upload(bucket, SampleBackup.ORDERS, 1, 1);
        }
        target.delete(List.of(target.keys().get(1)));

        List<RecordBatch> batches = batches(bucket, new PartitionSalvage(bucket, SampleBackup.ORDERS, index, 1).run());

        assertThat(batches).map(RecordBatch::baseOffset).containsExactly(0L, 1L, 2L);
        assertThat(EndTransactionMarker.of(batches.get(1))).isEqualTo(new EndTransactionMarker(false, 0));
    }

    /** Each chunk has one. */
    private static List<RecordBatch> batches(Bucket bucket, PartitionIndex index) throws IOException {
        List<RecordBatch> batches = new ArrayList<>();
        new ExtentTree(bucket, SampleBackup.ORDERS).forEach(index.extents(), extent -> {
            if (extent.isChunk()) {
                batches.add(new RecordBatch(bucket.readBlock(
                        SampleBackup.ORDERS,
                        extent,
                        bucket.readFooter(SampleBackup.ORDERS, extent).blocks().get(0))));
            }
        });
        return batches;
    }

    @Test
    void ignoringDamageRestoresWithoutALostSection() throws Exception {
        sample.store.delete(List.of(sample.section(sample.write(1, true), NodeSections.SCHEMAS)));

        assertThatThrownBy(() -> preview(options())).hasMessageContaining("--ignore-damage");
        assertThat(preview(new RestoreOptions(null, null, null, 1, Set.of(), true, BrokerSettings.DEFAULTS, false)))
                .contains("orders: end offsets 20", "LOSS The schemas are not restored");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLinksOfADrillDoNotKnowTheirSources(boolean isDrill) throws IOException {
        sample.entries = MetadataEntries.of(Map.of(
                "link", Map.of(List.of("dr"), List.of("running", "source", "bootstrap.servers", "127.0.0.1:1"))));
        sample.write(1, true);
        RestoreOptions options =
                new RestoreOptions(null, null, null, 1, Set.of(), false, BrokerSettings.DEFAULTS, isDrill);

        assertThat(LinkDefinition.in(new RestorePlan(sample.read(), options).image())
                        .values())
                .singleElement()
                .satisfies(link -> assertThat(link.settings()).hasSize(isDrill ? 0 : 1));
    }

    @Test
    void aBackupWithoutStartupSettingsRestoresWithUnlimitedRetention() throws IOException {
        assertThat(new RestorePlan(sample.read(), options())
                        .image()
                        .brokerOverrides()
                        .allNodes())
                .containsExactly(Map.entry("log.retention.ms", "-1"));
    }
}
