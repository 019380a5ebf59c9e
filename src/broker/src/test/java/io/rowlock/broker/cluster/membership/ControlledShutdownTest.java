package io.rowlock.broker.cluster.membership;

import static io.rowlock.broker.cluster.ShortLease.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.FixedRandom;
import io.rowlock.broker.cluster.ManualTime;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.election.PreferredLeaderElections;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.RegistrationResult;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node that stops by plan, and one that gets back what it is to lead. */
public class ControlledShutdownTest {

    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(100);

    private final ManualTime time = new ManualTime();
    private final FixedRandom random = new FixedRandom();
    private final InMemoryMetadataStore cluster = new InMemoryMetadataStore(time, random);
    private final MetadataCache metadata = new MetadataCache(cluster, time, time, POLL);
    private final List<Membership> members = new ArrayList<>();
    /** Of node 1: whether what it was told of its partitions is done. */
    private CompletableFuture<Void> resigned = CompletableFuture.completedFuture(null);

    /** What becomes of these nodes' leases is of no interest here. */
    public static final class Silent implements Membership.Listener {
        @Override
        public void onLeaseExpired(@Nullable Throwable lastFailure) {}

        @Override
        public void onLeaseRestored(Duration outage) {}

        @Override
        public void onFenced(long brokerEpoch) {}

        @Override
        public void onRejoined(RegistrationResult.Registered registered, Duration absence) {}

        @Override
        public void onReplaced() {}
    }

    private Membership join(int id) {
        Membership member = new Membership(cluster, time, time, node(id, new UUID(id, id)), new Silent());
        Wait.result(member.join());
        members.add(member);
        return member;
    }

    private Membership first() {
        return members.get(0);
    }

    private ControlledShutdown departure() {
        return new ControlledShutdown(first(), cluster, metadata::image, this::served, time);
    }

    private CompletionStage<Void> served(long version) {
        return metadata.awaitVersion(version).thenCompose(seen -> resigned);
    }

    private List<PartitionInfo> partitions() {
        return Objects.requireNonNull(metadata.image().topic("orders")).partitions();
    }

    private PartitionInfo partition() {
        return partitions().get(0);
    }

    private void create(List<Integer> replicas) {
        create(1, replicas);
    }

    private void create(int partitions, List<Integer> replicas) {
        List<List<Integer>> all = Collections.nCopies(partitions, replicas);
        Wait.result(cluster.createTopics(List.of(new NewTopic(new UUID(7, 7), "orders", false, all, Map.of()))));
        time.advance(POLL);
    }

    @BeforeEach
    void follow() {
        metadata.start();
        join(1);
    }

    @Test
    void aNodeThatIsAloneStopsAtOnce() {
        create(List.of(1));
        assertThat(departure().begin(LIMIT)).isCompleted();
        assertThat(partition().leader()).isEqualTo(1);
    }

    @Test
    void leadsNothingMoreOnceItHasHandedOverAndTheOthersHadTimeToHearOfIt() {
        join(2);
        create(List.of(1, 2));
        resigned = new CompletableFuture<>();
        CompletionStage<Void> over = departure().begin(LIMIT);
        time.advance(POLL);
        assertThat(partition().leader()).isEqualTo(2);
        assertThat(partition().inSyncReplicas()).containsExactly(2);
        time.advance(ControlledShutdown.PROPAGATION_DELAY);
        assertThat(over).isNotCompleted();

        resigned.complete(null);
        time.advance(ControlledShutdown.PROPAGATION_DELAY.minusNanos(1));
        assertThat(over).isNotCompleted();
        time.advance(Duration.ofNanos(1));
        assertThat(over).isCompleted();
    }

    @Test
    void waitsForNobodyWhereItLedNothing() {
        join(2);
        create(List.of(2));
        CompletionStage<Void> over = departure().begin(LIMIT);
        time.advance(POLL);
        assertThat(over).isCompleted();
    }

    @Test
    void waitsNoLongerThanItMay() {
        join(2);
        create(List.of(1, 2));
        resigned = new CompletableFuture<>();
        CompletionStage<Void> over = departure().begin(LIMIT);
        time.advance(LIMIT.minusNanos(1));
        assertThat(over).isNotCompleted();
        time.advance(Duration.ofNanos(1));
        assertThat(over).isCompleted();
    }

    @Test
    void stopsAlsoWhereItsPartitionsFail() {
        join(2);
        create(List.of(1, 2));
        resigned = CompletableFuture.failedFuture(new IllegalStateException("closed"));
        CompletionStage<Void> over = departure().begin(LIMIT);
        time.advance(POLL);
        assertThat(over).isCompleted();
    }

    /** Node 2 leads what node 1 is to lead, and node 1 is back in sync or not. */
    private void away(boolean inSync) {
        away(1, inSync);
    }

    private void away(int partitions, boolean inSync) {
        join(2);
        create(partitions, List.of(1, 2));
        departure().begin(LIMIT);
        time.advance(POLL);
        first().close();
        Membership back = join(1);
        members.set(0, back);
        if (inSync) {
            List<IsrChange.Member> both = List.of(
                    new IsrChange.Member(2, IsrChange.Member.UNCHECKED), new IsrChange.Member(1, back.brokerEpoch()));
            Wait.result(cluster.alterIsr(
                    2,
                    members.get(1).brokerEpoch(),
                    partitions().stream()
                            .map(now -> new IsrChange(
                                    new PartitionId(new UUID(7, 7), now.index()),
                                    now.leaderEpoch(),
                                    now.partitionEpoch(),
                                    both))
                            .toList()));
        }
        time.advance(POLL);
        assertThat(partition().leader()).isEqualTo(2);
    }

    private void rebalance(Map<String, String> settings) {
        BrokerSettings values = BrokerSettings.of(settings);
        new PreferredLeaderElections(first(), cluster, metadata::image, () -> values, time, time, random).start();
    }

    @Test
    void isGivenBackWhatItIsToLeadOnceItIsInSync() {
        away(true);
        rebalance(Map.of("leader.imbalance.check.interval.seconds", "10"));
        time.advance(Duration.ofSeconds(10).minusNanos(1));
        assertThat(partition().leader()).isEqualTo(2);
        time.advance(Duration.ofSeconds(1).plus(POLL));
        assertThat(partition().leader()).isEqualTo(1);
    }

    @Test
    void isNotGivenBackWhatItHasNotCaughtUpWith() {
        away(false);
        assertThat(PreferredLeaderElections.toElect(metadata.image(), 1)).isEmpty();
    }

    @Test
    void isGivenBackNothingWhereTheOperatorSaysSo() {
        away(true);
        rebalance(Map.of("leader.imbalance.check.interval.seconds", "10", "auto.leader.rebalance.enable", "false"));
        time.advance(Duration.ofSeconds(60));
        assertThat(partition().leader()).isEqualTo(2);
    }

    @Test
    void isGivenBackAThousandAtATimeOneSoonAfterTheOther() {
        int all = 2 * PreferredLeaderElections.BATCH_SIZE_MAX + 1;
        away(all, true);
        rebalance(Map.of("leader.imbalance.check.interval.seconds", "10"));
        time.advance(Duration.ofSeconds(11).plus(POLL));
        assertThat(ledByFirst()).isEqualTo(PreferredLeaderElections.BATCH_SIZE_MAX);
        time.advance(PreferredLeaderElections.NEXT_BATCH_DELAY.multipliedBy(2).plus(POLL));
        assertThat(ledByFirst()).isEqualTo(all);
    }

    private long ledByFirst() {
        return partitions().stream().filter(each -> each.leader() == 1).count();
    }
}
