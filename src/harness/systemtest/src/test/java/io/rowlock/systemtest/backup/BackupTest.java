package io.rowlock.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows docs/manage/backup-and-restore.md#backup-without-a-bucket: backs up PostgreSQL, then each node, while clients keep running. */
@LongTier
class BackupTest {
    private static final List<List<Integer>> REPLICAS = List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2));
    private static final int PARTITIONS = REPLICAS.size();
    private static final int RECORDS = 100;
    private static final Map<String, String> TWO_IN_SYNC = Map.of("min.insync.replicas", "2");

    @RegisterExtension
    static final Cluster cluster = Cluster.direct("backup");

    private int written;

    /** The record numbers increase by 1 within each partition. */
    private void write(String topic) {
        List<Future<RecordMetadata>> answers = new ArrayList<>();
        try (Producer<byte[], byte[]> producer = Clients.producer(cluster, Map.of("acks", "all"))) {
            for (int i = 0; i < RECORDS; i++, written++) {
                byte[] number =
                        ByteBuffer.allocate(Integer.BYTES).putInt(written).array();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    answers.add(producer.send(new ProducerRecord<>(topic, partition, null, number)));
                }
            }
        }
        answers.forEach(Clients::done);
    }

    private static List<Integer> read(TopicPartition partition) {
        return Clients.readAll(cluster, List.of(partition), Map.of()).stream()
                .map(each -> ByteBuffer.wrap(each.value()).getInt())
                .toList();
    }

    @Test
    @Timeout(1800)
    void aLostClusterIsBackWithAllThatWasAcknowledgedBeforeTheBackup() {
        Path backup = TestServers.freshHome("backup-copies");
        PostgresServer postgres = cluster.processes().postgres();
        String topic = Clients.topic(cluster, "kept", REPLICAS, TWO_IN_SYNC);
        List<TopicPartition> partitions = Clients.partitions(topic, PARTITIONS);
        write(topic);
        try (Admin admin = Clients.admin(cluster)) {
            Clients.done(admin.alterConsumerGroupOffsets(
                            "readers", Map.of(partitions.get(0), new OffsetAndMetadata(RECORDS / 2)))
                    .all());
        }

        // The equivalent of running pg_basebackup on a live server.
        postgres.stop();
        postgres.copyTo(backup.resolve("postgres"));
        postgres.startAgain();
        write(topic);
        int whenTheFirstNodeStopped = written;
        for (RowlockProcess node : cluster.processes().nodes()) {
            node.stop();
            ServerProcess.copyTree(node.dataDirectory(), copyOf(node, backup));
            node.start();
            cluster.awaitInSync(topic);
            write(topic);
        }

        cluster.processes().nodes().forEach(ServerProcess::kill);
        postgres.stop();
        postgres.putBack(backup.resolve("postgres"));
        postgres.startAgain();
        for (RowlockProcess node : cluster.processes().nodes()) {
            ServerProcess.deleteTree(node.dataDirectory());
            ServerProcess.copyTree(copyOf(node, backup), node.dataDirectory());
        }
        cluster.processes().start();
        cluster.awaitInSync(topic);

        for (TopicPartition partition : partitions) {
            List<Integer> found = read(partition);
            assertThat(found).hasSizeGreaterThanOrEqualTo(whenTheFirstNodeStopped);
            assertThat(found).isEqualTo(IntStream.range(0, found.size()).boxed().toList());
        }
        try (Admin admin = Clients.admin(cluster)) {
            assertThat(Clients.committed(admin, "readers")).isEqualTo(Map.of(partitions.get(0), RECORDS / 2L));
        }
        write(topic);
    }

    private static Path copyOf(RowlockProcess node, Path backup) {
        return backup.resolve("node-" + node.setting("rowlock.node-id"));
    }
}
