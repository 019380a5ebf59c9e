package io.rowlock.broker.simulation.damage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.SimSite;
import io.rowlock.protocol.message.DeleteRecordsResponse;
import io.rowlock.protocol.message.DropDamagedRequest;
import io.rowlock.protocol.message.DropDamagedResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Somebody deletes the oldest files of a stopped node, as a cleanup script does. */
@SafetyTier
class FirstSegmentsTest extends DamageScenarios {
    private final SimNode one = cluster.node(1);

    FirstSegmentsTest() {
        super(1);
    }

    /** Returns the first offset that is left. */
    private long deleteTwoSegments(SimNode node, String... keptSuffixes) throws IOException {
        Path directory = log(node).repair().directory();
        long kept = log(node).latestView().segmentBaseOffset(2);
        node.kill();
        for (String name : node.disk().list(directory)) {
            if (name.matches("\\d{20}\\..*")
                    && Long.parseLong(name.substring(0, 20)) < kept
                    && Stream.of(keptSuffixes).noneMatch(name::endsWith)) {
                node.disk().deleteIfExists(directory.resolve(name));
            }
        }
        return kept;
    }

    private void assertAllStartAt(long offset) {
        assertThat(cluster.nodes).map(node -> log(node).startOffset()).containsOnly(offset);
    }

    @ParameterizedTest
    @CsvSource({"0, index", "2, nothing"})
    void anotherReplicaSuppliesThem(int logStart, String keptSuffix) throws IOException {
        start(PLAIN);
        RecordBatchBuilder batch = new RecordBatchBuilder(CompressionType.NONE);
        IntStream.range(0, 5).forEach(i -> batch.add(world.clock.wallMillis(), new byte[] {'k'}, new byte[] {'v'}));
        send(batch.build());
        write(70);
        call(cluster.node(leader().leader()), SimSite.trimRequest("topic", logStart), DeleteRecordsResponse.class);
        advance(65);
        List<String> records = keys(local());

        deleteTwoSegments(one, keptSuffix);
        one.start();
        advance(10);
        assertThat(problems()).isEmpty();
        one.losePower();
        one.start();
        advance(10);
        scrub(one, true);
        awaitRepairs();

        assertAllStartAt(logStart);
        assertThat(keys(cluster.batches(0, log(one)))).hasSize(75).isEqualTo(records);
    }

    @Test
    void withoutACopyTheyAreNamedAndThenAListedLoss() throws IOException {
        start(PLAIN);
        write(70);
        advance(65);
        long kept = 0;
        for (SimNode node : cluster.nodes) {
            kept = deleteTwoSegments(node);
        }
        cluster.nodes.forEach(SimNode::start);
        advance(70);

        long last = kept - 1;
        assertAllStartAt(0);
        assertThat(problems()).hasSize(3).allMatch(each -> each.endsWith("drop-damaged topic 0 0 " + last));
        assertThat(read(one, 0)).isNull();
        assertThat(read(one, kept)).isNotEmpty();
        write(1);

        for (SimNode node : cluster.nodes) {
            call(node, new DropDamagedRequest().setTopic("topic").setLastOffset(last), DropDamagedResponse.class);
        }
        awaitRepairs();
        assertThat(keys(local())).isEqualTo(written.subList((int) kept, written.size()));
        assertThat(problems()).singleElement().asString().contains("data-loss", "offsets 0 to " + last);

        configure(with(PLAIN, "retention.ms", "1000"));
        advance(310);
        assertAllStartAt(written.size());
    }
}
