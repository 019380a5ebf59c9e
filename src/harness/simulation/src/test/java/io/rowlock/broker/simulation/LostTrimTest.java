package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.message.DeleteRecordsResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The store loses the trim of a tiered partition before a manifest has it. */
class LostTrimTest extends BackupScenarios {

    private Runnable writeAndBackUpTheStore() {
        start(BackupSimulation.TIERED);
        produce("trimmed", "1");
        produce("kept", "2");
        advance(5);
        setBucketDown(true);
        advance(1);
        return world.store.backUp();
    }

    private void trim() {
        CompletableFuture<ApiMessage> response = new CompletableFuture<>();
        new SimClient(world, "client", 3, cluster.topic)
                .ask(
                        cluster.topicInfo().partitions().get(0).leader(),
                        ApiKey.DELETE_RECORDS,
                        2,
                        SimSite.trimRequest(cluster.topic.name(), 1),
                        response::complete);
        while (!response.isDone()) {
            world.scheduler.advance(Duration.ofMillis(20));
        }
        assertThat(((DeleteRecordsResponse) response.join())
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0)
                        .errorCode())
                .isZero();
    }

    @Test
    void aNodeWritesBackTrimsAndLossesAfterAnotherHasStartedTheTimeline() throws IOException {
        Runnable restore = writeAndBackUpTheStore();
        Loss earlier = new Loss("a test", "", "Records are lost.");
        world.store
                .updateEntries(entries -> {
                    Loss.report(entries, List.of(earlier));
                    return true;
                })
                .toCompletableFuture()
                .join();
        trim();
        advance(3);
        cluster.node(1).pause(Duration.ofSeconds(20));
        cluster.node(2).pause(Duration.ofSeconds(20));
        cluster.node(3).kill();
        cluster.restoreStore(restore);
        cluster.node(3).start();
        advance(19);
        long timeline = ProducerIdFloor.timeline(cluster.image());
        assertThat(timeline).isPositive();
        advance(10);
        setBucketDown(false);
        advance(20);

        assertThat(keys(backup())).containsExactly("kept=2");
        assertThat(Loss.in(cluster.image()))
                .contains(earlier)
                .anyMatch(loss -> loss.origin().equals("PostgreSQL"));
        assertThat(ProducerIdFloor.timeline(cluster.image())).isEqualTo(timeline);
    }

    @Test
    void aTrimThatNoNodeRemembersIsReportedAndCanBeRepeated() throws IOException {
        Runnable restore = writeAndBackUpTheStore();
        trim();
        cluster.nodes.forEach(SimNode::kill);
        cluster.restoreStore(restore);
        setBucketDown(false);
        cluster.nodes.forEach(SimNode::start);
        advance(20);
        assertThat(Loss.in(cluster.image())).anyMatch(loss -> loss.message().contains(ErasureSimulation.REPEAT_TRIMS));

        trim();
        advance(5);
        assertThat(keys(backup())).containsExactly("kept=2");
    }
}
