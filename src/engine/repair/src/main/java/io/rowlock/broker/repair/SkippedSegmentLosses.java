package io.rowlock.broker.repair;

import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.directory.SkippedSegments;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import io.rowlock.ports.async.Stages;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Stores a loss for the {@link SkippedSegments} that a start finds, and retries until that succeeds. Thread-safe. */
public final class SkippedSegmentLosses {

    private static final System.Logger LOG = System.getLogger(SkippedSegmentLosses.class.getName());
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private final RepairContext node;
    private final SkippedSegments file;
    private final PeriodicTask task;

    public SkippedSegmentLosses(RepairContext node, SkippedSegments file) {
        this.node = node;
        this.file = file;
        OutageLogger outage = new OutageLogger(node.clock(), LOG, "Storing the loss of skipped segments");
        this.task = new PeriodicTask(node.scheduler(), () -> RETRY_DELAY, this::report, outage::failed);
    }

    public void start() {
        try {
            if (file.exist()) {
                task.startNow();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "The task looks for skipped segments again", e);
            task.start();
        }
    }

    public void stop() {
        task.stop();
    }

    private CompletionStage<Void> report() {
        return Stages.supply(node.thread(), file::read).thenCompose(this::store).thenRun(this::stop);
    }

    private CompletionStage<Boolean> store(Map<TopicPartition, Long> skipped) {
        List<Loss> losses = skipped.entrySet().stream()
                .map(
                        each -> new Loss(
                                "a repair",
                                each.getKey().topic(),
                                List.of(each.getKey().partition()),
                                "An operator has given up the records of partition " + each.getKey() + " below offset "
                                        + each.getValue() + " on node " + node.nodeId()
                                        + ". Once that node leads the partition, all replicas delete them, and consumers skip them."))
                .toList();
        return node.store()
                .updateEntries(entries -> {
                    Loss.report(entries, losses);
                    return true;
                })
                .thenCompose(stored -> Stages.supply(node.thread(), () -> {
                    file.delete();
                    return true;
                }));
    }
}
