package io.rowlock.broker.erasure;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.remote.RemoteLogs;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.file.LogFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Waits until whatever had left this node's logs at its creation has left the disk too. Not thread-safe, and blocks on the disk. */
final class FileBarrier {

    final long id;

    private final LogDirectory directory;
    private final RemoteLogs remote;
    private final Deque<Partition> unlisted;
    private final Deque<Path> discarded = new ArrayDeque<>();
    private boolean cacheDropped;

    FileBarrier(long id, LogDirectory directory, ReplicaManager partitions, RemoteLogs remote) {
        this.id = id;
        this.directory = directory;
        this.remote = remote;
        this.unlisted = partitions.all().collect(Collectors.toCollection(ArrayDeque::new));
        directory.journal().beginWipe();
    }

    /** Continues, and returns what it waits for, or null. */
    @Nullable
    String advance() throws IOException {
        boolean wiped = directory.journal().continueWipe();
        for (int left = unlisted.size(); left > 0; left--) {
            if (!list(unlisted.element())) {
                unlisted.add(unlisted.element());
            }
            unlisted.remove();
        }
        List<Path> cached = cacheDropped ? null : remote.dropCache();
        if (cached != null) {
            discarded.addAll(cached);
            cacheDropped = true;
        }
        while (!discarded.isEmpty() && !directory.disk().exists(discarded.element())) {
            discarded.remove();
        }
        if (!unlisted.isEmpty()) {
            return "the replaced segments of partition " + unlisted.element();
        }
        if (!discarded.isEmpty()) {
            return "the deletion of the file " + directory.root().relativize(discarded.element());
        }
        return !cacheDropped ? "the last manifest" : wiped ? null : "the journal";
    }

    /** Returns false while a removed segment may still have its name. The rounds that concern a closed log wait for it themselves. */
    private boolean list(Partition partition) throws IOException {
        LogSnapshot log = partition.view().snapshot();
        if (log == null) {
            return true;
        }
        Path path = log.repair().directory();
        boolean renamed = true;
        for (String name : directory.disk().list(path)) {
            long base = LogFiles.offsetOf(name, LogFiles.LOG);
            renamed &= !name.endsWith(LogFiles.SWAP_FILE) && (base < 0 || base >= log.firstSegmentOffset());
            if (name.contains(LogFiles.LOG)
                    && (name.endsWith(LogFiles.DELETED_FILE) || name.endsWith(LogFiles.CLEANED_FILE))) {
                discarded.add(path.resolve(name));
            }
        }
        return renamed;
    }
}
