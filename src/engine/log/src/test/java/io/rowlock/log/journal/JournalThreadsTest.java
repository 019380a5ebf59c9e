package io.rowlock.log.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.Batches;
import io.rowlock.log.LogView;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.file.LogFiles;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Appends, commits, releases and checkpoints run on concurrent threads, and then the machine loses power. */
class JournalThreadsTest {

    private static final Path ROOT = Path.of("/data");
    private static final int OWNERS = 4;
    private static final int POWER_LOSSES = 20;
    private static final int APPENDS = 150;

    private final QuietLog quiet = new QuietLog("io.rowlock.log");
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final SimDisk disk = new SimDisk(1);
    private final SimRandom seeds = new SimRandom(2);

    @AfterEach
    void close() {
        threads.shutdownNow();
        quiet.close();
    }

    @Test
    @Timeout(120)
    void confirmedBatchesSurvive() throws Exception {
        List<Owner> owners = IntStream.range(0, OWNERS).mapToObj(Owner::new).toList();
        long checkpoints = 0;
        long replayedBytes = 0;
        for (int round = 0; round < POWER_LOSSES; round++) {
            JournaledNode node = new JournaledNode(disk, ROOT, seeds.split(), 100);
            Journal journal = node.directory.configureJournal(JournaledNode.CONFIG, 0, threads);
            List<Callable<PartitionLog>> work = owners.stream()
                    .<Callable<PartitionLog>>map(owner -> () -> owner.verifyAndAppend(node))
                    .toList();
            for (Future<PartitionLog> log : threads.invokeAll(work)) {
                assertThat(log.get().durability().awaitsJournal()).isFalse();
            }
            checkpoints += journal.stats().checkpoints();
            journal.close();
            disk.losePower();
            replayedBytes += JournalReader.open(disk, ROOT).pendingBytes();
        }
        assertThat(checkpoints).isPositive();
        assertThat(replayedBytes).isPositive();
    }

    /** The owner of one log. It confirms each append before the next. */
    private final class Owner {

        private final int index;
        private final SimRandom random = seeds.split();
        private final List<byte[]> confirmed = new ArrayList<>();
        private int epoch;

        Owner(int index) {
            this.index = index;
        }

        PartitionLog verifyAndAppend(JournaledNode node) throws IOException {
            Journal journal = node.directory.journal();
            PartitionLog log = node.open(index);
            verify(log);
            for (int i = 0; i < APPENDS; i++) {
                int choice = random.nextInt(200);
                if (choice < 4) {
                    int end = Math.max(0, confirmed.size() - 2);
                    log.truncateTo(end);
                    confirmed.subList(end, confirmed.size()).clear();
                    epoch++;
                } else if (choice < 8) {
                    journal.checkpointSoon();
                } else if (choice < 9) {
                    log.close(false);
                    node.directory.delete(JournaledNode.partition(index));
                    confirmed.clear();
                    log = node.open(index);
                }
                append(log, journal);
            }
            return log;
        }

        private void append(PartitionLog log, Journal journal) throws IOException {
            ByteBuf batch = Batches.ofSize(200 + random.nextInt(500));
            log.stage(batch, epoch, AppendOrigin.CLIENT);
            log.write();
            confirmed.add(ByteBufUtil.getBytes(batch));
            batch.release();
            if (log.durability().awaitsJournal()) {
                journal.commit();
                log.durability().confirmJournaled();
            } else {
                JournaledNode.syncFiles(log);
            }
            assertThat(log.durability().durableEndOffset()).isEqualTo(confirmed.size());
        }

        private void verify(PartitionLog log) throws IOException {
            LogView view = log.view();
            ByteArrayOutputStream found = new ByteArrayOutputStream();
            for (int i = 0; i < view.segmentCount(); i++) {
                found.writeBytes(disk.readAll(LogFiles.log(log.directory(), view.segmentBaseOffset(i))));
            }
            ByteArrayOutputStream expected = new ByteArrayOutputStream();
            confirmed.forEach(expected::writeBytes);
            assertThat(found.toByteArray()).as("log %d", index).isEqualTo(expected.toByteArray());
        }
    }
}
