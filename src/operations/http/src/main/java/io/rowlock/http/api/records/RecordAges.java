package io.rowlock.http.api.records;

import io.rowlock.admin.CommandException;
import io.rowlock.admin.Deadline;
import io.rowlock.admin.GroupDescription;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Topics;
import io.rowlock.admin.records.RecordScanner;
import io.rowlock.client.TopicPartition;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.api.request.Call;
import io.rowlock.protocol.acl.AclOperation;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Finds a group's lag in time, which is the age of the first record that it has not committed. It serves one request. */
public final class RecordAges {

    private static final System.Logger LOG = System.getLogger(RecordAges.class.getName());
    private static final Duration TIME_MAX = Duration.ofSeconds(2);

    private final Call call;
    private final Deadline deadline = Deadline.after(TIME_MAX);

    public RecordAges(Call call) {
        this.call = call;
    }

    /**
     * Returns the lag in milliseconds. It omits a partition if the user may not read it, if its record has no timestamp, or if
     * the record cannot be read in time.
     */
    public Map<TopicPartition, Long> of(List<GroupDescription.Partition> partitions) {
        Map<TopicPartition, Long> ages = new HashMap<>();
        Map<String, Map<Integer, Offsets.Range>> unread = new TreeMap<>();
        for (GroupDescription.Partition each : partitions) {
            Long offset = each.lagStart();
            Long end = each.endOffset();
            if (Objects.equals(each.lag(), 0L)) {
                ages.put(each.id(), 0L);
            } else if (offset != null && end != null) {
                unread.computeIfAbsent(each.id().topic(), any -> new TreeMap<>())
                        .put(each.id().partition(), new Offsets.Range(Math.max(0, offset), end));
            }
        }
        unread.forEach((topic, ranges) -> {
            try {
                if (!deadline.hasPassed() && call.may(AclOperation.READ, topic)) {
                    read(topic, ranges, ages);
                }
            } catch (CommandException | HttpProblem e) {
                // A deleted topic or a corrupt batch must not hide the lag in records.
                LOG.log(System.Logger.Level.DEBUG, "Cannot find the lag in time of {0}: {1}", topic, e.getMessage());
            }
        });
        return ages;
    }

    private void read(String topic, Map<Integer, Offsets.Range> ranges, Map<TopicPartition, Long> ages) {
        RecordScanner scan = call.scanner(topic, false);
        Topics.select(topic, scan.partitions(), List.copyOf(ranges.keySet()));
        scan.sample();
        ranges.forEach((partition, range) -> scan.read(partition, range.start(), range.end()));
        Map<Integer, Long> timestamps = new HashMap<>();
        boolean advanced = true;
        while (advanced && scan.isActive() && !deadline.hasPassed()) {
            advanced = scan.poll(record -> {
                timestamps.putIfAbsent(record.partition(), record.timestampMillis());
                return false;
            });
            timestamps.keySet().forEach(scan::stop);
        }
        long now = System.currentTimeMillis();
        Set<Integer> unfinished = scan.unfinished();
        for (int partition : ranges.keySet()) {
            // A finished range without a record has only transaction markers, or its records are deleted.
            long timestamp = timestamps.getOrDefault(partition, now);
            if (timestamp >= 0 && !unfinished.contains(partition)) {
                ages.put(new TopicPartition(topic, partition), Math.max(0, now - timestamp));
            }
        }
    }
}
