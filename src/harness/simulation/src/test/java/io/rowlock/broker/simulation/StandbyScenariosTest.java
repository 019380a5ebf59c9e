package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.erasure.DeletionState;
import io.rowlock.broker.partition.Partition;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.link.LinkOperation;
import io.rowlock.protocol.message.AlterLinkRequest;
import io.rowlock.protocol.message.AlterLinkResponse;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.InitProducerIdResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.tier.SafetyTier;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SafetyTier
class StandbyScenariosTest {
    private static final String PEOPLE = "people";
    private static final Map<String, String> SETTINGS =
            Map.of("log.erasure.interval.ms", "1000", "log.segment.delete.delay.ms", "100");

    @AutoClose
    final QuietLog quiet = new QuietLog("io.rowlock");

    private final SimSite primary = new SimSite(1, SETTINGS, null);
    private final SimSite standby = new SimSite(2, SETTINGS, primary);

    @BeforeEach
    void link() {
        primary.create(PEOPLE, Map.of("cleanup.policy", "compact,delete", "max.compaction.lag.ms", "1000"));
        primary.restart();
        primary.produce(PEOPLE, null, record("secret".getBytes(StandardCharsets.UTF_8)));
        standby.linkFrom(primary, PEOPLE);
        primary.advance(5);
    }

    private RecordBatchBuilder record(byte @Nullable [] value) {
        return new RecordBatchBuilder(CompressionType.NONE).add(primary.clock().wallMillis(), new byte[1], value);
    }

    private AlterLinkResponse run(LinkOperation operation) {
        return standby.link(operation, new AlterLinkRequest());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletionIsNotFinalInACopyThatLacksIt(boolean trims) {
        run(LinkOperation.PAUSE);
        primary.advance(1);
        if (trims) {
            assertThat(primary.trim(PEOPLE, 1)).isEqualTo(ErrorCode.NONE);
        } else {
            primary.produce(PEOPLE, null, record(null));
        }
        long deletedAt = primary.clock().wallMillis();
        String scope = trims ? DeletionState.TRIMS : standby.topic(PEOPLE).id().toString();
        Supplier<DeletionState> state = () -> Objects.requireNonNull(
                standby.image().entries().get(DeletionState.STORED).get(scope));
        primary.advance(15);
        assertThat(state.get().erasedBefore()).isLessThan(deletedAt);
        assertThat(state.get().waitsFor()).contains("the link");

        run(LinkOperation.RESUME);
        standby.await(state, () -> state.get().erasedBefore() > deletedAt);
        assertThat(StoredBytes.of(standby.node).toString()).doesNotContain("secret");
    }

    @Test
    void aFailbackAcceptsATombstoneThatEachClusterHasCompacted() {
        run(LinkOperation.PAUSE);
        primary.advance(1);
        primary.produce(PEOPLE, null, record(null));
        primary.advance(3);
        run(LinkOperation.RESUME);
        run(LinkOperation.PROMOTE);
        run(LinkOperation.DELETE);
        standby.write(PEOPLE, "later");
        primary.advance(5);

        primary.linkFrom(standby, PEOPLE);
        primary.advance(15);
        assertThat(primary.read(PEOPLE)).contains("later=later");
    }

    private void copyAnOpenTransaction() {
        var init = new InitProducerIdRequest().setTransactionalId("open").setTransactionTimeoutMs(60_000);
        var producer = primary.call(5, init, InitProducerIdResponse.class, response -> response.errorCode() == 0);
        primary.produce(
                PEOPLE,
                "open",
                record(new byte[1])
                        .producer(producer.producerId(), producer.producerEpoch(), 0)
                        .transactional());
        primary.advance(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailoverAbortsOnlyAfterItHasStoredTheLoss(boolean kills) {
        copyAnOpenTransaction();
        Partition replica = Objects.requireNonNull(Objects.requireNonNull(standby.node.run())
                .replica(standby.topic(PEOPLE).id(), 0));
        stopStoreWhenCopyingEnds(replica);
        var failover = new AlterLinkRequest().setName("link").setOperation(LinkOperation.FAILOVER.code());
        standby.call(0, failover, AlterLinkResponse.class, any -> standby.world.conditions.isUnreachableFrom(1));
        primary.advance(5);
        assertThat(replica.view().endOffset()).isEqualTo(2);

        standby.world.conditions.setDown(false);
        if (kills) {
            standby.restart();
        }
        run(LinkOperation.FAILOVER);
        standby.write(PEOPLE, "later");

        assertThat(standby.problems())
                .filteredOn(each -> each.message().contains("aborted from offset 1 on"))
                .hasSize(1);
    }

    /** Checks more often than a request can reach the store. */
    private void stopStoreWhenCopyingEnds(Partition replica) {
        if (Objects.requireNonNull(replica.settings().link()).state() == LinkedTopic.State.COPYING) {
            standby.world.scheduler.schedule(Duration.ofNanos(50_000), () -> stopStoreWhenCopyingEnds(replica));
        } else {
            standby.world.conditions.setDown(true);
        }
    }

    @Test
    void aFailoverNamesTheFirstOffsetThatItAborts() {
        copyAnOpenTransaction();
        run(LinkOperation.FAILOVER);
        primary.advance(1);

        assertThat(standby.problems()).anyMatch(each -> each.message().contains("aborted from offset 1 on"));
    }

    @Test
    void aStoppedPartitionStaysAProblemThroughAPauseAndAFailover() {
        assertThat(standby.alter(PEOPLE, "deletion.protection", "true")).isEqualTo(ErrorCode.NONE);
        standby.node.kill();
        primary.write(PEOPLE, "unseen");
        assertThat(primary.trim(PEOPLE, 2)).isEqualTo(ErrorCode.NONE);
        standby.restart();
        primary.advance(15);
        run(LinkOperation.PAUSE);
        primary.advance(5);

        assertThat(standby.problems().toString()).contains("partition people-0", "deletion.protection");
        assertThat(run(LinkOperation.FAILOVER).findings().toString()).contains("deletion.protection");
    }

    @Test
    void aNewLinkDoesNotAdoptTheTopicsOfADeletedOneWithItsName() {
        run(LinkOperation.PROMOTE);
        run(LinkOperation.DELETE);
        primary.create("orders", Map.of());
        primary.write(PEOPLE, "later");
        standby.linkFrom(primary, "orders");

        assertThat(run(LinkOperation.PROMOTE).topics()).containsExactly("orders");
        assertThat(standby.problems()).isEmpty();
    }
}
