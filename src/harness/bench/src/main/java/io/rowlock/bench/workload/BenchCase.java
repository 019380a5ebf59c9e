package io.rowlock.bench.workload;

import io.rowlock.bench.broker.FsyncMode;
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
 */
public record BenchCase(String name, int nodes, FsyncMode fsync, BenchWorkload workload) {
    private static final int KIB = 1_024;

    /** The cases of {@code --quick}, which the docs show. Both brokers run at their defaults. */
    public static final List<BenchCase> QUICK = List.of(
            single("defaults-1k", FsyncMode.ROWLOCK, new StockProduceWorkload(KIB, 12, 800_000)),
            single("defaults-1000", FsyncMode.ROWLOCK, new StockProduceWorkload(KIB, 1_000, 500_000)),
            new BenchCase("defaults-replicated", 3, FsyncMode.ROWLOCK, new StockProduceWorkload(KIB, 12, 300_000)),
            single("defaults-consume", FsyncMode.ROWLOCK, new StockConsumeWorkload(KIB, 500_000, 5)),
            single("defaults-sustained", FsyncMode.ROWLOCK, new SustainedWorkload(KIB, 12, 10_000_000)),
            single("defaults-slow-sync", FsyncMode.SLOW, new StockProduceWorkload(KIB, 12, 500_000)),
            new BenchCase(
                    "defaults-replicated-slow-sync", 3, FsyncMode.SLOW, new StockProduceWorkload(KIB, 12, 300_000)));

    /** The cases behind the figures of the sizing guide. */
    private static final List<BenchCase> FURTHER = List.of(
            single(
                    "partition-memory",
                    FsyncMode.ROWLOCK,
                    new MemoryWorkload("partition", 1_000, MemoryWorkload::partitions)),
            single(
                    "connection-memory",
                    FsyncMode.ROWLOCK,
                    new MemoryWorkload("connection", 1_000, MemoryWorkload::connections)));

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

    private static BenchCase single(String name, FsyncMode synced, BenchWorkload work) {
        return new BenchCase(name, 1, synced, work);
    }

    /** The cases that can run on the same brokers, one after the other. */
    public static Collection<List<BenchCase>> bySetup(List<BenchCase> cases) {
        return cases.stream()
                .collect(Collectors.groupingBy(BenchCase::setup, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private List<Object> setup() {
        return workload.needsFreshBrokers() ? List.of(name) : List.of(nodes, fsync);
    }

    /** Returns the title for tables. */
    public String title() {
        return workload.title() + (nodes == 1 ? "" : ", replication factor 3 on 3 nodes, min ISR 2") + ", " + fsync;
    }
}
