package io.rowlock.broker.access.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.api.TestCluster;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.testkit.wait.Wait;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QuotaManagerTest {

    private static final String NONE = QuotaEntity.ABSENT;
    private static final String ANY = QuotaEntity.DEFAULT;

    private final TestCluster cluster = new TestCluster();
    private final QuotaManager quotas = new QuotaManager(cluster::image, cluster.time);

    private void set(QuotaEntity entity, QuotaKey key, double value) {
        var change = new ClientQuotas.Alteration(entity, Map.of(key, value), Set.of());
        assertThat(Wait.result(cluster.store.updateEntries(
                                entries -> ClientQuotas.alter(entries, List.of(change), false)))
                        .result())
                .isTrue();
    }

    private RequestMeter meter(String user, String clientId) {
        return Objects.requireNonNull(quotas.meter(Principal.user(user), clientId));
    }

    private Duration produce(String user, String clientId, int bytes) {
        RequestMeter meter = meter(user, clientId);
        meter.onRequest(new ProduceRequest(), bytes);
        return meter.throttleTime();
    }

    @Test
    void theMostSpecificQuotaApplies() {
        assertThat(quotas.meter(Principal.ANONYMOUS, null)).isNull();
        List<List<String>> leastSpecificFirst = List.of(
                List.of(NONE, ANY),
                List.of(NONE, "=app"),
                List.of(ANY, NONE),
                List.of(ANY, ANY),
                List.of(ANY, "=app"),
                List.of("=alice", NONE),
                List.of("=alice", ANY),
                List.of("=alice", "=app"));
        double value = 0;
        for (List<String> entity : leastSpecificFirst) {
            set(new QuotaEntity(entity.get(0), entity.get(1), NONE), QuotaKey.PRODUCER_BYTE_RATE, ++value);
            QuotaEntity group = new QuotaEntity(
                    entity.get(0).isEmpty() ? NONE : "=alice", entity.get(1).isEmpty() ? NONE : "=app", NONE);
            assertThat(ClientQuotas.of(cluster.image()).forClient(QuotaKey.PRODUCER_BYTE_RATE, "alice", "app"))
                    .isEqualTo(new ClientQuotas.Limit(
                            group,
                            QuotaKey.PRODUCER_BYTE_RATE,
                            value,
                            entity.get(1).equals(ANY)));
        }
    }

    @Test
    void aUsersClientsShareItsRateAndOtherUsersDoNot() {
        set(new QuotaEntity(ANY, NONE, NONE), QuotaKey.PRODUCER_BYTE_RATE, 1_000);
        long start = cluster.time.monotonicNanos();
        for (int i = 0; i < 202; i++) {
            cluster.time.advance(produce("alice", "client" + i % 3, 500));
        }
        assertThat(Duration.ofNanos(cluster.time.monotonicNanos() - start).toMillis())
                .isBetween(99_999L, 100_001L);
        assertThat(produce("bob", "client0", 1_000)).isZero();

        cluster.time.advance(Duration.ofMinutes(1));
        assertThat(produce("alice", "client0", 3_000)).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void timeOnTheEventLoopIsChargedOnce() {
        set(new QuotaEntity(NONE, "=app", NONE), QuotaKey.REQUEST_PERCENTAGE, 10);
        RequestMeter meter = meter("alice", "app");
        cluster.time.advance(Duration.ofMillis(300));
        meter.onWorkDone();
        meter.onResponse(new ProduceResponse());
        assertThat(meter.throttleTime()).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void mutationsAreRejectedOnlyOnceTheBurstIsUsedUp() {
        set(new QuotaEntity(ANY, NONE, NONE), QuotaKey.CONTROLLER_MUTATION_RATE, 1);
        RequestMeter meter = meter("alice", "app");
        assertThat(meter.admitMutations(14, true)).isTrue();
        assertThat(meter.throttleTime()).isZero();
        assertThat(meter.admitMutations(1, true)).isFalse();
        assertThat(meter.throttleTime()).isEqualTo(Duration.ofSeconds(3));
        assertThat(meter.admitMutations(1, false)).isTrue();
        assertThat(meter.throttleTime()).isEqualTo(Duration.ofSeconds(4));
    }

    @Test
    void connectionsAreDelayedAndThenRejected() {
        InetAddress address = InetAddress.getLoopbackAddress();
        assertThat(quotas.admitConnection(address)).isZero();
        set(new QuotaEntity(NONE, NONE, ANY), QuotaKey.CONNECTION_CREATION_RATE, 1);
        assertThat(IntStream.range(0, 5).mapToLong(i -> quotas.admitConnection(address) / 1_000_000_000))
                .containsExactly(0L, 1L, 2L, -2L, -2L);
    }

    @Test
    void clientIdsCannotExhaustTheMemory() {
        set(new QuotaEntity(NONE, ANY, NONE), QuotaKey.PRODUCER_BYTE_RATE, 1_000);
        for (int i = 0; i < QuotaManager.MAX_BUCKETS + 50; i++) {
            produce("alice", "client" + i, 100);
        }
        assertThat(quotas.bucketCount()).isEqualTo(QuotaManager.MAX_BUCKETS + 1);
        assertThat(produce("alice", "one more", 100)).isPositive();
        set(new QuotaEntity("=bob", NONE, NONE), QuotaKey.PRODUCER_BYTE_RATE, 1_000);
        assertThat(produce("bob", "app", 100)).isZero();
        cluster.time.advance(Duration.ofMinutes(1));
        assertThat(produce("alice", "one more", 100)).isZero();
        assertThat(quotas.bucketCount()).isEqualTo(1);
    }
}
