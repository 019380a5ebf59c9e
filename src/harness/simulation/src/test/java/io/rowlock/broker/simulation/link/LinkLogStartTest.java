package io.rowlock.broker.simulation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.simulation.SimNode;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A copy's log begins before its log start offset, or before the first record of the source. */
class LinkLogStartTest extends LinkScenario {

    private final LinkInvariants invariants = new LinkInvariants(cluster, source);

    LinkLogStartTest() {
        super(Map.of("log.erasure.interval.ms", "1000"));
    }

    private void advanceChecked(int seconds) {
        for (int step = 0; step < seconds * 50; step++) {
            world.scheduler.advance(Duration.ofMillis(20));
            invariants.check();
        }
        world.requireNoFailure();
    }

    @Test
    void aCopyContinuesAfterAPartOfItsLastBatchIsErased() {
        source.isOld = true;
        start();
        first().write(3, -1, false);
        advanceChecked(2);
        first().deleteBefore(1);
        advanceChecked(20);
        assertThat(LinkInvariants.read(leader().leaderLog()).copied())
                .singleElement()
                .satisfies(erased -> {
                    assertThat(erased.baseOffset()).isZero();
                    assertThat(erased.count()).isEqualTo(2);
                });

        cluster.nodes.forEach(SimNode::losePower);
        first().write(2, -1, false);
        cluster.nodes.forEach(SimNode::start);
        advanceChecked(15);

        assertThat(problems()).isEmpty();
        assertThat(leader().highWatermark()).isEqualTo(5);
        assertIsCopy();
    }

    @Test
    void aGapBeforeTheFirstRecordIsNoLossWhileTheLogStillHasIt() {
        source.createTopic(source.topic, cluster.topic.partitions(), SourceWorkload.LARGE_OFFSET);
        source.link(2);
        cluster.nodes.forEach(SimNode::start);
        for (int millis = 0; !hasGap(); millis++) {
            assertThat(millis).as("milliseconds until a replica has the gap").isLessThan(10_000);
            world.scheduler.advance(Duration.ofMillis(1));
        }
        invariants.check();

        cluster.nodes.forEach(SimNode::kill);
        first().write(2, -1, false);
        cluster.nodes.forEach(SimNode::start);
        advanceChecked(20);

        assertThat(Loss.in(image())).isEmpty();
        assertThat(leader().leaderLog().startOffset()).isEqualTo(SourceWorkload.LARGE_OFFSET);
        assertIsCopy();
    }

    private boolean hasGap() {
        return cluster.nodes.stream()
                .flatMap(node -> Stream.ofNullable(cluster.view(node.id, 0)))
                .flatMap(view -> Stream.ofNullable(view.snapshot()))
                .anyMatch(log -> LinkInvariants.read(log).start() > log.startOffset());
    }
}
