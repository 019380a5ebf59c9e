package io.rowlock.bench.release;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.broker.Build;
import io.rowlock.bench.comparison.CaseRunner;
import io.rowlock.bench.comparison.Contender;
import io.rowlock.bench.comparison.Load;
import io.rowlock.bench.comparison.LoadComparison;
import io.rowlock.bench.service.CommittingGroups;
import io.rowlock.bench.workload.BenchCase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The work of stock clients on one broker. All kinds share the brokers, because warming up takes longer than measuring. */
final class BrokerWork implements AutoCloseable {
    private static final Set<Work> KINDS = Set.of(Work.ASSIGN, Work.SUBSCRIBE, Work.SYNCED, Work.CONSUME, Work.PRODUCE);
    private static final int GROUPS = 8;
    private static final int RUNS = 3;
    private static final double SCALE = 0.5;

    private final Turns turns;

    /** A node of each build, and then Kafka. */
    private final List<BenchTarget> brokers = new ArrayList<>();

    private BrokerWork(Turns turns) {
        this.turns = turns;
    }

    static void measure(Set<Work> selected, List<Build> builds, Turns turns) {
        if (Collections.disjoint(selected, KINDS)) {
            return;
        }
        try (BrokerWork work = new BrokerWork(turns)) {
            builds.forEach(build -> work.brokers.add(BenchTarget.rowlock("release", build, Map.of())));
            work.brokers.add(BenchTarget.kafka("release"));
            if (selected.contains(Work.PRODUCE)) {
                work.compareCase(Work.PRODUCE, BenchCase.named("defaults-1k"), 4);
            }
            if (selected.contains(Work.CONSUME)) {
                work.compareCase(Work.CONSUME, BenchCase.named("defaults-consume"), 3);
            }
            if (selected.contains(Work.SUBSCRIBE)) {
                work.compareCommits(Work.SUBSCRIBE, target -> CommittingGroups.subscribing(target, GROUPS), 8);
            }
            if (selected.contains(Work.ASSIGN)) {
                work.compareCommits(Work.ASSIGN, target -> CommittingGroups.assigning(target, GROUPS), 3);
            }
            if (selected.contains(Work.SYNCED)) {
                work.brokers.remove(builds.size()).close();
                work.brokers.add(BenchTarget.kafka("synced", 1, Map.of("log.flush.interval.messages", "1")));
                work.compareCommits(Work.SYNCED, target -> CommittingGroups.subscribing(target, GROUPS), 24);
            }
        }
    }

    private void compareCase(Work work, BenchCase each, int warmUps) {
        List<CaseRunner> runners = brokers.stream().map(CaseRunner::new).toList();
        List<Contender> contenders = runners.stream()
                .map(runner -> Contender.of(runner.target(), () -> runner.run(each, SCALE)))
                .toList();
        turns.compare(work, "`" + each.name() + "`", each.workload().measures(), contenders, warmUps, RUNS);
        runners.forEach(CaseRunner::deleteTopic);
    }

    private void compareCommits(Work work, Function<BenchTarget, Load> groups, int warmUps) {
        List<Load> loads = new ArrayList<>();
        try {
            List<Contender> contenders = new ArrayList<>();
            for (BenchTarget broker : brokers) {
                Load load = groups.apply(broker);
                loads.add(load);
                contenders.add(Contender.of(broker, () -> LoadComparison.measure(broker, load)));
            }
            String title = work == Work.SYNCED
                    ? "the same, and Kafka syncs too"
                    : GROUPS + " groups use `" + work + "()`, and commit after each record";
            turns.compare(work, title, LoadComparison.measures("commit"), contenders, warmUps, RUNS);
        } finally {
            loads.forEach(Load::close);
        }
    }

    @Override
    public void close() {
        brokers.forEach(BenchTarget::close);
    }
}
