package io.rowlock.systemtest.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.SickDisk;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node is killed while a partition syncs its own segment, and the journal still has that partition's earlier records. */
@SafetyTier
class JournalBypassKillTest {

    private static final int RECORD_BYTES = 50_000;
    private static final ServerProcess server = TestServers.node(
            "journal-bypass", Map.of("quarkus.log.category.\"io.rowlock.log.file.JournalBypass\".level", "DEBUG"));

    @RegisterExtension
    static final OutputOnFailure OUTPUT = new OutputOnFailure(server);

    @AfterAll
    static void close() {
        server.close();
    }

    @Test
    void everyAcknowledgedRecordSurvives() {
        RequiredTool.isThere(SickDisk.isSupported(), "cc", "Install a C compiler");
        SickDisk disk = new SickDisk(server);
        server.start();
        String topic = Clients.topic(server, "bypassed", 1, Map.of());
        // Slow syncs saturate the journal with little data.
        disk.delay(Duration.ofMillis(50), Duration.ZERO);
        AtomicInteger acknowledged = new AtomicInteger();
        AtomicBoolean isKilled = new AtomicBoolean();
        Producer<byte[], byte[]> producer =
                Clients.producer(server, Map.of("batch.size", 4 * RECORD_BYTES, "buffer.memory", 40 * RECORD_BYTES));
        CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> {
            for (int number = 0; !isKilled.get(); number++) {
                byte[] value = ByteBuffer.allocate(RECORD_BYTES).putInt(number).array();
                var unused = producer.send(new ProducerRecord<>(topic, value), (metadata, failure) -> {
                    if (failure == null) {
                        acknowledged.incrementAndGet();
                    }
                });
            }
        });
        try {
            Wait.until("the node bypasses its journal", () -> server.output().contains("Bypassing the journal"));
            int before = acknowledged.get();
            Wait.until("further records are acknowledged", () -> acknowledged.get() > before + 20);
            server.kill();
        } finally {
            isKilled.set(true);
            producer.close(Duration.ZERO);
        }
        // The close fails a send that waits for room.
        Wait.until("the sender has ended", sending::isDone);
        disk.heal();
        server.start();

        List<Integer> numbers = Clients.readAll(server, Clients.partitions(topic, 1), Map.of()).stream()
                .map(record -> ByteBuffer.wrap(record.value()).getInt())
                .toList();
        assertThat(numbers)
                .hasSizeGreaterThanOrEqualTo(acknowledged.get())
                .isEqualTo(IntStream.range(0, numbers.size()).boxed().toList());
    }
}
