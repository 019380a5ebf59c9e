package io.rowlock.client.internal.consumer;

import io.rowlock.client.ClientException;
import io.rowlock.client.CorruptRecordException;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.consumer.FetchedRecords.Chunk;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Yields the fetched records, in order within each partition and round-robin across partitions. Batches are decoded
 * only on demand. Confined to the client's event loop.
 */
public final class RecordQueue {

    private static final long LIST_BYTES = 8 << 20;

    private final ClientLoop loop;
    private final Runnable wake;
    private final BiConsumer<AssignedPartition, ClientException> onUnreadable;
    private final Set<AssignedPartition> readyPartitions = new LinkedHashSet<>();
    private @Nullable AssignedPartition current;

    /**
     * @param wake runs when records become available after an empty poll
     * @param onUnreadable receives partitions whose records cannot be decoded, with the cause
     */
    RecordQueue(ClientLoop loop, Runnable wake, BiConsumer<AssignedPartition, ClientException> onUnreadable) {
        this.loop = loop;
        this.wake = wake;
        this.onUnreadable = onUnreadable;
    }

    /** Adds a partition that may have records. */
    void add(AssignedPartition partition) {
        readyPartitions.add(partition);
    }

    /** Removes a partition that is no longer assigned. */
    void remove(AssignedPartition partition) {
        readyPartitions.remove(partition);
        if (current == partition) {
            current = null;
        }
    }

    /** Returns the next record, or null if none is available. */
    public @Nullable IncomingRecord poll() {
        while (true) {
            AssignedPartition partition = current;
            if (partition != null) {
                IncomingRecord record = partition.isActive() ? partition.poll() : null;
                if (record != null) {
                    return record;
                }
                decodeNext(partition);
            }
            Iterator<AssignedPartition> others = readyPartitions.iterator();
            if (!others.hasNext()) {
                current = null;
                return null;
            }
            current = others.next();
            others.remove();
        }
    }

    /** Returns 1 to {@code max} records, or null if none is available. The list ends early when it has {@link #LIST_BYTES}. */
    public @Nullable List<IncomingRecord> poll(int max) {
        List<IncomingRecord> records = new ArrayList<>();
        long bytes = 0;
        for (IncomingRecord next = poll(); next != null; next = poll()) {
            records.add(next);
            bytes += next.sizeInBytes();
            if (records.size() == max || bytes >= LIST_BYTES) {
                break;
            }
        }
        return records.isEmpty() ? null : records;
    }

    /** Skips an inactive partition. The code that reactivates it must call {@link #add}. */
    private void decodeNext(AssignedPartition partition) {
        FetchedRecords fetched = partition.isActive() ? partition.startDecoding() : null;
        if (fetched == null) {
            return;
        }
        if (fetched.isCompressed()) {
            ClientLoop.whenDone(loop.runOnWorker(fetched::read), (chunk, failure) -> {
                if (partition.isDecoding(fetched)) {
                    accept(partition, fetched, chunk, failure);
                    wake.run();
                }
            });
            return;
        }
        try {
            accept(partition, fetched, fetched.read(), null);
        } catch (CorruptRecordException corrupt) {
            accept(partition, fetched, null, corrupt);
        }
    }

    private void accept(
            AssignedPartition partition, FetchedRecords from, @Nullable Chunk chunk, @Nullable Throwable failure) {
        if (chunk != null) {
            partition.finishDecoding(from, chunk);
            add(partition);
        } else {
            onUnreadable.accept(
                    partition,
                    failure instanceof ClientException known
                            ? known
                            : ApiAccess.get()
                                    .failure("records of " + partition + " cannot be read: " + failure, failure));
        }
    }
}
