package io.rowlock.broker.simulation.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.simulation.BackupScenarios;
import io.rowlock.broker.simulation.BackupSimulation;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A record with a month-old timestamp stays for the retention after its arrival, and no event loses or renews that time. */
@SafetyTier
class LateRecordScenariosTest extends BackupScenarios {

    private static final int RETENTION_SECONDS = 60;
    private static final Map<String, String> RETAINED = Map.of("retention.ms", RETENTION_SECONDS + "000");

    private long arrivedAt;

    @Test
    void aRebuiltReplicaThatLeadsAfterAPowerLossKeepsTheArrival() throws IOException {
        start(RETAINED);
        produceLateRecord();
        advance(15);
        cluster.node(2).replaceDisk();
        cluster.node(2).start();
        advance(10);
        cluster.node(2).losePower();
        cluster.node(2).start();
        advance(5);
        cluster.node(1).kill();
        advance(8);
        assertThat(leader().leader()).isEqualTo(2);
        assertExpiresOnTime();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theBucketKeepsTheArrivalWhenAllDisksAreLost(boolean tiered) throws IOException {
        start(tiered ? with(BackupSimulation.TIERED, "retention.ms", RETENTION_SECONDS + "000") : RETAINED);
        produceLateRecord();
        advance(15);
        assertThat(leader().leaderLog().startOffset()).isEqualTo(tiered ? 1 : 0);
        loseAllDisks();
        assertExpiresOnTime();
    }

    @Test
    void compactionKeepsTheArrival() throws IOException {
        start(with(with(COMPACTED, "cleanup.policy", "compact,delete"), "retention.ms", RETENTION_SECONDS + "000"));
        produceLateRecord();
        produceLateRecord();
        advance(3);
        produceLateRecord();
        advance(15);
        assertThat(keys(local())).hasSize(2);
        assertExpiresOnTime();
    }

    private void produceLateRecord() {
        arrivedAt = world.clock.wallMillis();
        RecordBatchBuilder batch = new RecordBatchBuilder(CompressionType.NONE)
                .add(arrivedAt - Duration.ofDays(30).toMillis(), new byte[] {'k'}, new byte[] {'v'});
        assertThat(send(batch.build()).errorCode()).isZero();
    }

    private void assertExpiresOnTime() throws IOException {
        world.scheduler.advance(
                Duration.ofMillis(arrivedAt + (RETENTION_SECONDS - 1) * 1_000L - world.clock.wallMillis()));
        assertThat(keys(backup())).contains("k=v");
        advance(7);
        assertThat(keys(backup())).isEmpty();
        assertThat(keys(local())).isEmpty();
    }
}
