package io.rowlock.broker.cluster.election;

import static io.rowlock.broker.cluster.ShortLease.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.FixedRandom;
import io.rowlock.broker.cluster.ManualTime;
import io.rowlock.broker.cluster.ShortLease;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.membership.ControlledShutdownTest;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.store.ForwardingStore;
import io.rowlock.broker.cluster.store.LeaseRenewal;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RegistrationResult;
import io.rowlock.broker.cluster.store.RollCallException;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks node 1 in a cluster of 2 nodes. */
class SelfFencingCheckTest {

    private static final Duration TTL = ShortLease.TTL;

    /** The store, which does not take registrations as long as it is {@link #cut}. */
    private static final class Line extends ForwardingStore {
        boolean cut;

        @Nullable
        RuntimeException renewalFailure;

        Line(MetadataStore store) {
            super(store);
        }

        @Override
        public CompletionStage<RegistrationResult> register(NodeRegistration node) {
            return cut
                    ? CompletableFuture.failedFuture(new MetadataUnavailableException("cut", new Exception("cut")))
                    : super.register(node);
        }

        @Override
        public CompletionStage<LeaseRenewal> renewLease(int nodeId, long brokerEpoch, Duration ttl) {
            return renewalFailure == null
                    ? super.renewLease(nodeId, brokerEpoch, ttl)
                    : CompletableFuture.failedFuture(renewalFailure);
        }
    }

    private final ManualTime time = new ManualTime();
    private final InMemoryMetadataStore cluster = new InMemoryMetadataStore(time, new FixedRandom());
    private final Line line = new Line(cluster);
    private final Membership member =
            new Membership(line, time, time, node(1, new UUID(1, 1)), new ControlledShutdownTest.Silent());
    private final SelfFencingCheck verdicts =
            new SelfFencingCheck(member, () -> MetadataImage.EMPTY.apply(Wait.result(cluster.changesSince(0))), time);

    @BeforeEach
    void join() {
        Wait.result(member.join());
    }

    private void fenceWithoutRejoin() {
        Wait.result(cluster.releaseLease(1, member.brokerEpoch()));
        line.cut = true;
        time.advance(TTL.dividedBy(4));
    }

    /** It has given up what it had, and others serve that. */
    @Test
    void aFencedNodeCountsAsFencedUntilItRegistersAgain() {
        Wait.result(cluster.register(node(2, new UUID(2, 2))));
        fenceWithoutRejoin();
        assertThat(verdicts.mayBeFenced()).isTrue();
        time.advance(TTL.multipliedBy(10));
        assertThat(verdicts.mayBeFenced()).isTrue();
        line.cut = false;
        time.advance(TTL.dividedBy(4));
        assertThat(verdicts.mayBeFenced()).isFalse();
    }

    @Test
    void aSingleNodeNeverCountsAsFenced() {
        fenceWithoutRejoin();
        time.advance(TTL.multipliedBy(10));
        assertThat(verdicts.mayBeFenced()).isFalse();
    }

    @Test
    void aRollCallIsNoIsolationEvenIfNoPeerResponds() {
        Wait.result(cluster.register(node(2, new UUID(2, 2))));
        line.renewalFailure = new RollCallException(cluster.rollCall());
        time.advance(TTL.plusSeconds(5));
        assertThat(verdicts.mayBeFenced()).isFalse();
        assertThat(member.describeExpiry()).contains("so elections and topic changes wait");

        verdicts.onMembershipResponse(2, false);
        assertThat(verdicts.mayBeFenced()).isTrue();

        line.renewalFailure = new MetadataUnavailableException("cut", null);
        time.advance(TTL.plusSeconds(5));
        assertThat(verdicts.mayBeFenced()).isTrue();
        assertThat(member.describeExpiry()).contains("so offset commits, elections");
    }
}
