package io.rowlock.log.producer;

import io.rowlock.log.CorruptLogException;
import io.rowlock.log.LogReader;
import io.rowlock.log.LogView;
import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.log.transaction.LinkBoundary;
import io.rowlock.log.transaction.TransactionIndexEntries;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Manages a log's producer snapshot files. Restores the producer state from the newest valid snapshot and the batch
 * headers after it.
 */
public final class ProducerStateStore {

    private static final int SCAN_BUFFER_BYTES = 64 * 1024;

    private final Disk disk;
    private final Path directory;
    private final EvictedProducersFile evicted;

    public ProducerStateStore(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
        this.evicted = new EvictedProducersFile(disk, directory);
    }

    public EvictedProducersFile evicted() {
        return evicted;
    }

    /**
     * Loads the producer state at the view's end into {@code state}. Deletes snapshots that are damaged or outside the
     * log's segments, because they would make later sequences look wrong. Returns whether it deleted any.
     */
    public boolean load(LogView view, ProducerState state, long nowMillis) throws IOException {
        state.clear();
        long first = view.segmentBaseOffset(0);
        long from = first;
        boolean deleted = false;
        List<String> names = disk.list(directory);
        evicted.onListing(names);
        ProducerSnapshot.Content snapshot = null;
        for (long offset : snapshotOffsets(names)) {
            snapshot = offset >= first && offset <= view.logEndOffset() ? read(offset) : null;
            if (snapshot != null) {
                from = offset;
                break;
            }
            disk.deleteIfExists(LogFiles.snapshot(directory, offset));
            deleted = true;
        }
        if (snapshot == null) {
            snapshot = evicted.readBelow(first);
        }
        if (snapshot != null) {
            state.load(snapshot);
        }
        replay(view, from, view.logEndOffset(), state, nowMillis, aborted -> {});
        return deleted;
    }

    /**
     * Replays segment {@code i}, and returns the transactions that its markers abort.
     *
     * @param state the state at {@code stateOffset}, which is at most the segment's base offset; advanced to its end
     */
    public TransactionIndexEntries replayAborted(LogView view, int i, ProducerState state, long stateOffset)
            throws IOException {
        long base = view.segmentBaseOffset(i);
        advanceTo(view, base, state, stateOffset);
        List<AbortedTransaction> aborted = new ArrayList<>();
        replay(view, base, view.segmentEndOffset(i), state, 0, aborted::add);
        TransactionIndexEntries entries = TransactionIndexEntries.EMPTY;
        for (AbortedTransaction each : aborted) {
            entries = entries.append(each);
        }
        return entries;
    }

    /** Advances the state at {@code stateOffset} to the base offset of a segment. */
    public void advanceTo(LogView view, long base, ProducerState state, long stateOffset) throws IOException {
        long from = stateOffset;
        for (long offset : snapshotOffsets()) {
            ProducerSnapshot.Content snapshot = offset >= stateOffset && offset <= base ? read(offset) : null;
            if (snapshot != null) {
                state.load(snapshot);
                from = offset;
                break;
            }
        }
        replay(view, from, base, state, 0, earlier -> {});
    }

    /** The producers that have an open transaction in the snapshot at {@code offset}; empty if there is none. */
    public List<Long> producersInTransaction(long offset) throws IOException {
        ProducerSnapshot.Content snapshot = read(offset);
        return snapshot == null
                ? List.of()
                : snapshot.producers().entrySet().stream()
                        .filter(each -> each.getValue().txnFirstOffset() >= 0)
                        .map(Map.Entry::getKey)
                        .toList();
    }

    /** The link boundary in a range of closed segments, unless another one follows before the next snapshot. Reads no batches. */
    public @Nullable LinkBoundary boundaryIn(long from, long until) throws IOException {
        for (long offset : new TreeSet<>(snapshotOffsets()).tailSet(until)) {
            ProducerSnapshot.Content snapshot = read(offset);
            if (snapshot != null) {
                LinkBoundary last = snapshot.boundary();
                return last != null && last.offset() >= from && last.offset() < until ? last : null;
            }
        }
        throw new IOException(
                "it waits for the producer snapshot that the next segment or a controlled shutdown writes");
    }

    public boolean hasValidSnapshot(long offset) throws IOException {
        return read(offset) != null;
    }

    private List<Long> snapshotOffsets() throws IOException {
        return snapshotOffsets(disk.list(directory));
    }

    /** The newest first. */
    private static List<Long> snapshotOffsets(List<String> names) {
        List<Long> offsets = new ArrayList<>();
        for (String name : names) {
            long offset = LogFiles.offsetOf(name, LogFiles.SNAPSHOT);
            if (offset >= 0) {
                offsets.add(offset);
            }
        }
        offsets.sort(Comparator.reverseOrder());
        return offsets;
    }

    private ProducerSnapshot.@Nullable Content read(long offset) throws IOException {
        try {
            return ProducerSnapshot.parse(disk.readAll(LogFiles.snapshot(directory, offset)));
        } catch (NoSuchFileException missing) {
            return null;
        }
    }

    /** @param until the end of a segment */
    private void replay(
            LogView view,
            long from,
            long until,
            ProducerState state,
            long nowMillis,
            Consumer<AbortedTransaction> onAbort)
            throws IOException {
        for (int i = view.segmentIndexOf(from);
                i < view.segmentCount() && Math.max(from, view.segmentBaseOffset(i)) < until;
                i++) {
            long base = view.segmentBaseOffset(i);
            if (view.segmentSizeInBytes(i) == 0 && disk.exists(LogFiles.file(directory, base, LogFiles.DAMAGED))) {
                // The missing records may belong to an open or aborted transaction, which would then look committed.
                throw new IOException(
                        "the segments below offset " + view.segmentEndOffset(i) + " are missing from " + directory
                                + ", and so is the next producer snapshot: see docs/manage/troubleshooting.md#files-are-missing-or-damaged");
            }
            try (LogReader.Lookup lookup = new LogReader.Lookup(view, i)) {
                BatchScanner scanner = lookup.scanFrom(lookup.positionOf(from), SCAN_BUFFER_BYTES);
                while (scanner.next()) {
                    if (scanner.batch().isControl() && !scanner.load().hasValidCrc()) {
                        throw new CorruptLogException(
                                view.segmentFile(i).path(),
                                scanner.position(),
                                "a transaction marker fails its CRC check");
                    }
                    AbortedTransaction aborted = state.append(scanner.batch(), nowMillis);
                    if (aborted != null) {
                        onAbort.accept(aborted);
                    }
                }
                lookup.requireNoProblem(scanner);
            }
        }
    }

    /**
     * Writes a snapshot at the log end offset to speed up the next start. It is not synced: if it is lost or torn, the
     * state is rebuilt from the batches.
     */
    public void takeSnapshot(LogView view, ProducerState state) throws IOException {
        boolean empty = view.logEndOffset() == view.segmentBaseOffset(0);
        if (!empty && !disk.exists(LogFiles.snapshot(directory, view.logEndOffset()))) {
            writeSnapshot(disk, directory, view.logEndOffset(), state.encode());
        }
    }

    /** Writes without syncing: a torn snapshot is recognized by its checksum. */
    public static void writeSnapshot(Disk disk, Path directory, long offset, byte[] content) throws IOException {
        try (DiskFile file = disk.openOrCreate(LogFiles.snapshot(directory, offset))) {
            file.truncate(0);
            file.write(0, ByteBuffer.wrap(content));
        }
    }

    /** Deletes the snapshots that are not at a segment's base offset, except the newest. */
    public void deleteStraySnapshots(LogView view) throws IOException {
        List<Long> offsets = snapshotOffsets();
        for (long offset : offsets.subList(Math.min(1, offsets.size()), offsets.size())) {
            boolean ofSegment = offset >= view.segmentBaseOffset(0)
                    && view.segmentBaseOffset(view.segmentIndexOf(offset)) == offset;
            if (!ofSegment) {
                disk.deleteIfExists(LogFiles.snapshot(directory, offset));
            }
        }
    }

    /** Deletes the snapshots above {@code logEndOffset}. */
    public void deleteSnapshotsAfter(long logEndOffset) throws IOException {
        for (long offset : snapshotOffsets()) {
            if (offset > logEndOffset) {
                disk.deleteIfExists(LogFiles.snapshot(directory, offset));
            }
        }
    }
}
