package io.rowlock.log.compaction;

import io.rowlock.log.LogConfig;
import io.rowlock.log.LogView;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.producer.ProducerLastBatch;
import java.nio.file.Path;
import java.util.Map;

/** What a compaction takes from a log's owner: as it was at one moment, and immutable. */
public final class CompactionInput {

    private final Path directory;
    private final LogView view;
    private final LogConfig config;
    private final Map<Long, ProducerLastBatch> producers;
    private final long firstUnstableOffset;
    private final boolean mayRemoveTombstones;

    /**
     * @param undecidedFrom where the first open transaction begins, or {@link Long#MAX_VALUE}
     * @param marksMayGo see {@link PartitionLog#captureCompaction}
     */
    public CompactionInput(
            Path directory,
            LogView view,
            LogConfig config,
            Map<Long, ProducerLastBatch> producers,
            long undecidedFrom,
            boolean marksMayGo) {
        this.directory = directory;
        this.view = view;
        this.config = config;
        this.producers = producers;
        this.firstUnstableOffset = undecidedFrom;
        this.mayRemoveTombstones = marksMayGo;
    }

    Path directory() {
        return directory;
    }

    /** What the log held. */
    public LogView view() {
        return view;
    }

    LogConfig config() {
        return config;
    }

    Map<Long, ProducerLastBatch> producers() {
        return producers;
    }

    long firstUnstableOffset() {
        return firstUnstableOffset;
    }

    boolean mayRemoveTombstones() {
        return mayRemoveTombstones;
    }
}
