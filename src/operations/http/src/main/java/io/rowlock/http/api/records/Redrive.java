package io.rowlock.http.api.records;

import io.rowlock.admin.CommandException;
import io.rowlock.admin.GroupAdmin;
import io.rowlock.admin.GroupLock;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Topics;
import io.rowlock.admin.json.Schema;
import io.rowlock.broker.group.api.OffsetCommitHandler;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.Producer;
import io.rowlock.client.TopicPartition;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Deadline;
import io.rowlock.http.api.request.Problems;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends dead letters back to their source topics, for one request. It handles each partition's letters in order and stops at the
 * first failure, so an offset describes the progress exactly.
 *
 * <p>A redrive of all dead letters holds a {@code GroupLock} on its progress group, so only one runs at a time.
 */
final class Redrive {

    private static final Duration TIME_MAX = Duration.ofSeconds(5);
    private static final int LETTERS_MAX = 10_000;
    private static final int REPORTED_SKIPS_MAX = 100;

    /** How far a producer's clock may be ahead of that of the node that writes a dead letter. */
    private static final long CLOCK_SKEW_MILLIS = 1_000;

    record RedriveResult(
            int redriven,
            int skipped,
            @Schema("The first 100.") List<SkippedRecord> skippedRecords,
            boolean complete,
            @Nullable String until) {}

    /** A dead letter, and the record that it becomes. */
    private record Copy(IncomingRecord letter, OutgoingRecord record) {

        boolean hasSameTarget(Copy other) {
            return record.topic().equals(other.record.topic())
                    && Objects.equals(record.partition(), other.record.partition());
        }
    }

    private final Call call;
    private final ProducerPool producers;
    private final TopicCreations creations;
    private final String topic;
    private final RecordScanner scan;

    /** The number of partitions of each source topic, or 0 if it does not exist. */
    private final Map<String, Integer> sources = new HashMap<>();

    private final Map<String, RecordScanner> originals = new HashMap<>();
    private final Map<String, Long> createdAtMillis = new HashMap<>();

    /** Consecutive unsent letters for one partition. If one of them fails, {@link RecordWriter} sends none after it. */
    private final List<Copy> run = new ArrayList<>();

    /** The offset after the last sent or skipped letter of each partition. */
    private final Map<Integer, Long> progress = new TreeMap<>();

    private final List<SkippedRecord> skippedRecords = new ArrayList<>();
    private int redriven;
    private int skipped;

    Redrive(Call call, ProducerPool producers, TopicCreations creations) {
        this.call = call;
        this.producers = producers;
        this.creations = creations;
        this.topic = call.name("topic");
        this.scan = new RecordScanner(call, topic, true);
    }

    RedriveResult one(int partition, long offset) {
        handle(scan.require(partition, offset), new RecordChunk());
        sendRun();
        return result(true, null);
    }

    /** @param until null for the current end offsets */
    RedriveResult all(@Nullable Cursor until) {
        try (GroupLock lock = GroupLock.acquire(call.session(), OffsetCommitHandler.REDRIVE_GROUP_PREFIX + topic)) {
            Cursor ends = start(lock.offsets(), until);
            // This commit fails before any record is sent if the progress cannot be stored.
            progress.putAll(scan.positions());
            commit(lock);
            sendAll(lock);
            return result(scan.unfinished().isEmpty(), ends.text());
        } catch (CommandException e) {
            throw withCounts(Problems.of(e));
        } catch (HttpProblem e) {
            throw withCounts(e);
        }
    }

    /** Sets the scan's ranges, and returns their ends. */
    private Cursor start(Map<TopicPartition, GroupAdmin.Progress> done, @Nullable Cursor until) {
        SortedMap<Integer, Long> ends = new TreeMap<>();
        List<Topics.Partition> partitions = scan.partitions();
        Map<Integer, Long> limits =
                until == null ? null : until.check(partitions).offsets();
        Map<Integer, Offsets.Range> ranges = scan.awaitRanges(
                partitions.stream().map(each -> each.id().partition()).collect(Collectors.toSet()));
        for (Topics.Partition partition : partitions) {
            int index = partition.id().partition();
            Offsets.Range range = ranges.get(index);
            if (range == null) {
                throw partition.noLeader();
            }
            GroupAdmin.Progress committed = done.get(partition.id());
            long end = limits == null ? range.end() : Math.min(range.end(), limits.getOrDefault(index, 0L));
            ends.put(index, end);
            scan.read(index, Math.max(range.start(), committed == null ? 0 : committed.offset()), end);
        }
        return new Cursor(Cursor.hash(partitions), partitions.size(), ends);
    }

    private void sendAll(GroupLock lock) {
        Deadline deadline = Deadline.after(TIME_MAX);
        while (scan.isActive()) {
            lock.renew();
            try {
                sendChunk(deadline);
                progress.putAll(scan.positions());
            } finally {
                commit(lock);
            }
            if (redriven + skipped >= LETTERS_MAX || deadline.hasPassed() || call.hasEnded() || call.isThrottled()) {
                return;
            }
        }
        if (!scan.unfinished().isEmpty()) {
            throw scan.partitions().get(scan.unfinished().iterator().next()).noLeader();
        }
    }

    private void sendChunk(Deadline deadline) {
        RecordChunk chunk = new RecordChunk();
        try {
            scan.pollOrPause(letter -> {
                if (chunk.isFull() || deadline.hasPassed()) {
                    return false;
                }
                handle(letter, chunk);
                return true;
            });
        } finally {
            sendRun();
        }
    }

    private void commit(GroupLock lock) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        progress.forEach((partition, offset) -> offsets.put(new TopicPartition(topic, partition), offset));
        lock.commit(offsets);
    }

    /** Queues or skips a dead letter. */
    private void handle(IncomingRecord letter, RecordChunk chunk) {
        DeadLetter origin = DeadLetter.of(letter).orElse(null);
        if (origin == null) {
            skip(letter, "It has no header that names a source topic.");
        } else if (origin.topic().equals(topic)) {
            skip(letter, "Its source topic is the dead-letter topic itself.");
        } else if (sources.computeIfAbsent(origin.topic(), this::partitionCount) == 0) {
            skip(letter, "Its source topic does not exist.");
        } else {
            queue(letter, origin, chunk);
        }
    }

    private int partitionCount(String source) {
        if (!source.matches("[\\w.-]{1,249}") || source.matches("\\.{1,2}")) {
            return 0;
        }
        call.require(AclOperation.WRITE, source);
        try {
            return Topics.of(call.session(), source).size();
        } catch (CommandException e) {
            if (e.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                return 0;
            }
            throw e;
        }
    }

    private void queue(IncomingRecord letter, DeadLetter origin, RecordChunk chunk) {
        int partitions = sources.getOrDefault(origin.topic(), 0);
        Integer partition = origin.partition();
        if (partition != null && partition >= partitions) {
            partition = null;
        }
        IncomingRecord content = letter.with(letter.value(), origin.otherHeaders());
        if (origin.format().equals(DeadLetter.SHARE_GROUP)) {
            content = original(content, origin, partition);
        }
        if (content == null) {
            skip(letter, "It has no copy of the original record, which no longer exists.");
            return;
        }
        if (mayBeAnotherRecord(content, letter, origin)) {
            skip(
                    letter,
                    "It has no copy of the original record, and the record at that offset is newer than the dead letter."
                            + " So is its topic, which may have been re-created. If that record is the right one, produce it again yourself.");
            return;
        }
        chunk.add(content);
        byte[] key = content.key();
        if (partition == null && key != null) {
            partition = Producer.partitionForKey(key, partitions);
        }
        Copy copy = new Copy(
                letter, new OutgoingRecord(origin.topic(), partition, null, key, content.value(), content.headers()));
        if (!run.isEmpty() && !run.get(0).hasSameTarget(copy)) {
            sendRun();
        }
        run.add(copy);
    }

    /**
     * Without a copy or the original's timestamp, the evidence is that the record or its topic precedes the dead letter. A producer
     * can set any timestamp, so a later one alone does not show that the topic was re-created.
     */
    private boolean mayBeAnotherRecord(IncomingRecord found, IncomingRecord letter, DeadLetter origin) {
        return !hasCopy(letter)
                && origin.timestamp() == null
                && found.timestampMillis() - CLOCK_SKEW_MILLIS > letter.timestampMillis()
                && createdAtMillis.computeIfAbsent(origin.topic(), creations::millis) > letter.timestampMillis();
    }

    private static boolean hasCopy(IncomingRecord letter) {
        return letter.key() != null || letter.value() != null;
    }

    /** A share group's dead letter can lack the original's headers, or its key and value too. */
    private @Nullable IncomingRecord original(IncomingRecord letter, DeadLetter origin, @Nullable Integer partition) {
        boolean hasCopy = hasCopy(letter);
        Long offset = origin.offset();
        if (partition == null || offset == null || (hasCopy && !call.may(AclOperation.READ, origin.topic()))) {
            return hasCopy ? letter : null;
        }
        return originals
                .computeIfAbsent(origin.topic(), source -> new RecordScanner(call, source, false))
                .single(partition, offset)
                .filter(found -> origin.timestamp() == null || origin.timestamp() == found.timestampMillis())
                .filter(found -> !hasCopy
                        || (Arrays.equals(found.key(), letter.key()) && Arrays.equals(found.value(), letter.value())))
                .orElse(hasCopy ? letter : null);
    }

    /** Empties the run. Throws the first failure that a later call may not have. */
    private void sendRun() {
        if (run.isEmpty()) {
            return;
        }
        List<Copy> copies = List.copyOf(run);
        run.clear();
        // The source topic may have accepted the original only with compression.
        List<PartitionWrite.Result> results = new RecordWriter(
                        call, copies.stream().map(Copy::record).toList())
                .write(producers, PartitionWrite.Rejection.COMPRESS_OR_SKIP);
        for (int i = 0; i < copies.size(); i++) {
            IncomingRecord letter = copies.get(i).letter();
            CommandException rejection = results.get(i).failure();
            if (rejection == null) {
                redriven++;
                progress.put(letter.partition(), letter.offset() + 1);
            } else if (rejection.error() != null && PartitionWrite.RECORD_ERRORS.contains(rejection.error())) {
                skip(letter, String.valueOf(rejection.getMessage()));
            } else {
                throw rejection;
            }
        }
    }

    private void skip(IncomingRecord letter, String reason) {
        // The progress must not pass unsent letters.
        sendRun();
        progress.put(letter.partition(), letter.offset() + 1);
        if (skipped++ < REPORTED_SKIPS_MAX) {
            skippedRecords.add(new SkippedRecord(letter.partition(), letter.offset(), reason));
        }
    }

    private HttpProblem withCounts(HttpProblem problem) {
        return problem.with("redriven", redriven).with("skipped", skipped).with("skippedRecords", skippedRecords);
    }

    private RedriveResult result(boolean complete, @Nullable String until) {
        return new RedriveResult(redriven, skipped, skippedRecords, complete, until);
    }
}
