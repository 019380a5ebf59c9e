package io.rowlock.bench;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What is measured on both sides.
 *
 * @param name for the command line
 * @param nodes of each contender; with several, partitions have three replicas of which two must have a record
 * @param synced when they acknowledge
 * @param work of one run
 * @param floor whether a {@link BareBroker} takes its turns as well
 */
record BenchCase(String name, int nodes, Synced synced, Work work, boolean floor) {
    private static final int KIB = 1_024;

    /** In the order of the table. Another case is another line. */
    static final List<BenchCase> ALL = List.of(
            produce("produce-1k", KIB, 1, 1_000_000, Synced.NEITHER).withFloor(),
            produce("synced-against-unsynced", KIB, 1, 1_000_000, Synced.ROWLOCK)
                    .withFloor(),
            produce("synced-against-synced", KIB, 1, 500_000, Synced.BOTH).withFloor(),
            produce("produce-1k-12", KIB, 12, 1_000_000, Synced.NEITHER),
            produce("produce-1k-12-synced", KIB, 12, 1_000_000, Synced.ROWLOCK).withFloor(),
            produce("produce-1k-12-both-synced", KIB, 12, 200_000, Synced.BOTH),
            produce("produce-1k-100", KIB, 100, 1_000_000, Synced.NEITHER),
            produce("produce-1k-1000", KIB, 1_000, 1_000_000, Synced.NEITHER),
            produce("produce-1k-1000-synced", KIB, 1_000, 500_000, Synced.ROWLOCK),
            produce("produce-1k-10000", KIB, 10_000, 1_000_000, Synced.NEITHER),
            produce("produce-1k-20000", KIB, 20_000, 1_000_000, Synced.NEITHER),
            compressed("produce-1k-lz4", "lz4", Synced.NEITHER),
            compressed("produce-1k-zstd", "zstd", Synced.NEITHER),
            produce("produce-100b", 100, 1, 5_000_000, Synced.NEITHER),
            produce("produce-100b-12", 100, 12, 5_000_000, Synced.NEITHER).withFloor(),
            produce("produce-100b-12-synced", 100, 12, 5_000_000, Synced.ROWLOCK),
            produce("produce-100b-1000", 100, 1_000, 2_000_000, Synced.NEITHER).withFloor(),
            produce("produce-10k", 10 * KIB, 1, 200_000, Synced.NEITHER),
            produce("produce-100k", 100 * KIB, 1, 20_000, Synced.NEITHER),
            produce("produce-100k-synced", 100 * KIB, 1, 20_000, Synced.ROWLOCK),
            produce("produce-100k-12", 100 * KIB, 12, 20_000, Synced.NEITHER),
            produce("produce-100k-1000", 100 * KIB, 1_000, 20_000, Synced.NEITHER),
            new BenchCase("replicate-1k", 3, Synced.NEITHER, new Produce(KIB, 3, 500_000, "none"), true),
            single("consume-1k", Synced.NEITHER, new CatchUp(KIB, 1_000_000, false))
                    .withFloor(),
            single("consume-1k-cold", Synced.NEITHER, new CatchUp(KIB, 1_000_000, true)),
            single("latency", Synced.ROWLOCK, new Steady(10_000, 1)).withFloor(),
            single("tail-1", Synced.NEITHER, new Steady(1_000, 1)),
            single("tail-10", Synced.NEITHER, new Steady(1_000, 10)),
            single("tail-100", Synced.NEITHER, new Steady(1_000, 100)),
            single("connections-1", Synced.NEITHER, new Connections(1)),
            single("connections-10", Synced.NEITHER, new Connections(10)),
            single("connections-100", Synced.NEITHER, new Connections(100)),
            single("connections-1000", Synced.NEITHER, new Connections(1_000)),
            single("connections-5000", Synced.NEITHER, new Connections(5_000)),
            single("partition-memory", Synced.ROWLOCK, new MemoryOfEach("partition", 1_000, MemoryOfEach::partitions)),
            single(
                    "connection-memory",
                    Synced.ROWLOCK,
                    new MemoryOfEach("connection", 1_000, MemoryOfEach::connections)),
            single("commit-1", Synced.ROWLOCK, new Commits(1, 20_000)).withFloor(),
            single("commit-64", Synced.ROWLOCK, new Commits(64, 3_000)),
            single("start", Synced.ROWLOCK, new Start(1_000)),
            single("idle", Synced.ROWLOCK, new Idle(Launch.GROWING_HEAP)).withFloor(),
            single("idle-whole-heap", Synced.ROWLOCK, new Idle(Launch.SAME_HEAP)));

    /** @throws UsageException if there is none */
    static BenchCase named(String name) {
        return ALL.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new UsageException("unknown case " + name));
    }

    private static BenchCase produce(String name, int recordBytes, int partitions, int records, Synced synced) {
        return single(name, synced, new Produce(recordBytes, partitions, records, "none"));
    }

    private static BenchCase compressed(String name, String codec, Synced synced) {
        return single(name, synced, new Produce(KIB, 1, 1_000_000, codec));
    }

    private static BenchCase single(String name, Synced synced, Work work) {
        return new BenchCase(name, 1, synced, work, false);
    }

    private BenchCase withFloor() {
        return new BenchCase(name, nodes, synced, work, true);
    }

    /** The cases that can run on the same brokers, one after the other. */
    static Collection<List<BenchCase>> bySetup(List<BenchCase> cases) {
        return cases.stream()
                .collect(Collectors.groupingBy(BenchCase::setup, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private List<Object> setup() {
        return work.needsFreshBrokers()
                ? List.of(name)
                : List.of(
                        nodes,
                        synced,
                        work.launch(),
                        work.jvmOptions(),
                        Contender.kafkaBears(work),
                        work instanceof Commits);
    }

    /** Whether Rowlock has one more run, under the profiler. */
    boolean isProfiled() {
        return floor || work instanceof Commits;
    }

    /** What its profile is kept as. */
    String profileSeries() {
        return name + " profile";
    }

    /** For the reader. */
    String title() {
        return work.title() + (nodes == 1 ? "" : ", replication factor 3 on three nodes, two in sync") + ", " + synced;
    }
}
