package io.rowlock.broker.demotion;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.storage.DiskReserve;
import io.rowlock.broker.partition.storage.LogSnapshot;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/** Reports a disk that is full or soon will be, with its largest topics. */
public final class DiskAlerts {

    private static final int TOPICS_MAX = 3;

    private DiskAlerts() {}

    /** Does not access the disk. */
    public static void report(int nodeId, DiskReserve reserve, ReplicaManager partitions, AlertSink alerts) {
        Map<String, Long> bytes = new TreeMap<>();
        partitions.all().forEach(partition -> {
            LogSnapshot log = partition.view().snapshot();
            if (log != null && log.sizeInBytes() > 0) {
                bytes.merge(partition.key().topic(), log.sizeInBytes(), Long::sum);
            }
        });
        long total = bytes.values().stream().mapToLong(Long::longValue).sum();
        boolean isFull = reserve.lacksSpace();
        if (isFull || reserve.isFilling(total)) {
            alerts.report(
                    isFull ? AlertKind.DISK_FULL : AlertKind.DISK_FILLING,
                    "",
                    "Node " + nodeId
                            + (isFull ? " rejects records, because its disk is full: " : " is running out of space: ")
                            + reserve.describeSpace() + ". All topics take " + DiskReserve.mebibytes(total) + " there.",
                    bytes.entrySet().stream()
                            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                            .limit(TOPICS_MAX)
                            .map(topic -> new AlertSink.Detail(
                                    AlertSink.Right.DESCRIBE_TOPIC,
                                    topic.getKey(),
                                    "Topic " + topic.getKey() + " takes " + DiskReserve.mebibytes(topic.getValue())
                                            + "."))
                            .toList());
        }
    }
}
