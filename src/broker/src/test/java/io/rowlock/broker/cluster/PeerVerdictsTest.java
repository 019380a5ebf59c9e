package io.rowlock.broker.cluster;

import static io.rowlock.broker.cluster.BriefLease.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 1 and one other. */
class PeerVerdictsTest {

    private static final Duration TTL = BriefLease.TTL;

    /** The store, which does not take registrations as long as it is {@link #cut}. */
    private static final class Line extends ForwardingStore {
        boolean cut;

        Line(MetadataStore store) {
            super(store);
        }

        @Override
        public CompletionStage<RegistrationResult> register(NodeRegistration node) {
            return cut
                    ? CompletableFuture.failedFuture(new MetadataUnavailableException("cut", new Exception("cut")))
                    : super.register(node);
        }
    }

    private final ManualTime time = new ManualTime();
    private final InMemoryMetadataStore cluster = new InMemoryMetadataStore(time, new FixedRandom());
    private final Line line = new Line(cluster);
    private final Membership member =
            new Membership(line, time, time, node(1, new UUID(1, 1)), new DepartureTest.Silent());
    private final PeerVerdicts verdicts =
            new PeerVerdicts(member, () -> MetadataImage.EMPTY.apply(Wait.result(cluster.changesSince(0))), time);

    @BeforeEach
    void join() {
        Wait.result(member.join());
    }

    private void deposeWithoutAWayBack() {
        Wait.result(cluster.releaseLease(1, member.brokerEpoch()));
        line.cut = true;
        time.advance(TTL.dividedBy(4));
    }

    /** It has given up what it had, and others serve that. */
    @Test
    void whoHeardThatItWasDeposedIsCutOffUntilItIsAMemberAgain() {
        Wait.result(cluster.register(node(2, new UUID(2, 2))));
        deposeWithoutAWayBack();
        assertThat(verdicts.isCutOff()).isTrue();
        time.advance(TTL.multipliedBy(10));
        assertThat(verdicts.isCutOff()).isTrue();
        line.cut = false;
        time.advance(TTL.dividedBy(4));
        assertThat(verdicts.isCutOff()).isFalse();
    }

    @Test
    void nobodyTakesThePlaceOfWhoIsAlone() {
        deposeWithoutAWayBack();
        time.advance(TTL.multipliedBy(10));
        assertThat(verdicts.isCutOff()).isFalse();
    }
}
