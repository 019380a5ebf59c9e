package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.LoadGenerator;
import io.rowlock.bench.floor.BareCommits;
import io.rowlock.bench.measure.CpuUsage;
import java.util.Arrays;
import java.util.List;

/**
 * Commits synchronously with Kafka's consumers, each in its own group. A single consumer is also compared with a plain
 * JDBC loop on the same PostgreSQL, right afterwards.
 *
 * @param commits the number of commits of each consumer
 */
public record CommitWorkload(int consumers, int commits) implements BenchWorkload {
    public static final String PER_SECOND = "commits per second";
    public static final String SHARE_OF_JDBC = "share of what a JDBC loop commits";

    private static final List<String> MEASURES = List.of(
            PER_SECOND, "broker CPU, ms per 1,000 commits", "PostgreSQL CPU, ms per 1,000 commits", SHARE_OF_JDBC);

    @Override
    public String title() {
        return "synchronous commits of " + BenchWorkload.count(consumers, "consumer");
    }

    @Override
    public int partitions() {
        return consumers;
    }

    @Override
    public List<String> measures() {
        return consumers == 1 ? MEASURES : MEASURES.subList(0, MEASURES.indexOf(SHARE_OF_JDBC));
    }

    @Override
    public double[] run(BenchTarget target, String topic, double scale) {
        int each = BenchWorkload.scaled(commits, scale);
        CpuUsage before = CpuUsage.current(target);
        double perSecond = LoadGenerator.commit(target, topic, consumers, each);
        CpuUsage cpu = CpuUsage.spent(target, before, consumers * (double) each / 1e6);
        double share = target.postgres()
                .filter(any -> consumers == 1)
                .map(postgres -> perSecond / BareCommits.perSecond(postgres, each))
                .orElse(Double.NaN);
        return Arrays.copyOf(
                new double[] {perSecond, cpu.broker(), cpu.postgres(), share},
                measures().size());
    }
}
