package io.rowlock.cli.topic;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.Links;
import io.rowlock.admin.LogSizes;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Producers;
import io.rowlock.admin.Topics;
import io.rowlock.cli.terminal.Row;
import io.rowlock.client.TopicPartition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The rows of {@code topic storage} and {@code topic producers}. */
public final class PartitionDetails {

    private PartitionDetails() {}

    /** One row for each replica. The offsets are its leader's, and a node that is down has no size. */
    static List<Row> storage(AdminSession session, String topic) {
        List<Topics.Partition> partitions = Topics.of(session, topic);
        Map<TopicPartition, Long> localStarts = Offsets.localStarts(session, partitions);
        Map<TopicPartition, Long> lastTiered = Offsets.lastTiered(session, partitions);
        LogSizes sizes = new LogSizes(session);
        sizes.update(
                session.cluster().live(),
                partitions.stream().map(Topics.Partition::id).toList());
        List<Row> rows = new ArrayList<>();
        for (Topics.Partition partition : partitions) {
            for (int node : partition.replicas()) {
                boolean leads = Objects.equals(partition.leader(), node);
                rows.add(new Row()
                        .with("partition", partition.id().partition())
                        .with("node", node)
                        .with("role", leads ? "leader" : partition.isr().contains(node) ? "in-sync" : "out-of-sync")
                        .with("bytes", sizes.of(partition.id()).get(node))
                        .with("localStartOffset", leads ? localStarts.get(partition.id()) : null)
                        .with(
                                "lastTieredOffset",
                                leads ? Links.known(lastTiered.getOrDefault(partition.id(), -1L)) : null));
            }
        }
        return rows;
    }

    public static Row row(Producers.Producer producer) {
        return new Row()
                .with("partition", producer.partition().id().partition())
                .with("producerId", producer.state().producerId())
                .with("producerEpoch", producer.state().producerEpoch())
                .with("lastSequence", producer.state().lastSequence())
                .with("lastTimestamp", Instant.ofEpochMilli(producer.state().lastTimestamp()))
                .with("transactionStartOffset", Links.known(producer.state().currentTxnStartOffset()));
    }
}
