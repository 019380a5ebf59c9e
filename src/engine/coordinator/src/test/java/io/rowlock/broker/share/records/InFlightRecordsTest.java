package io.rowlock.broker.share.records;

import static io.rowlock.broker.share.records.Acknowledgement.Type.ACCEPT;
import static io.rowlock.broker.share.records.Acknowledgement.Type.REJECT;
import static io.rowlock.broker.share.records.Acknowledgement.Type.RELEASE;
import static io.rowlock.broker.share.records.Acknowledgement.Type.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.group.GroupSettings;
import io.rowlock.broker.config.group.RetryBackoff;
import io.rowlock.broker.coordinator.store.share.ShareState;
import io.rowlock.broker.coordinator.store.share.ShareState.Range;
import io.rowlock.broker.coordinator.store.share.ShareState.RecordState;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class InFlightRecordsTest {
    private static final long LOCK = 1_000;

    private DeliveryRules rules = new DeliveryRules(LOCK, 5, 100, true, false, RetryBackoff.of(0));
    private InFlightRecords records = new InFlightRecords(0);
    private List<LogBatch> log = batchesOf(10);

    private static List<LogBatch> batchesOf(int size) {
        return LongStream.range(0, 30)
                .mapToObj(i -> batch(i * size, (i + 1) * size - 1, true))
                .toList();
    }

    private static LogBatch batch(long first, long last, boolean deliverable) {
        return new LogBatch(first, last, deliverable, 0, 0);
    }

    private String acquire(int maxRecords) {
        return describe(acquire(new AcquireRequest("a", maxRecords, false, 0)));
    }

    private List<AcquiredRange> acquire(AcquireRequest request) {
        long from = records.nextOffset(rules);
        return from == InFlightRecords.NO_OFFSET
                ? List.of()
                : records.acquire(
                        request,
                        from,
                        log.stream().filter(batch -> batch.lastOffset() >= from).toList(),
                        rules,
                        0);
    }

    private static String describe(List<AcquiredRange> ranges) {
        return ranges.stream()
                .map(range -> range.firstOffset() + "-" + range.lastOffset() + "x" + range.deliveryCount())
                .collect(Collectors.joining(" "));
    }

    private ErrorCode acknowledge(long first, long last, Acknowledgement.Type type) {
        return records.acknowledge("a", List.of(new Acknowledgement(first, last, type)), rules, LOCK / 2)
                .error();
    }

    private ShareState write() {
        InFlightRecords.Snapshot snapshot = records.snapshot(7);
        records.onWritten(snapshot.number());
        return snapshot.state();
    }

    @Test
    void theAcquireModeAndBatchSizeShapeTheRanges() {
        assertThat(acquire(15)).isEqualTo("0-19x1");
        assertThat(describe(acquire(new AcquireRequest("a", 15, true, 5)))).isEqualTo("20-34x1");
        assertThat(describe(acquire(new AcquireRequest("a", 40, false, 20)))).isEqualTo("35-59x1 60-79x1");
    }

    @Test
    void completeRecordsTakeNoRoomOfTheInFlightLimit() {
        assertThat(acquire(500)).isEqualTo("0-99x1");
        assertThat(acquire(500)).isEmpty();
        acknowledge(5, 99, ACCEPT);
        assertThat(describe(acquire(new AcquireRequest("a", 500, true, 0)))).isEqualTo("100-194x1");
        assertThat(acquire(500)).isEmpty();
    }

    @Test
    void waitingRecordsTakeNoRoomUpToALimitAndThenShareTheLocks() {
        rules = new DeliveryRules(LOCK, 5, 100, true, false, RetryBackoff.of(1_000));
        log = batchesOf(1_000);
        AcquireRequest request = new AcquireRequest("a", 500, true, 0);
        long released = 0;
        for (List<AcquiredRange> next = acquire(request); !next.isEmpty(); next = acquire(request)) {
            acknowledge(next.get(0).firstOffset(), next.get(0).lastOffset(), RELEASE);
            released += next.get(0).size();
            write();
        }
        assertThat(released).isEqualTo(OffsetRanges.WAITING_MAX + 100);

        records.expireBackoffs(Long.MAX_VALUE / 2);
        assertThat(describe(acquire(request))).isEqualTo("0-99x2");
        assertThat(acquire(request)).isEmpty();
    }

    @Test
    void theNumberOfRangesIsLimited() {
        rules = new DeliveryRules(LOCK, 5, 10_000, true, true, RetryBackoff.of(0));
        log = batchesOf(10_000);
        assertThat(acquire(1)).isEqualTo("0-9999x1");
        List<Acknowledgement> alternating = LongStream.range(0, OffsetRanges.RANGES_MAX)
                .mapToObj(offset -> new Acknowledgement(offset, offset, offset % 2 == 0 ? REJECT : ACCEPT))
                .toList();
        records.acknowledge("a", alternating, rules, 0);
        write();

        assertThat(acquire(1)).isEmpty();
        records.archive(records.deadLetters(1));
        assertThat(acquire(1)).isEqualTo("10000-19999x1");
    }

    @Test
    void atTheDefaultsARecordIsRetriedForAboutAnHourAndThenBecomesADeadLetter() {
        GroupSettings.Share defaults =
                BrokerSettings.DEFAULTS.groupDefaults().settings().share();
        rules = new DeliveryRules(
                LOCK,
                defaults.deliveryCountLimit(),
                100,
                true,
                defaults.deadLetters().hasTopic(),
                defaults.retryBackoff());
        log = List.of(batch(0, 0, true));
        List<Long> waits = new ArrayList<>();
        while (!acquire(1).isEmpty()) {
            // A crashing worker must not use up the attempts any sooner.
            records.releaseAll("a", rules, 0);
            write();
            long wait = records.nanosUntilExpiry(0);
            waits.add(wait == Long.MAX_VALUE ? 0 : Duration.ofNanos(wait).toSeconds());
            records.expireBackoffs(wait);
        }

        assertThat(waits).startsWith(0L, 2L, 4L, 8L).endsWith(300L, 0L);
        assertThat(Duration.ofSeconds(waits.stream().mapToLong(Long::longValue).sum()))
                .isBetween(Duration.ofMinutes(55), Duration.ofMinutes(65));
        assertThat(records.deadLetters(10)).containsExactly(new DeadLetter(0, 20, false));
    }

    @Test
    void aStopIsNoAttemptUnlessARecordKeepsMeetingOne() {
        for (int delivery = 1; delivery <= InFlightRecords.STOPS_MAX + 1; delivery++) {
            assertThat(acquire(10)).isEqualTo("0-9x" + delivery);
            records.returnAll("a", rules, 0);
        }

        assertThat(write().ranges()).containsExactly(new Range(0, 9, RecordState.AVAILABLE, 1));
    }

    @Test
    void redeliveriesShrinkNearTheLimit() {
        log = List.of(batch(0, 39, true));
        List<String> deliveries = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            deliveries.add(acquire(500));
            records.releaseAll("a", rules, 0);
            write();
        }

        assertThat(deliveries).containsExactly("0-39x1", "0-39x2", "0-39x3", "0-19x4", "0-0x5", "1-1x5", "2-2x5");
        assertThat(records.startOffset()).isEqualTo(3);
    }

    @Test
    void aRenewalExtendsOnlyItsOwnLocks() {
        acquire(10);
        assertThat(acknowledge(2, 3, RENEW)).isEqualTo(ErrorCode.NONE);

        assertThat(records.expireLocks(rules, LOCK)).isEqualTo(8);
        assertThat(records.nanosUntilExpiry(LOCK)).isEqualTo(LOCK / 2);
        assertThat(acknowledge(3, 4, ACCEPT)).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        rules = new DeliveryRules(LOCK, 5, 100, false, false, RetryBackoff.of(0));
        assertThat(acknowledge(2, 3, RENEW)).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(acknowledge(2, 3, ACCEPT)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void gapsAndUndeliverableBatchesAreArchived() {
        log = List.of(
                batch(1_000_000, 1_000_001, true),
                batch(1_000_002, 1_000_002, false),
                batch(1_000_010, 1_000_010, true));

        assertThat(acquire(500)).isEqualTo("1000000-1000001x1 1000010-1000010x1");
        assertThat(write())
                .isEqualTo(new ShareState(
                        1_000_000, 7, List.of(new Range(1_000_002, 1_000_009, RecordState.ARCHIVED, 0))));
    }

    @Test
    void aMovedLogStartLeavesAcquiredRecordsToTheirMember() {
        acquire(10);
        acknowledge(0, 4, RELEASE);
        records.skipTo(50);

        assertThat(records.startOffset()).isEqualTo(5);
        assertThat(acknowledge(5, 9, ACCEPT)).isEqualTo(ErrorCode.NONE);
        assertThat(write()).isEqualTo(new ShareState(50, 7, List.of()));
    }

    @Test
    void aDeadLetterFollowsTheDurableRejectionAndSurvivesAReload() {
        rules = new DeliveryRules(LOCK, 5, 100, true, true, RetryBackoff.of(0));
        acquire(10);
        acknowledge(0, 0, REJECT);
        assertThat(records.deadLetters(10)).isEmpty();

        records = new InFlightRecords(write(), 300, rules);
        List<DeadLetter> letters = records.deadLetters(10);
        assertThat(letters).containsExactly(new DeadLetter(0, 1, true));
        assertThat(records.startOffset()).isZero();
        records.archive(letters);
        assertThat(records.startOffset()).isEqualTo(1);
    }

    @Test
    void stateBeyondATruncationIsDropped() {
        ShareState stored = new ShareState(20, 3, List.of(new Range(22, 40, RecordState.ACKNOWLEDGED, 0)));
        assertThat(new InFlightRecords(stored, 41, rules).isDirty()).isFalse();

        records = new InFlightRecords(stored, 25, rules);
        assertThat(records.isDirty()).isTrue();
        assertThat(acquire(5)).isEqualTo("20-21x1 25-29x1");
        assertThat(new InFlightRecords(stored, 15, rules).startOffset()).isEqualTo(15);
    }

    @Test
    void aReleasedRecordWaitsTwiceAsLongEachTimeWhileOthersContinue() {
        rules = new DeliveryRules(LOCK, 5, 100, true, false, RetryBackoff.of(20_000));
        log = batchesOf(1);
        int delivery = 0;
        for (int seconds : List.of(20, 40, 60, 60)) {
            assertThat(acquire(1)).isEqualTo("0-0x" + ++delivery);
            acknowledge(0, 0, Acknowledgement.Type.RELEASE);
            write();
            long due = LOCK / 2 + seconds * 1_000_000_000L;
            assertThat(records.nanosUntilExpiry(0)).isEqualTo(due);
            records.expireBackoffs(due - 1);
            assertThat(acquire(1)).isEqualTo(delivery + "-" + delivery + "x1");
            acknowledge(delivery, delivery, Acknowledgement.Type.ACCEPT);
            records.expireBackoffs(due);
        }
    }

    @Test
    void aNewLeaderWaitsByTheStoredDeliveryCount() {
        rules = new DeliveryRules(LOCK, 5, 100, true, false, RetryBackoff.of(1));
        acquire(10);
        acknowledge(0, 4, Acknowledgement.Type.RELEASE);
        records = new InFlightRecords(write(), 300, rules);
        records.restartBackoffs(rules, 0);

        assertThat(acquire(5)).isEqualTo("5-9x1");
        records.expireBackoffs(1_000_000);
        assertThat(acquire(5)).isEqualTo("0-4x2");
    }
}
