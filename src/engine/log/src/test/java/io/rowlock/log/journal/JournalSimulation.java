package io.rowlock.log.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.log.CorruptLogException;
import io.rowlock.log.LogView;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.SyncRequest;
import io.rowlock.log.directory.LogDirectory.Checkpoint;
import io.rowlock.log.directory.LogStartUpdate;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.segment.SegmentDeletion;
import io.rowlock.testkit.DiskFaults;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimulatedCrashException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One seeded history of 3 logs that share a journal. After each crash, every log must hold a prefix of its batches that
 * includes all confirmed ones, byte for byte.
 */
final class JournalSimulation {

    private static final Path ROOT = Path.of("/data");
    private static final Path SEPARATE = Path.of("/journal");
    private static final int STEPS = 400;

    /** The state of a log that the history expects, and its sync in flight. */
    private static final class Replica {
        final int index;
        final List<byte[]> batches = new ArrayList<>();
        long confirmed;
        long deletedBefore;
        int epoch;

        /** Null while the replica is offline. */
        @Nullable
        PartitionLog log;

        @Nullable
        SyncRequest sync;

        Replica(int index) {
            this.index = index;
        }

        void keepBelow(long offset) {
            batches.subList((int) offset, batches.size()).clear();
        }
    }

    private final SimRandom random;
    private final SimDisk disk;
    private final boolean failingDisk;
    private final DiskFaults faults;
    private final int openFiles;
    private final boolean overlapping;
    private final List<Replica> replicas = List.of(new Replica(0), new Replica(1), new Replica(2));
    private final Map<String, Long> events = new TreeMap<>();
    private @Nullable JournaledNode node;
    private boolean crashDue;

    JournalSimulation(long seed) {
        random = new SimRandom(seed);
        disk = new SimDisk(random.nextLong());
        failingDisk = random.chance(400);
        faults = failingDisk ? new DiskFaults(1, 8) : DiskFaults.NONE;
        openFiles = random.chance(200) ? 2 : 100;
        overlapping = random.chance(600);
    }

    /** Returns how often each kind of event happened. */
    Map<String, Long> run() throws IOException {
        start();
        for (int i = 0; i < STEPS; i++) {
            try {
                step();
            } catch (SimulatedCrashException e) {
                count("crashes inside an operation", 1);
                crash();
            }
        }
        crash();
        return events;
    }

    private JournaledNode node() {
        return Objects.requireNonNull(node);
    }

    private void count(String event, long times) {
        events.merge(event, times, Long::sum);
    }

    private void step() throws IOException {
        int choice = random.nextInt(1000);
        List<Runnable> upkeep = node().upkeep;
        if (crashDue) {
            crash();
        } else if (choice < 200) {
            if (overlapping && choice < 190) {
                advanceGroups();
            } else {
                node().journal.commit();
            }
            for (Replica replica : replicas) {
                change(replica, log -> log.durability().confirmJournaled());
            }
        } else if (choice < 400) {
            if (!upkeep.isEmpty()) {
                runUpkeep(upkeep.remove(random.nextInt(upkeep.size())));
            }
        } else if (choice < 405) {
            node().journal.checkpointSoon();
        } else if (choice < 412) {
            crashNowOrSoon();
        } else if (choice < 414) {
            stopCleanly();
        } else {
            stepOf(replicas.get(random.nextInt(replicas.size())));
        }
    }

    /** Seals a group, and runs steps of the groups in flight in a random order, as their threads would. */
    private void advanceGroups() {
        List<GroupWrite> writes = node().writes;
        GroupWrite sealed = node().journal.seal();
        writes.removeIf(GroupWrite::isFinished);
        if (sealed != null) {
            count("overlapping groups", writes.isEmpty() ? 0 : 1);
            writes.add(sealed);
        }
        if (writes.size() > 1 && random.chance(300)) {
            overtake(writes.get(0), writes.get(writes.size() - 1));
        }
        for (int steps = random.nextInt(3); steps > 0 && !writes.isEmpty(); steps--) {
            GroupWrite write = writes.get(random.nextInt(writes.size()));
            if (failingDisk && random.chance(10)) {
                disk.setFaults(new DiskFaults(0, 1000));
            }
            write.step();
            disk.setFaults(faults);
        }
        node().journal.confirmFinished();
    }

    /** The newest group ends first. On a failing disk, one of the two syncs fails. A crash follows soon. */
    private void overtake(GroupWrite oldest, GroupWrite newest) {
        if (failingDisk) {
            oldest.step();
            disk.setFaults(new DiskFaults(0, 1000));
            (random.chance(500) ? oldest : newest).finish();
            disk.setFaults(faults);
            oldest.finish();
        }
        newest.finish();
        crashDue = random.chance(500);
    }

    /** Checkpoints make few syncs, so these fail more often. */
    private void runUpkeep(Runnable task) {
        if (failingDisk && random.chance(100)) {
            disk.setFaults(new DiskFaults(0, 500));
        }
        task.run();
        disk.setFaults(faults);
    }

    private void stepOf(Replica replica) throws IOException {
        int choice = random.nextInt(1000);
        if (choice < 550) {
            change(replica, log -> append(replica, log));
        } else if (choice < 960) {
            change(replica, log -> advanceSync(replica, log, choice >= 940));
        } else if (replica.sync != null) {
            return;
        } else if (choice < 980) {
            change(replica, log -> truncate(replica, log));
        } else if (choice < 990) {
            change(replica, log -> deleteOldSegments(replica, log));
        } else {
            deleteAndCreate(replica);
        }
    }

    private interface Change {
        void apply(PartitionLog log) throws IOException;
    }

    /** Takes the replica offline if the change fails, as the broker does. */
    private void change(Replica replica, Change change) throws IOException {
        PartitionLog log = replica.log;
        if (log == null) {
            return;
        }
        try {
            change.apply(log);
            replica.confirmed = Math.max(replica.confirmed, log.durability().durableEndOffset());
        } catch (IOException e) {
            requireExplained(e);
            count("replicas offline", 1);
            if (replica.sync != null) {
                log.durability().completeSync(replica.sync, e);
            }
            closeUncleanly(replica);
        }
    }

    private void requireExplained(IOException failure) throws IOException {
        // Throws if the journal reported a crash of the machine as a failure.
        disk.exists(ROOT);
        if (!failingDisk || failure instanceof CorruptLogException || failure instanceof JournalDirectoryException) {
            throw failure;
        }
    }

    private static void closeUncleanly(Replica replica) throws IOException {
        PartitionLog log = replica.log;
        replica.log = null;
        replica.sync = null;
        if (log != null) {
            log.close(false);
        }
    }

    private void append(Replica replica, PartitionLog log) throws IOException {
        replica.epoch += random.chance(10) ? 1 : 0;
        for (int i = random.nextInt(2); i >= 0; i--) {
            int bytes = random.chance(60) ? JournaledNode.THRESHOLD : random.nextInt(random.chance(500) ? 30 : 900);
            replica.batches.add(node().stage(log, bytes, replica.epoch));
        }
        log.write();
        if (replica.sync != null && log.durability().awaitsJournal()) {
            count("journaled appends during a file sync", 1);
        }
    }

    private void advanceSync(Replica replica, PartitionLog log, boolean withIndexes) throws IOException {
        SyncRequest request = replica.sync;
        if (request == null) {
            replica.sync = withIndexes
                    ? log.durability().captureCheckpoint()
                    : log.durability().captureSync();
            return;
        }
        request.run();
        replica.sync = null;
        log.durability().completeSync(request, null);
        if (random.chance(200)) {
            node().directory
                    .registry()
                    .writeCheckpoints(Map.of(JournaledNode.partition(replica.index), Checkpoint.of(log, 0)));
        }
    }

    private void truncate(Replica replica, PartitionLog log) throws IOException {
        long offset = Math.max(log.view().logStartOffset(), log.view().logEndOffset() - random.nextInt(8));
        replica.confirmed = Math.min(replica.confirmed, offset);
        log.truncateTo(offset);
        replica.keepBelow(offset);
        replica.epoch++;
        count("truncations", 1);
    }

    private void deleteOldSegments(Replica replica, PartitionLog log) throws IOException {
        long offset = log.durability().durableEndOffset();
        replica.deletedBefore = Math.max(replica.deletedBefore, offset);
        node().directory
                .registry()
                .raiseLogStarts(List.of(
                        new LogStartUpdate(JournaledNode.partition(replica.index), offset, log.truncationCount())));
        log.cleanup().deleteSegmentsBefore(offset);
        SegmentDeletion deletion = log.cleanup().takeDeletion();
        if (deletion != null) {
            deletion.rename();
            count("segment deletions", 1);
        }
    }

    /** With the same topic id, like a partition that moves away and returns. */
    private void deleteAndCreate(Replica replica) throws IOException {
        closeUncleanly(replica);
        replica.confirmed = 0;
        try {
            node().directory.delete(JournaledNode.partition(replica.index));
            replica.batches.clear();
            replica.deletedBefore = 0;
            replica.log = node().open(replica.index);
            count("deletions", 1);
        } catch (IOException e) {
            requireExplained(e);
        }
    }

    private void crashNowOrSoon() throws IOException {
        if (random.chance(300)) {
            crash();
        } else {
            disk.crashAtOperation(1 + random.nextInt(40));
        }
    }

    private void stopCleanly() throws IOException {
        try {
            node().journal.drain();
            assertThat(JournalReader.open(disk, ROOT).files()).isEmpty();
            count("drains", 1);
        } catch (IOException e) {
            requireExplained(e);
        }
        crash();
    }

    private void crash() throws IOException {
        crashDue = false;
        JournalStats stats = node().journal.stats();
        count("journaled bytes", stats.appendedBytes());
        count("journal checkpoints", stats.checkpoints());
        List<GroupWrite> writes = node().writes;
        if (writes.size() > 1 && !writes.get(0).isFinished() && writes.get(1).isFinished()) {
            count("crashes before an earlier group", 1);
        }
        restartMachineOrProcess();
        count("replayed bytes", JournalReader.open(disk, ROOT).pendingBytes());
        start();
    }

    private void restartMachineOrProcess() {
        if (random.chance(700)) {
            disk.losePower();
        } else {
            disk.killProcess();
        }
    }

    private void start() throws IOException {
        while (true) {
            try {
                if (tryStart()) {
                    return;
                }
            } catch (SimulatedCrashException e) {
                count("crashes during a start", 1);
            }
            restartMachineOrProcess();
        }
    }

    private boolean tryStart() throws IOException {
        if (random.chance(200)) {
            disk.crashAtOperation(1 + random.nextInt(80));
        }
        // The journal's directory may change at any start.
        boolean separate = random.chance(300);
        count("starts with a separate directory", separate ? 1 : 0);
        try {
            node = new JournaledNode(disk, ROOT, separate ? SEPARATE : null, random.split(), openFiles);
            for (Replica replica : replicas) {
                recover(replica);
            }
        } catch (IOException e) {
            requireExplained(e);
            return false;
        }
        disk.setFaults(faults);
        return true;
    }

    private void recover(Replica replica) throws IOException {
        PartitionLog log = node().open(replica.index);
        LogView view = log.view();
        assertThat(view.logEndOffset()).as("end of log %d", replica.index).isBetween(replica.confirmed, (long)
                replica.batches.size());
        assertThat(Math.max(view.logStartOffset(), view.segmentBaseOffset(0)))
                .as("start of log %d", replica.index)
                .isLessThanOrEqualTo(replica.deletedBefore);
        ByteArrayOutputStream found = new ByteArrayOutputStream();
        for (int i = 0; i < view.segmentCount(); i++) {
            found.writeBytes(disk.readAll(LogFiles.log(log.directory(), view.segmentBaseOffset(i))));
        }
        replica.keepBelow(view.logEndOffset());
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        replica.batches.stream().skip(view.segmentBaseOffset(0)).forEach(expected::writeBytes);
        assertThat(Arrays.mismatch(found.toByteArray(), expected.toByteArray()))
                .as("first wrong byte of log %d", replica.index)
                .isEqualTo(-1);
        replica.log = log;
        replica.sync = null;
        replica.epoch++;
    }
}
