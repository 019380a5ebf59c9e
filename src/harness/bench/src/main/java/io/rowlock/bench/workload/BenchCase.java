package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.broker.FsyncMode;
import io.rowlock.bench.broker.LaunchMode;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.machine.CCompiler;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One case of the side-by-side comparison.
 *
 * @param name the name on the command line
 * @param nodes the brokers on each side. With several, partitions have 3 replicas and {@code min.insync.replicas=2}
 * @param fsync which sides sync before they acknowledge
 * @param workload the workload of one run
 * @param floor whether a {@code BareBroker} is measured too
 */
public record BenchCase(String name, int nodes, FsyncMode fsync, BenchWorkload workload, boolean floor) {
    private static final int KIB = 1_024;

    /** The cases of {@code --quick}, which the docs show. Both brokers run at their defaults. */
    public static final List<BenchCase> QUICK = List.of(
            single("defaults-1k", FsyncMode.ROWLOCK, new StockProduceWorkload(KIB, 12, 800_000)),
            single("defaults-1000", FsyncMode.ROWLOCK, new StockProduceWorkload(KIB, 1_000, 500_000)),
            new BenchCase(
                    "defaults-replicated", 3, FsyncMode.ROWLOCK, new StockProduceWorkload(KIB, 12, 300_000), false),
            new BenchCase("defaults-latency", 3, FsyncMode.ROWLOCK, new LatencyWorkload(5_000, 12), false),
            single("defaults-consume", FsyncMode.ROWLOCK, new StockConsumeWorkload(KIB, 500_000, 5)),
            single("defaults-sustained", FsyncMode.ROWLOCK, new SustainedWorkload(KIB, 12, 10_000_000)),
            single("defaults-slow-sync", FsyncMode.SLOW, new StockProduceWorkload(KIB, 12, 500_000)),
            new BenchCase(
                    "defaults-replicated-slow-sync",
                    3,
                    FsyncMode.SLOW,
                    new StockProduceWorkload(KIB, 12, 300_000),
                    false));

    /** The other cases. */
    public static final List<BenchCase> FURTHER = List.of(
            single("defaults-100b", FsyncMode.ROWLOCK, new StockProduceWorkload(100, 12, 4_000_000)),
            single("defaults-peak", FsyncMode.ROWLOCK, new PeakWorkload(10_000_000)),
            single("unsynced-1k", FsyncMode.NEITHER, new StockProduceWorkload(KIB, 1, 600_000)),
            produce("produce-1k", KIB, 1, 1_000_000, FsyncMode.NEITHER).withFloor(),
            produce("synced-against-unsynced", KIB, 1, 1_000_000, FsyncMode.ROWLOCK)
                    .withFloor(),
            produce("synced-against-synced", KIB, 1, 500_000, FsyncMode.BOTH).withFloor(),
            produce("produce-1k-12", KIB, 12, 1_000_000, FsyncMode.NEITHER),
            produce("produce-1k-12-both-synced", KIB, 12, 200_000, FsyncMode.BOTH),
            produce("produce-1k-100", KIB, 100, 1_000_000, FsyncMode.NEITHER),
            produce("produce-1k-1000", KIB, 1_000, 1_000_000, FsyncMode.NEITHER),
            produce("produce-1k-10000", KIB, 10_000, 1_000_000, FsyncMode.NEITHER),
            produce("produce-1k-20000", KIB, 20_000, 1_000_000, FsyncMode.NEITHER),
            compressed("produce-1k-lz4", "lz4", FsyncMode.NEITHER),
            compressed("produce-1k-zstd", "zstd", FsyncMode.NEITHER),
            produce("produce-100b", 100, 1, 5_000_000, FsyncMode.NEITHER),
            produce("produce-100b-12", 100, 12, 5_000_000, FsyncMode.NEITHER).withFloor(),
            produce("produce-100b-1000", 100, 1_000, 2_000_000, FsyncMode.NEITHER)
                    .withFloor(),
            produce("produce-10k", 10 * KIB, 1, 200_000, FsyncMode.NEITHER),
            produce("produce-100k", 100 * KIB, 1, 20_000, FsyncMode.NEITHER),
            produce("produce-100k-synced", 100 * KIB, 1, 20_000, FsyncMode.ROWLOCK),
            produce("produce-100k-12", 100 * KIB, 12, 20_000, FsyncMode.NEITHER),
            produce("produce-100k-1000", 100 * KIB, 1_000, 20_000, FsyncMode.NEITHER),
            new BenchCase("replicate-1k", 3, FsyncMode.NEITHER, new ProduceWorkload(KIB, 3, 500_000, "none"), true),
            single("consume-1k", FsyncMode.NEITHER, new CatchUpWorkload(KIB, 1_000_000, false))
                    .withFloor(),
            single("consume-1k-cold", FsyncMode.NEITHER, new CatchUpWorkload(KIB, 1_000_000, true)),
            single("latency", FsyncMode.ROWLOCK, new FixedRateWorkload(10_000, 1))
                    .withFloor(),
            single("tail-1", FsyncMode.NEITHER, new FixedRateWorkload(1_000, 1)),
            single("tail-10", FsyncMode.NEITHER, new FixedRateWorkload(1_000, 10)),
            single("tail-100", FsyncMode.NEITHER, new FixedRateWorkload(1_000, 100)),
            single("connections-1", FsyncMode.NEITHER, new ConnectionsWorkload(1)),
            single("connections-10", FsyncMode.NEITHER, new ConnectionsWorkload(10)),
            single("connections-100", FsyncMode.NEITHER, new ConnectionsWorkload(100)),
            single("connections-1000", FsyncMode.NEITHER, new ConnectionsWorkload(1_000)),
            single("connections-5000", FsyncMode.NEITHER, new ConnectionsWorkload(5_000)),
            single(
                    "partition-memory",
                    FsyncMode.ROWLOCK,
                    new MemoryWorkload("partition", 1_000, MemoryWorkload::partitions)),
            single(
                    "connection-memory",
                    FsyncMode.ROWLOCK,
                    new MemoryWorkload("connection", 1_000, MemoryWorkload::connections)),
            single("commit-1", FsyncMode.ROWLOCK, new CommitWorkload(1, 20_000)).withFloor(),
            single("commit-64", FsyncMode.ROWLOCK, new CommitWorkload(64, 3_000)),
            single("start", FsyncMode.ROWLOCK, new StartupWorkload(1_000)),
            single("idle", FsyncMode.ROWLOCK, new IdleWorkload(LaunchMode.GROWING_HEAP))
                    .withFloor(),
            single("idle-whole-heap", FsyncMode.ROWLOCK, new IdleWorkload(LaunchMode.SAME_HEAP)));

    public static final List<BenchCase> ALL =
            Stream.concat(QUICK.stream(), FURTHER.stream()).toList();

    /** Leaves out the cases that this machine cannot run, with a message for each. */
    public static List<BenchCase> runnable(List<BenchCase> cases) {
        List<BenchCase> runnable = new ArrayList<>();
        for (BenchCase each : cases) {
            if (each.fsync == FsyncMode.SLOW && !CCompiler.isInstalled()) {
                System.err.println("Skipping " + each.name + ": it needs a C compiler. Install cc.");
            } else {
                runnable.add(each);
            }
        }
        return runnable;
    }

    /** @throws UsageException if there is none */
    public static BenchCase named(String name) {
        return ALL.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new UsageException("unknown case " + name));
    }

    private static BenchCase produce(String name, int recordBytes, int partitions, int records, FsyncMode synced) {
        return single(name, synced, new ProduceWorkload(recordBytes, partitions, records, "none"));
    }

    private static BenchCase compressed(String name, String codec, FsyncMode synced) {
        return single(name, synced, new ProduceWorkload(KIB, 1, 1_000_000, codec));
    }

    private static BenchCase single(String name, FsyncMode synced, BenchWorkload work) {
        return new BenchCase(name, 1, synced, work, false);
    }

    private BenchCase withFloor() {
        return new BenchCase(name, nodes, fsync, workload, true);
    }

    /** The cases that can run on the same brokers, one after the other. */
    public static Collection<List<BenchCase>> bySetup(List<BenchCase> cases) {
        return cases.stream()
                .collect(Collectors.groupingBy(BenchCase::setup, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private List<Object> setup() {
        return workload.needsFreshBrokers()
                ? List.of(name)
                : List.of(
                        nodes,
                        fsync,
                        workload.launch(),
                        workload.jvmOptions(),
                        BenchTarget.kafkaSupports(workload),
                        workload instanceof CommitWorkload);
    }

    /** Returns the title for tables. */
    public String title() {
        return workload.title() + (nodes == 1 ? "" : ", replication factor 3 on 3 nodes, min ISR 2") + ", " + fsync;
    }
}
