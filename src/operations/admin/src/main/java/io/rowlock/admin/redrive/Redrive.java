package io.rowlock.admin.redrive;

import io.rowlock.admin.GroupLock;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Topics;
import io.rowlock.admin.records.RecordScanner;
import io.rowlock.admin.result.RedriveResult;
import io.rowlock.admin.result.SkippedRecord;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.SentLetters;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Returns dead letters to the consumers that have failed, for one request or command. It stops at the first failure.
 *
 * <p>Each letter is sent once. A {@link GroupLock} admits one redrive of a topic at a time, and one transaction has the copies and the
 * {@link SentLetters}. The next redrive fences a producer that has crashed or hangs, before it reads that progress.
 */
public final class Redrive {

    private static final int REPORTED_SKIPS_MAX = 100;
    private static final int STEP_LETTERS_MAX = 1_000;
    private static final long STEP_BYTES_MAX = 1 << 20;

    /** A dead letter's place in its topic. */
    public record Letter(int partition, long offset) {}

    private record Copy(Letter letter, OutgoingRecord record) {}

    private final RedriveCaller caller;
    private final String topic;
    private final @Nullable String group;
    private final RecordScanner scan;
    private final boolean toEveryGroup;

    private final List<SkippedRecord> skippedRecords = new ArrayList<>();
    private final Set<String> targets = new TreeSet<>();
    private final SortedMap<Integer, Long> ends = new TreeMap<>();
    private long redriven;
    private long alreadySent;
    private long skipped;
    private boolean isComplete;

    /**
     * @param group selects the letters of this group, or null for all
     * @param toEveryGroup whether the copies go to the source topic, whoever reads it
     */
    public Redrive(RedriveCaller caller, String topic, @Nullable String group, boolean toEveryGroup) {
        this.caller = caller;
        this.topic = topic;
        this.group = group;
        this.scan = caller.scanner(topic, true);
        this.toEveryGroup = toEveryGroup;
    }

    /** Sends some letters in offset order. Fails if one does not exist. */
    public void select(Collection<Letter> letters) {
        run(sender -> {
            Topics.select(
                            topic,
                            scan.partitions(),
                            letters.stream().map(Letter::partition).distinct().toList())
                    .forEach(each -> sender.progress.of(each.id().partition()));
            sender.progress.commit();
            letters.stream()
                    .distinct()
                    .sorted(Comparator.comparingInt(Letter::partition).thenComparingLong(Letter::offset))
                    .forEach(each -> {
                        IncomingRecord letter = scan.require(each.partition(), each.offset());
                        if (sender.progress.of(each.partition()).contains(each.offset())) {
                            alreadySent++;
                        } else {
                            sender.add(letter);
                        }
                        if (sender.isFull()) {
                            sender.endStep();
                        }
                    });
            sender.endStep();
            isComplete = true;
        });
    }

    /**
     * Sends the unsent letters, until the caller pauses it.
     *
     * @param from the {@link #positions} of a paused redrive, so that its skipped letters are not read again
     * @param until its {@link #ends}, or null for the current end offsets
     */
    public void all(Map<Integer, Long> from, @Nullable Map<Integer, Long> until) {
        run(sender -> {
            start(sender.progress, from, until);
            sender.progress.commit();
            while (scan.isActive()) {
                step(sender);
                if (!scan.unfinished().isEmpty() && caller.mustPause(redriven + skipped)) {
                    return;
                }
            }
            if (!scan.unfinished().isEmpty()) {
                throw scan.partitions().get(scan.unfinished().iterator().next()).noLeader();
            }
            isComplete = true;
        });
    }

    private void run(Consumer<Sender> work) {
        String id = SentLetters.group(topic);
        try (GroupLock lock = GroupLock.acquire(caller.session(), id);
                RedriveProducer producer = new RedriveProducer(caller.session(), id)) {
            work.accept(new Sender(lock, producer, new RedriveProgress(lock, scan.partitions())));
        }
    }

    private void start(RedriveProgress progress, Map<Integer, Long> from, @Nullable Map<Integer, Long> until) {
        List<Topics.Partition> partitions = scan.partitions();
        Map<Integer, Offsets.Range> ranges = scan.awaitRanges(
                partitions.stream().map(each -> each.id().partition()).collect(Collectors.toSet()));
        for (Topics.Partition partition : partitions) {
            int index = partition.id().partition();
            Offsets.Range range = ranges.get(index);
            if (range == null) {
                throw partition.noLeader();
            }
            SentLetters sent = progress.of(index);
            sent.add(0, range.start());
            long end = until == null ? range.end() : Math.min(range.end(), until.getOrDefault(index, 0L));
            ends.put(index, end);
            scan.read(index, sent.firstUnsent(from.getOrDefault(index, 0L)), end);
        }
    }

    /** The offsets between the records, such as those of transaction markers, count as sent. */
    private void step(Sender sender) {
        Map<Integer, Long> next = new HashMap<>(scan.positions());
        List<IncomingRecord> letters = new ArrayList<>();
        // The visitor only collects, because it may hold the node's lock for large batches.
        long[] bytes = {0};
        scan.pollOrPause(letter -> {
            boolean hasRoom = letters.size() < STEP_LETTERS_MAX && bytes[0] < STEP_BYTES_MAX;
            bytes[0] += letter.sizeInBytes();
            return hasRoom && letters.add(letter);
        });
        for (IncomingRecord letter : letters) {
            long from = Objects.requireNonNull(next.put(letter.partition(), letter.offset() + 1));
            SentLetters sent = sender.progress.of(letter.partition());
            sent.add(from, letter.offset());
            if (!sent.contains(letter.offset())) {
                sender.add(letter);
            }
        }
        scan.positions()
                .forEach((partition, position) ->
                        sender.progress.of(partition).add(next.getOrDefault(partition, position), position));
        sender.endStep();
    }

    public List<Topics.Partition> partitions() {
        return scan.partitions();
    }

    /** Where a paused redrive of all letters continues. */
    public SortedMap<Integer, Long> positions() {
        return scan.positions();
    }

    public SortedMap<Integer, Long> ends() {
        return ends;
    }

    /** What has committed so far, also after a failure. */
    public RedriveResult result(@Nullable String until) {
        return new RedriveResult(
                redriven, alreadySent, skipped, List.copyOf(skippedRecords), List.copyOf(targets), isComplete, until);
    }

    /** Sends consecutive letters for one topic in one transaction. */
    private final class Sender {

        final RedriveProgress progress;
        private final GroupLock lock;
        private final Copies copies;
        private final RedriveProducer producer;
        private final List<Copy> pending = new ArrayList<>();

        /** These are reported once the letters before them are sent. */
        private final List<SkippedRecord> pendingSkips = new ArrayList<>();

        private int stepLetters;
        private long stepBytes;

        Sender(GroupLock lock, RedriveProducer producer, RedriveProgress progress) {
            this.lock = lock;
            this.copies = new Copies(caller, toEveryGroup ? null : new Destinations(caller.session(), lock));
            this.producer = producer;
            this.progress = progress;
        }

        void add(IncomingRecord letter) {
            DeadLetter origin = DeadLetter.of(letter).orElse(null);
            stepLetters++;
            if (group != null && (origin == null || !group.equals(origin.group()))) {
                return;
            }
            try {
                OutgoingRecord record = copies.of(letter, origin);
                if (!pending.isEmpty() && !pending.get(0).record().topic().equals(record.topic())) {
                    send();
                }
                pending.add(new Copy(new Letter(letter.partition(), letter.offset()), record));
                byte[] value = record.value();
                stepBytes += Math.max(letter.sizeInBytes(), value == null ? 0 : value.length);
                // A queue's letter can be much smaller than the original that it stands for.
                if (stepBytes >= STEP_BYTES_MAX) {
                    send();
                }
            } catch (Copies.Unsendable e) {
                pendingSkips.add(
                        new SkippedRecord(letter.partition(), letter.offset(), String.valueOf(e.getMessage())));
            }
        }

        boolean isFull() {
            return stepLetters >= STEP_LETTERS_MAX;
        }

        void endStep() {
            send();
            progress.commit();
            lock.renew();
            stepLetters = 0;
        }

        private void send() {
            if (!pending.isEmpty()) {
                sendCopies(pending.get(0).record().topic());
            }
            pendingSkips.sort(
                    Comparator.comparingInt(SkippedRecord::partition).thenComparingLong(SkippedRecord::offset));
            pendingSkips.stream()
                    .limit(REPORTED_SKIPS_MAX - skippedRecords.size())
                    .forEach(skippedRecords::add);
            skipped += pendingSkips.size();
            pendingSkips.clear();
            pending.clear();
            stepBytes = 0;
        }

        private void sendCopies(String target) {
            caller.requireWrite(target);
            Set<Letter> sent = pending.stream().map(Copy::letter).collect(Collectors.toCollection(HashSet::new));
            pending.stream()
                    .collect(Collectors.groupingBy(
                            copy -> Objects.requireNonNull(copy.record().partition())))
                    .forEach((partition, some) -> producer.send(
                            new TopicPartition(target, partition),
                            some.stream().map(Copy::record).toList(),
                            (reason, index) -> {
                                Letter letter = some.get(index).letter();
                                sent.remove(letter);
                                pendingSkips.add(new SkippedRecord(letter.partition(), letter.offset(), reason));
                            }));
            sent.forEach(letter -> progress.of(letter.partition()).add(letter.offset(), letter.offset() + 1));
            progress.commitWith(producer);
            redriven += sent.size();
            if (!sent.isEmpty()) {
                targets.add(target);
            }
        }
    }
}
