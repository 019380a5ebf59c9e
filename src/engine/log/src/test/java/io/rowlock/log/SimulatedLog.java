package io.rowlock.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.rowlock.log.LogModel.Batch;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.file.FileHandleCache;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.record.TimestampType;
import io.rowlock.testkit.DiskEvent;
import io.rowlock.testkit.DiskEvents;
import io.rowlock.testkit.DiskFaults;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The log of a {@link LogSimulation} with its disk and its model. Crashes and reopens the log, and checks each recovery. */
final class SimulatedLog {

    static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final UUID TOPIC = new UUID(1, 2);

    /** The bytes before this index are not covered by the CRC. */
    private static final int CHECKSUM_INDEX = 17;

    private static final int LAST_OFFSET_INDEX = 23;

    final SimRandom random;
    private final Path root;

    /** Null on a real disk, where only the process crashes. */
    final @Nullable SimDisk disk;

    final SimClock clock = new SimClock();
    private final Disk anyDisk;
    private final RandomSource logRandom;
    /** Mostly fewer than the log has segments. */
    private final int openFilesMax;

    LogConfig config;
    final SimulatedDiskFault fault;
    final SimulationStats stats = new SimulationStats();
    final LogModel model = new LogModel();
    final Map<Long, Integer> nextSequences = new TreeMap<>();

    private @Nullable LogDirectory directory;
    private @Nullable PartitionLog log;
    int epoch = 1;
    long durable;
    /** No crash may bring back records below this offset. */
    long durableStart;
    /** The possible log start offset if the current operation is interrupted. */
    long pendingStart;

    @Nullable
    SyncRequest syncing;

    private long failedNamesAtStart;
    long injectedAtStart;

    /** The batches of a write in progress. They may or may not survive its failure. */
    final List<byte[]> unconfirmedBatches = new ArrayList<>();

    SimulatedLog(long seed, SimulatedDiskFault fault, Disk anyDisk, Path root) {
        this.random = new SimRandom(seed);
        this.root = root;
        this.disk = anyDisk instanceof SimDisk simulated ? simulated : null;
        this.anyDisk = anyDisk;
        this.logRandom = random.split();
        this.fault = fault;
        if (disk != null) {
            fault.prepare(disk, clock);
        }
        this.config = randomConfig();
        this.openFilesMax = random.chance(300) ? FileHandleCache.DEFAULT_MAX : 1 + random.nextInt(3);
    }

    LogConfig randomConfig() {
        return new LogConfig(
                300 + random.nextInt(2000),
                random.chance(300) ? 50 : 1_000_000,
                0,
                random.nextInt(300),
                12 * (2 + random.nextInt(30)),
                TimestampType.CREATE_TIME);
    }

    /** How often the disk has failed on purpose. */
    long injected() {
        if (disk == null) {
            return 0;
        }
        DiskEvents events = disk.events();
        return SimulatedDiskFault.FAILURES.stream().mapToLong(events::of).sum();
    }

    void kill() throws IOException {
        if (disk != null && haveNamesFailed(disk)) {
            losePower();
            return;
        }
        stats.count("kills");
        startNextProcess();
        assertThat(log().view().logEndOffset()).isEqualTo(model.end);
        checkAll();
    }

    /** Reopens a failed log, in a new process or after a reboot. */
    void openAgain() throws IOException {
        stats.count("failed and opened again");
        if (disk == null || haveNamesFailed(disk) || random.chance(500)) {
            losePower();
            return;
        }
        stats.count("failed and opened again by the next process");
        startNextProcess();
        checkAll();
    }

    private void startNextProcess() throws IOException {
        syncing = null;
        setFaults(DiskFaults.NONE);
        directory().close();
        if (disk != null) {
            disk.killProcess();
        }
        start();
    }

    /** A file system whose directory update failed stays read-only until it is mounted again. */
    private boolean haveNamesFailed(SimDisk simulated) {
        return simulated.events().of(DiskEvent.FAILED_NAME) > failedNamesAtStart;
    }

    void losePower() throws IOException {
        if (disk == null) {
            kill();
            return;
        }
        syncing = null;
        stats.count("power losses");
        setFaults(DiskFaults.NONE);
        disk.setCapacity(Long.MAX_VALUE);
        disk.losePower();
        start();
        checkAll();
    }

    /** Opens the directory and the log, and adjusts the model to the unsynced data that survived. */
    void start() throws IOException {
        setFaults(DiskFaults.NONE);
        injectedAtStart = injected();
        failedNamesAtStart = disk == null ? 0 : disk.events().of(DiskEvent.FAILED_NAME);
        openDirectory();
        PartitionLog opened;
        try {
            opened = openLog();
        } catch (CorruptLogException e) {
            // A torn sector may look like corruption, and a failed sync can leave any bytes. Durable data survives.
            assertThat(disk).as(e.getMessage()).isNotNull();
            if (Objects.requireNonNull(disk).events().of(DiskEvent.FAILED_SYNC) == 0) {
                assertThat(e).as("damage below the recovery point").hasMessageContaining("a crash does not explain");
            }
            stats.count("truncations by the operator");
            truncateAsAnOperator(e);
            opened = openLog();
        }
        log = opened;
        LogView view = opened.view();
        assertThat(view.logEndOffset()).isGreaterThanOrEqualTo(durable);
        unconfirmedBatches.forEach(bytes -> model.append(Unpooled.wrappedBuffer(bytes)));
        unconfirmedBatches.clear();
        assertThat(view.logEndOffset()).isLessThanOrEqualTo(Math.max(model.end, view.logStartOffset()));
        if (view.logEndOffset() < model.end) {
            stats.count("ends lost that were not durable");
        }
        model.truncate(view.logEndOffset());
        assertThat(view.logStartOffset()).isLessThanOrEqualTo(Math.max(model.start, pendingStart));
        pendingStart = 0;
        assertThat(view.logStartOffset()).isGreaterThanOrEqualTo(durableStart);
        model.start = view.logStartOffset();
        epoch = Math.max(epoch, view.latestEpoch()) + 1;
        recount();
    }

    private void openDirectory() throws IOException {
        LogEnvironment environment = new LogEnvironment(anyDisk, clock, logRandom, new FileHandleCache(openFilesMax));
        directory = LogDirectory.open(environment, root);
    }

    private PartitionLog openLog() throws IOException {
        return directory().openLog(PARTITION, TOPIC, config, new ProducerStateConfig(Long.MAX_VALUE, 100));
    }

    /** Follows the documented repair for a corrupt log that has no other replica. */
    private void truncateAsAnOperator(CorruptLogException e) throws IOException {
        directory().close();
        try (DiskFile file = anyDisk.openOrCreate(e.file())) {
            file.truncate(e.position());
            file.sync();
        }
        anyDisk.deleteIfExists(root.resolve("recovery-point-offset-checkpoint"));
        anyDisk.syncDirectory(root);
        openDirectory();
    }

    /**
     * Flips a bit in a batch while the log is closed. Either the next start reports the file and the position, or the
     * batch is served with an invalid CRC. Other batches must be unaffected.
     */
    void flipBit() throws IOException {
        SimDisk flipped = disk;
        Batch victim = model.batches.isEmpty() ? null : model.batches.get(random.nextInt(model.batches.size()));
        if (flipped == null || victim == null || victim.header.baseOffset() < model.start) {
            return;
        }
        LogView view = log().view();
        int segment = view.segmentIndexOf(victim.header.baseOffset());
        Path file = view.segmentFile(segment).path();
        int position = positionOf(view, segment, victim);
        kill();
        int at = position + CHECKSUM_INDEX + random.nextInt(victim.bytes.length - CHECKSUM_INDEX);
        int bit = random.nextInt(Byte.SIZE);
        byte[] before = flipped.readAll(file);
        flipped.flipBit(file, at, bit);
        directory().close();
        flipped.killProcess();
        openDirectory();
        try {
            log = openLog();
            assertThat(log().view().logEndOffset())
                    .as("the end after a flipped bit")
                    .isGreaterThanOrEqualTo(durable);
            stats.count(
                    log().view().logEndOffset() == model.end ? "flipped bits found by a read" : "flipped bits cut off");
            if (log().view().logEndOffset() == model.end) {
                checks().onlyDamaged(victim);
            }
        } catch (CorruptLogException e) {
            stats.count("flipped bits found at the start");
            assertThat(e.file()).isEqualTo(file);
            // Where no checksum is looked at, a batch that claims other offsets is noticed at the one after it.
            boolean inOffsets = at - position >= LAST_OFFSET_INDEX && at - position < LAST_OFFSET_INDEX + Integer.BYTES;
            assertThat(e.position()).isBetween((long) position, inOffsets ? Integer.MAX_VALUE : (long) position);
        }
        // Restored from another replica.
        try (DiskFile restored = flipped.openOrCreate(file)) {
            restored.write(0, ByteBuffer.wrap(before));
            restored.sync();
        }
        kill();
    }

    private static int positionOf(LogView view, int segment, Batch batch) throws IOException {
        try (LogReader.Lookup lookup = new LogReader.Lookup(view, segment)) {
            return lookup.positionOf(batch.header.baseOffset());
        }
    }

    /** Recomputes the next sequence of each producer from the model. */
    void recount() {
        nextSequences.clear();
        model.recentOfProducers()
                .forEach((id, recent) ->
                        nextSequences.put(id, recent.getLast().header.lastSequence() + 1));
    }

    void checkAll() throws IOException {
        checks().all();
    }

    LogChecks checks() {
        return new LogChecks(log(), model, random, epoch, config.segmentBytes());
    }

    void setFaults(DiskFaults newFaults) {
        if (disk != null) {
            disk.setFaults(newFaults);
        }
    }

    PartitionLog log() {
        PartitionLog current = log;
        if (current == null) {
            throw new IllegalStateException("no log is open");
        }
        return current;
    }

    LogDirectory directory() {
        LogDirectory current = directory;
        if (current == null) {
            throw new IllegalStateException("no directory is open");
        }
        return current;
    }
}
