package io.rowlock.broker.simulation.damage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.simulation.SimBrokerProcess;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.SimSite;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.check.CheckCommand;
import io.rowlock.log.check.RepairCommand;
import io.rowlock.log.directory.SkippedSegments;
import io.rowlock.log.file.LogFiles;
import io.rowlock.protocol.message.DeleteRecordsResponse;
import io.rowlock.protocol.message.DropDamagedRequest;
import io.rowlock.protocol.message.DropDamagedResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Somebody deletes old files of a stopped node, as a cleanup script does. */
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRepairKeepsTheRecordsAfterAMissingMiddleSegment(boolean hasCopy) throws IOException {
        start(PLAIN);
        write(70);
        advance(65);
        long from = log(one).latestView().segmentBaseOffset(1);
        long until = log(one).latestView().segmentBaseOffset(2);
        List<SimNode> damaged = hasCopy ? List.of(one) : cluster.nodes;
        for (SimNode node : damaged) {
            Path directory = log(node).repair().directory();
            node.kill();
            node.disk().deleteIfExists(LogFiles.log(directory, from));
            repair(node, RepairCommand.Loss.LOG_END);
        }
        damaged.forEach(SimNode::start);
        advance(20);

        List<String> expected = new ArrayList<>(written);
        if (!hasCopy) {
            for (SimNode node : damaged) {
                call(
                        node,
                        new DropDamagedRequest()
                                .setTopic("topic")
                                .setFirstOffset(from)
                                .setLastOffset(until - 1),
                        DropDamagedResponse.class);
            }
            expected.subList((int) from, (int) until).clear();
        }
        awaitRepairs();
        assertThat(keys(cluster.batches(0, log(one)))).isEqualTo(expected);
        assertThat(problems()).hasSize(hasCopy ? 0 : 1).allMatch(each -> each.contains("data-loss"));
    }

    @Test
    void skippingThemIsAListedLoss() throws IOException {
        start(PLAIN);
        write(70);
        advance(65);
        long kept = deleteTwoSegments(one);
        repair(one, RepairCommand.Loss.FIRST_SEGMENTS);
        one.start();
        advance(10);

        assertThat(problems()).singleElement().asString().contains("data-loss", "topic-0 below offset " + kept);
        assertThat(new SkippedSegments(one.disk(), SimBrokerProcess.DATA).read())
                .isEmpty();
    }

    private void repair(SimNode node, RepairCommand.Loss accepted) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int exit = new RepairCommand(new LogEnvironment(node.disk(), world.clock, random), Runnable::run, out, out)
                .run(
                        SimBrokerProcess.DATA,
                        new CheckCommand.Options("topic", 0, false, false),
                        Set.of(accepted),
                        () -> {});
        assertThat(exit).as(printed.toString(StandardCharsets.UTF_8)).isZero();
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
