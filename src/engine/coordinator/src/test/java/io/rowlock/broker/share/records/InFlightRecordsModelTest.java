package io.rowlock.broker.share.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.config.group.RetryBackoff;
import io.rowlock.broker.coordinator.store.share.ShareState;
import io.rowlock.broker.coordinator.store.share.ShareState.RecordState;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares {@link InFlightRecords} with a model that has one object for each offset, under seeded random operations. */
class InFlightRecordsModelTest {
    private static final int OFFSETS = 200;
    private static final int BATCH_MAX = 8;

    private static final class Offset {
        RecordState state = RecordState.AVAILABLE;
        int count;
        int stopped;
        String member = "";
        long deadline;
        boolean held;
        boolean deliverable;
    }

    @Test
    @Simulation
    void followsTheModel() throws InterruptedException {
        Seeds.of(1_000).run(seed -> new History(new Random(seed)).run());
    }

    private static final class History {
        private final Random random;
        private final DeliveryRules rules;
        private final List<Offset> model =
                Stream.generate(Offset::new).limit(OFFSETS + 1).toList();
        private final List<LogBatch> log = new ArrayList<>();
        private InFlightRecords records = new InFlightRecords(0);
        private long now;

        History(Random random) {
            this.random = random;
            this.rules = new DeliveryRules(
                    20, 2 + random.nextInt(5), 10 + random.nextInt(40), true, random.nextBoolean(), RetryBackoff.of(0));
            for (int first = 0, last; first < OFFSETS; first = last + 1) {
                last = Math.min(OFFSETS - 1, first + random.nextInt(BATCH_MAX));
                // Kind 0 is a compaction gap, and kind 1 an aborted batch.
                int kind = last == OFFSETS - 1 ? 2 : random.nextInt(8);
                if (kind > 0) {
                    log.add(new LogBatch(first, last, kind > 1, 0, 0));
                }
                model.subList(first, last + 1).forEach(offset -> offset.deliverable = kind > 1);
            }
        }

        void run() {
            for (; records.startOffset() < OFFSETS; now++) {
                assertThat(now).as("steps until every record is complete").isLessThan(50_000);
                String member = "m" + random.nextInt(3);
                switch (random.nextInt(13)) {
                    case 0, 1, 2 -> acquire(member);
                    case 3, 4, 5, 6, 7 -> acknowledge();
                    case 8 -> {
                        records.expireLocks(rules, now);
                        release(offset -> offset.deadline <= now);
                    }
                    case 9 -> {
                        records.releaseAll(member, rules, now);
                        release(offset -> offset.member.equals(member));
                    }
                    case 10 -> archive();
                    case 11 -> stop(member);
                    default -> write();
                }
            }
            assertThat(model).allMatch(offset -> !offset.deliverable || offset.state.isComplete());
        }

        private Offset at(long offset) {
            return model.get((int) offset);
        }

        private void acquire(String member) {
            long from = records.nextOffset(rules);
            if (from == InFlightRecords.NO_OFFSET || from == OFFSETS) {
                return;
            }
            AcquireRequest request =
                    new AcquireRequest(member, 1 + random.nextInt(20), random.nextBoolean(), random.nextInt(9));
            long lastWanted = records.lastOffsetFor(request.maxRecords(), rules);
            List<LogBatch> read = new ArrayList<>();
            for (LogBatch batch : log) {
                if (batch.lastOffset() >= from
                        && (read.isEmpty() || read.get(read.size() - 1).lastOffset() < lastWanted)) {
                    read.add(batch);
                }
            }
            List<AcquiredRange> acquired = records.acquire(request, from, read, rules, now);
            assertThat(records.nextOffset(rules))
                    .as("an acquisition makes progress")
                    .isNotEqualTo(from);
            long count = acquired.stream().mapToLong(AcquiredRange::size).sum();
            int excess = request.recordLimit() ? 0 : BATCH_MAX - 1;
            assertThat(count).isLessThanOrEqualTo(request.maxRecords() + excess);
            if (random.nextInt(10) == 0) {
                records.cancel(member, acquired);
                return;
            }
            long locked = model.stream()
                    .filter(offset -> offset.state == RecordState.ACQUIRED)
                    .count();
            assertThat(locked + count).isLessThan(rules.maxInFlight() + BATCH_MAX);
            for (AcquiredRange range : acquired) {
                assertThat(range.deliveryCount() - at(range.firstOffset()).stopped)
                        .isLessThan(rules.deliveryLimit() + (count == 1 || rules.deliveryLimit() == 2 ? 1 : 0));
                for (long i = range.firstOffset(); i <= range.lastOffset(); i++) {
                    Offset offset = at(i);
                    assertThat(offset.deliverable && !offset.held && offset.state == RecordState.AVAILABLE)
                            .isTrue();
                    assertThat(range.deliveryCount()).isEqualTo(++offset.count);
                    offset.state = RecordState.ACQUIRED;
                    offset.member = member;
                    offset.deadline = now + rules.lockNanos();
                }
            }
        }

        private void stop(String member) {
            records.returnAll(member, rules, now);
            for (Offset offset : model) {
                if (offset.state == RecordState.ACQUIRED
                        && offset.member.equals(member)
                        && offset.stopped < InFlightRecords.STOPS_MAX) {
                    offset.state = RecordState.AVAILABLE;
                    offset.stopped++;
                }
            }
            release(offset -> offset.member.equals(member));
        }

        private void acknowledge() {
            int start = (int) records.startOffset();
            int first = Math.min(OFFSETS - 1, start + random.nextInt(1 + random.nextInt(rules.maxInFlight())));
            int last = Math.min(OFFSETS - 1, first + random.nextInt(4));
            String member = random.nextInt(10) == 0 ? "m0" : at(first).member;
            List<Acknowledgement.Type> types = List.of(Acknowledgement.Type.values());
            Acknowledgement.Type firstType = types.get(random.nextInt(types.size()));
            List<Acknowledgement> both = new ArrayList<>(List.of(new Acknowledgement(first, first, firstType)));
            if (last > first) {
                both.add(new Acknowledgement(first + 1, last, Acknowledgement.Type.ACCEPT));
            }
            boolean valid = model.subList(first, last + 1).stream()
                    .allMatch(offset -> offset.state == RecordState.ACQUIRED && offset.member.equals(member));

            assertThat(records.acknowledge(member, both, rules, now).error() == ErrorCode.NONE)
                    .isEqualTo(valid);
            for (int i = first; valid && i <= last; i++) {
                Offset offset = at(i);
                switch (i == first ? firstType : Acknowledgement.Type.ACCEPT) {
                    case GAP -> offset.state = RecordState.ARCHIVED;
                    case ACCEPT -> offset.state = RecordState.ACKNOWLEDGED;
                    case RELEASE -> unlock(offset, false);
                    case REJECT -> unlock(offset, true);
                    case RENEW -> offset.deadline = now + rules.lockNanos();
                }
            }
        }

        private void release(Predicate<Offset> which) {
            model.stream()
                    .filter(offset -> offset.state == RecordState.ACQUIRED && which.test(offset))
                    .forEach(offset -> unlock(offset, false));
        }

        private void unlock(Offset offset, boolean reject) {
            RecordState failed = rules.deadLetters() ? RecordState.ARCHIVING : RecordState.ARCHIVED;
            offset.state =
                    reject || offset.count - offset.stopped >= rules.deliveryLimit() ? failed : RecordState.AVAILABLE;
            offset.held = true;
        }

        private void archive() {
            List<DeadLetter> letters = records.deadLetters(3);
            assertThat(letters.stream().map(DeadLetter::offset).toList())
                    .isEqualTo(LongStream.range(0, OFFSETS)
                            .filter(i -> at(i).state == RecordState.ARCHIVING && !at(i).held)
                            .limit(3)
                            .boxed()
                            .toList());
            records.archive(letters);
            letters.forEach(letter -> at(letter.offset()).state = RecordState.ARCHIVED);
        }

        /** Writes the state, and sometimes continues as a new leader. */
        private void write() {
            InFlightRecords.Snapshot snapshot = records.snapshot(0);
            records.onWritten(snapshot.number());
            assertThat(records.isDirty()).isFalse();
            model.forEach(offset -> offset.held = false);
            ShareState state = snapshot.state();
            assertThat(model.subList(0, (int) state.startOffset()))
                    .allMatch(offset -> !offset.deliverable || offset.state.isComplete());
            if (random.nextInt(4) == 0) {
                records = new InFlightRecords(state, OFFSETS, rules);
                for (Offset offset : model) {
                    if (offset.state == RecordState.ACQUIRED) {
                        offset.state = RecordState.AVAILABLE;
                        offset.count--;
                    }
                    offset.count -= offset.stopped;
                    offset.stopped = 0;
                }
            }
        }
    }
}
