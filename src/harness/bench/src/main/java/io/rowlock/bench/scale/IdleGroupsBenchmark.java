package io.rowlock.bench.scale;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.measure.CpuUsage;
import io.rowlock.bench.measure.ProcessMemory;
import io.rowlock.systemtest.load.GroupCrowd;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/** Measures the memory and CPU time of many groups that only send heartbeats. */
public final class IdleGroupsBenchmark {
    public static final String USAGE = """
            groups            measures the cost of groups that only send heartbeats, on Rowlock and on Apache Kafka
              --groups n      (default 1000)
              --members n     members of each group, each with its own connection (default 3)
              --seconds n     duration of the idle CPU measurement (default 30)
            """;

    private static final Duration HEARTBEAT = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final int groups;
    private final int members;
    private final double seconds;

    private IdleGroupsBenchmark(int groups, int members, double seconds) {
        this.groups = groups;
        this.members = members;
        this.seconds = seconds;
    }

    /** The results of one broker. Memory is in bytes, and CPU time is a share of one CPU. */
    private record Cost(
            double secondsToStable,
            Memory before,
            Memory after,
            double cpuBefore,
            double cpuAfter,
            double postgresCpuBefore,
            double postgresCpuAfter) {}

    private record Memory(double resident, double heap) {}

    public static void run(String... arguments) {
        NumberOptions options =
                NumberOptions.parse(Map.of("--groups", 1_000.0, "--members", 3.0, "--seconds", 30.0), arguments);
        IdleGroupsBenchmark bench = new IdleGroupsBenchmark(
                options.integer("--groups"), options.integer("--members"), options.number("--seconds"));
        Cost rowlock;
        Cost kafka;
        try (BenchTarget target = BenchTarget.rowlock("groups", Map.of())) {
            rowlock = bench.cost(target);
        }
        try (BenchTarget target = BenchTarget.kafka("groups")) {
            kafka = bench.cost(target);
        }
        System.out.print(bench.table(rowlock, kafka));
    }

    private Cost cost(BenchTarget target) {
        target.createTopic("crowd", members);
        target.awaitCoordinator();
        CpuUsage cpuBefore = CpuUsage.whileIdle(target, seconds);
        Memory before = memory(target);
        try (GroupCrowd crowd =
                GroupCrowd.join(target.server().clientPort(), "crowd", "crowd-", groups, members, HEARTBEAT)) {
            long begin = System.nanoTime();
            crowd.awaitStable(TIMEOUT);
            double stable = (System.nanoTime() - begin) / 1e9;
            System.err.println(target.name() + ": all stable after " + stable + " s");
            CpuUsage cpu = CpuUsage.whileIdle(target, seconds);
            Memory after = memory(target);
            crowd.check();
            if (crowd.stableMembers() != groups * members) {
                throw new IllegalStateException("only " + crowd.stableMembers() + " members are still stable");
            }
            Cost cost = new Cost(
                    stable, before, after, cpuBefore.broker(), cpu.broker(), cpuBefore.postgres(), cpu.postgres());
            System.err.println(target.name() + " " + cost);
            return cost;
        }
    }

    private static Memory memory(BenchTarget target) {
        long pid = target.server().pid();
        return new Memory(ProcessMemory.resident(pid), ProcessMemory.liveHeap(pid));
    }

    private String table(Cost rowlock, Cost kafka) {
        StringBuilder rows = new StringBuilder(
                "| %,d groups of %d members, a heartbeat each %d s | Rowlock | Apache Kafka |\n| --- | --- | --- |\n"
                        .formatted(groups, members, HEARTBEAT.toSeconds()));
        row(
                rows,
                "from when all are connected until all are stable, s",
                "%.1f", //
                rowlock.secondsToStable(),
                kafka.secondsToStable());
        row(
                rows,
                "live heap without groups, MB",
                "%.1f", //
                rowlock.before().heap() / 1e6,
                kafka.before().heap() / 1e6);
        row(
                rows,
                "live heap for each group, kB",
                "%.2f", //
                heapPerGroup(rowlock) / 1e3,
                heapPerGroup(kafka) / 1e3);
        row(
                rows,
                "resident memory without groups, MB",
                "%.0f", //
                rowlock.before().resident() / 1e6,
                kafka.before().resident() / 1e6);
        row(
                rows,
                "resident memory with groups, MB",
                "%.0f", //
                rowlock.after().resident() / 1e6,
                kafka.after().resident() / 1e6);
        row(
                rows,
                "CPU of the broker without groups, %",
                "%.1f", //
                rowlock.cpuBefore() * 100,
                kafka.cpuBefore() * 100);
        row(rows, "CPU of the broker with groups, %", "%.1f", rowlock.cpuAfter() * 100, kafka.cpuAfter() * 100);
        row(
                rows,
                "CPU of PostgreSQL without groups, %",
                "%.1f", //
                rowlock.postgresCpuBefore() * 100,
                kafka.postgresCpuBefore() * 100);
        row(
                rows,
                "CPU of PostgreSQL with groups, %",
                "%.1f", //
                rowlock.postgresCpuAfter() * 100,
                kafka.postgresCpuAfter() * 100);
        return rows.toString();
    }

    private double heapPerGroup(Cost cost) {
        return (cost.after().heap() - cost.before().heap()) / groups;
    }

    private static void row(StringBuilder rows, String measure, String format, double ours, double theirs) {
        rows.append(String.format(Locale.ROOT, "| %s | " + format + " | " + format + " |\n", measure, ours, theirs));
    }
}
