package io.rowlock.broker.link.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.link.copy.CopyState.Announcing;
import io.rowlock.broker.link.copy.CopyState.CheckingBatch;
import io.rowlock.broker.link.copy.CopyState.CheckingEpoch;
import io.rowlock.broker.link.copy.CopyState.CheckingStart;
import io.rowlock.broker.link.copy.CopyState.Closed;
import io.rowlock.broker.link.copy.CopyState.Fetching;
import io.rowlock.broker.link.copy.CopyState.FindingStart;
import io.rowlock.broker.link.copy.CopyState.Interruption;
import io.rowlock.broker.link.copy.CopyState.Preparing;
import io.rowlock.broker.link.copy.CopyState.Request;
import io.rowlock.broker.link.copy.CopyState.Stopped;
import io.rowlock.broker.link.copy.CopyState.Verified;
import io.rowlock.broker.link.copy.CopyState.Waiting;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CopyStateTest {

    private static final List<CopyState> ALL = List.of(
            new Preparing(),
            new CheckingEpoch(3),
            new CheckingBatch(7),
            new CheckingStart(),
            new Fetching(8),
            new FindingStart(),
            new Announcing(),
            new Waiting(),
            new Stopped(),
            new Closed());

    private static Stream<CopyState> successors(CopyState state) {
        return ALL.stream().filter(state::mayBecome);
    }

    @Test
    void onlyACheckOrAnEmptyLogVerifiesACopy() {
        assertThat(ALL)
                .filteredOn(state ->
                        !(state instanceof Verified) && successors(state).anyMatch(Verified.class::isInstance))
                .containsExactly(new Preparing(), new CheckingEpoch(3), new CheckingBatch(7));
    }

    @Test
    void aCopyBecomesUnverifiedOnlyWithTheResultsOfItsCallsDropped() {
        assertThat(ALL.stream().filter(Verified.class::isInstance).flatMap(CopyStateTest::successors))
                .filteredOn(next -> !(next instanceof Verified))
                .isNotEmpty()
                .allMatch(Interruption.class::isInstance);
    }

    @Test
    void aWaitingOrStoppedCopySendsNoRequestBeforeItHasPreparedAgain() {
        assertThat(Stream.of(new Waiting(), new Stopped()).flatMap(CopyStateTest::successors))
                .contains(new Preparing())
                .noneMatch(Request.class::isInstance);
    }

    @Test
    void aClosedCopyStaysClosed() {
        assertThat(successors(new Closed())).isEmpty();
    }
}
