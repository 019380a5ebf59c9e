package io.rowlock.broker.partition.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.StageResult;
import io.rowlock.log.producer.ProducerMemory;
import io.rowlock.log.producer.ProducerSnapshot;
import io.rowlock.log.producer.ProducerState;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProducerExpiryTaskTest {

    private static final int BYTES_MAX = 100_000;

    private final SimClock clock = new SimClock();
    private final SimScheduler scheduler = new SimScheduler(clock);
    private final ProducerStateConfig config =
            new ProducerStateConfig(Duration.ofDays(1).toMillis(), 100_000);
    private final ProducerState state = new ProducerState(config);
    private final ProducerExpiryTask task = new ProducerExpiryTask(
            (idle, copyIdle) -> CompletableFuture.completedFuture(
                    state.expire(clock.wallMillis(), (this.copies ? copyIdle : idle).toMillis())),
            config,
            BYTES_MAX,
            scheduler);
    private boolean copies;
    private final QuietLog quiet = new QuietLog("io.rowlock");
    /** The time of each producer's only batch, by its id. */
    private final List<Long> written = new ArrayList<>();

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    private static RecordBatch batch(long id, int sequence) {
        RecordBatchBuilder builder = new RecordBatchBuilder(CompressionType.NONE).producer(id, (short) 0, sequence);
        builder.add(0, null, new byte[0]);
        return new RecordBatch(builder.build().setLong(0, id), 0);
    }

    /** Returns the number of rejected producers. */
    private int run(int perSecond, int seconds, boolean asLeader) {
        task.start();
        int rejected = 0;
        for (int i = 1; i <= perSecond * seconds; i++) {
            RecordBatch batch = batch(written.size(), 0);
            if (asLeader && state.check(batch, AppendOrigin.CLIENT) != null) {
                rejected++;
            } else {
                state.append(batch, clock.wallMillis());
                written.add(clock.wallMillis());
            }
            if (i % perSecond == 0) {
                scheduler.advance(Duration.ofSeconds(1));
            }
        }
        assertThat(state.expire(clock.wallMillis(), Long.MAX_VALUE)).isLessThan(2 * BYTES_MAX);
        return rejected;
    }

    private void requireRecentRetriesAreDuplicates() {
        for (int id = 0; id < written.size(); id++) {
            if (clock.wallMillis() - written.get(id) <= Duration.ofMinutes(5).toMillis()) {
                assertThat(state.check(batch(id, 0), AppendOrigin.CLIENT))
                        .isEqualTo(new StageResult.Duplicate(id, id, written.get(id)));
                assertThat(state.check(batch(id, 1), AppendOrigin.CLIENT)).isNull();
            }
        }
    }

    private List<AlertKind> alerts() {
        List<AlertKind> kinds = new ArrayList<>();
        task.report((kind, topic, message, details) -> kinds.add(kind));
        return kinds;
    }

    @Test
    void idleProducersMakeRoomBeforeRelays() {
        state.append(batch(ProducerMemory.FIRST_RELAY_ID, 0), clock.wallMillis());
        assertThat(run(4, 3_000, true)).isZero();
        assertThat(state.active(0)).isNull();
        assertThat(state.active(ProducerMemory.FIRST_RELAY_ID)).isNotNull();
        assertThat(alerts()).containsExactly(AlertKind.RISKY_SETTING);
        requireRecentRetriesAreDuplicates();
    }

    @Test
    void newProducersWaitWhileAllMayRetry() {
        assertThat(run(100, 100, true)).isPositive();
        assertThat(alerts()).contains(AlertKind.TOO_MANY_PRODUCERS);
        assertThat(state.check(batch(ProducerMemory.FIRST_RELAY_ID, 0), AppendOrigin.CLIENT))
                .isNull();
        assertThat(ProducerSnapshot.decode(state.encode())).hasSameSizeAs(written);
        requireRecentRetriesAreDuplicates();

        scheduler.advance(Duration.ofMinutes(6));
        assertThat(state.check(batch(written.size(), 0), AppendOrigin.CLIENT)).isNull();
        assertThat(alerts()).doesNotContain(AlertKind.TOO_MANY_PRODUCERS);
    }

    @Test
    void aFollowerThatCannotRejectSaysWhatItForgets() {
        run(100, 200, false);
        assertThat(alerts()).contains(AlertKind.TOO_MANY_PRODUCERS);
    }

    @Test
    void aReplicaThatCatchesUpSaysHowSoonItForgets() {
        copies = true;
        run(100, 200, false);

        List<String> messages = new ArrayList<>();
        task.report((kind, topic, message, details) -> messages.add(message));
        assertThat(messages).anyMatch(message -> message.matches(".* forget them \\d\\d? s after the copy.*"));
    }
}
