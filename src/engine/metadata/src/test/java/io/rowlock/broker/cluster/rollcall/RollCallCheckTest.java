package io.rowlock.broker.cluster.rollcall;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.alert.AlertSink;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RollCallCheckTest {

    private static final Instant NOW = Instant.ofEpochSecond(100);
    private static final Map<Integer, UUID> MEMBERS = Map.of(1, new UUID(1, 1), 2, new UUID(2, 2));

    private static Respondent node(int id, FailoverMode mode) {
        return new Respondent(id, new UUID(id, id), true, true, mode, Duration.ofSeconds(6));
    }

    private static RollCall before(boolean synchronous) {
        return RollCall.ended(new Incarnation("same", "1", Instant.EPOCH, synchronous));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            restart,                       AUTO,     false, same,  1,  false, false
            synchronous standby,           AUTO,     true,  same,  2,  true,  false
            asynchronous standby,          AUTO,     false, same,  2,  true,  true
            point-in-time recovery,        AUTO,     true,  same,  2,  false, true
            hidden WAL timeline,           AUTO,     true,  same,  '', false, true
            replicated storage,            LOSSLESS, false, same,  2,  false, false
            promoted read replica,         LOSSLESS, false, same,  2,  true,  true
            standby on replicated storage, LOSSLESS, true,  same,  2,  true,  false
            storage without WAL timeline,  LOSSLESS, false, same,  '', false, false
            dump on replicated storage,    LOSSLESS, true,  other, 1,  false, true
            restart that may lose commits, LOSSY,    true,  same,  1,  false, true
            """)
    void waitsForEveryNodeIfCommitsMayBeLost(
            String what,
            FailoverMode mode,
            boolean synchronous,
            String origin,
            String timeline,
            boolean wasStandby,
            boolean full) {
        Incarnation server = new Incarnation(origin, timeline, NOW, false);
        RollCall opened =
                new RollCallCheck(before(synchronous), server, wasStandby, NOW).answer(node(1, mode), MEMBERS, false);
        assertThat(opened.waitsFor()).containsExactly(2);

        RollCall later =
                new RollCallCheck(opened, server, wasStandby, NOW.plusSeconds(6)).answer(node(1, mode), MEMBERS, false);
        assertThat(later.waitsFor().contains(2)).isEqualTo(full);
    }

    @Test
    void anAnswerCountsForOneIncarnation() {
        RollCall first = new RollCallCheck(before(false), new Incarnation("same", "2", NOW, true), true, NOW)
                .answer(node(1, FailoverMode.AUTO), MEMBERS, false);
        RollCall second = new RollCallCheck(first, new Incarnation("same", "3", NOW, true), true, NOW)
                .answer(node(2, FailoverMode.AUTO), MEMBERS, false);
        assertThat(second.waitsFor()).containsExactly(1);
        assertThat(second.isOpenAndFull()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCrashRaisesADoubtOnlyWithoutASynchronousStandby(boolean synchronous) {
        Respondent crashed = new Respondent(1, new UUID(1, 1), true, false, FailoverMode.AUTO, Duration.ofSeconds(6));
        RollCall call = new RollCallCheck(before(synchronous), new Incarnation("same", "2", NOW, false), false, NOW)
                .answer(crashed, Map.of(1, new UUID(1, 1)), false);
        assertThat(call.endsInDoubt()).isEqualTo(!synchronous);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHiddenWalTimelineIsARiskUntilTheSettingIsChanged(boolean synchronous) {
        Incarnation server = new Incarnation("same", "", NOW, synchronous);
        RollCallCheck check = new RollCallCheck(RollCall.ended(server), server, false, NOW);
        List<String> risks = new ArrayList<>();
        AlertSink sink = (kind, topic, message, details) -> risks.add(message);

        check.report(sink, FailoverMode.LOSSLESS);
        assertThat(risks).isEmpty();
        check.report(sink, FailoverMode.AUTO);
        assertThat(risks)
                .singleElement()
                .asString()
                .contains("each of its restarts", "rowlock.database.failover=lossless");
    }
}
