package io.rowlock.log.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.Mutant;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@link JournalSimulation}, and shows that its histories detect a violation of each rule of the journal. */
class JournalSimulationTest {

    /** The safety tier runs these without a defect. */
    private static final int SEEDS = 1_500;

    /** The minimum count of each event per 100 histories, so that the run proves something. */
    private static final Map<String, Integer> PER_HUNDRED_AT_LEAST = Map.ofEntries(
            Map.entry("journaled bytes", 1_000_000),
            Map.entry("replayed bytes", 100_000),
            Map.entry("journal checkpoints", 100),
            Map.entry("journaled appends during a file sync", 500),
            Map.entry("truncations", 100),
            Map.entry("deletions", 50),
            Map.entry("segment deletions", 10),
            Map.entry("replicas offline", 10),
            Map.entry("crashes inside an operation", 20),
            Map.entry("crashes during a start", 10),
            Map.entry("overlapping groups", 200),
            Map.entry("crashes before an earlier group", 5),
            Map.entry("starts with a separate directory", 50));

    private final QuietLog quiet = new QuietLog("io.rowlock.log");

    @AfterEach
    void restoreLogging() {
        quiet.close();
    }

    @Test
    @Simulation
    void confirmedBatchesSurviveCrashes() throws InterruptedException {
        Seeds seeds = Seeds.of(SEEDS);
        Map<String, Long> events = new TreeMap<>();
        seeds.run(
                seed -> new JournalSimulation(seed).run(),
                counts -> counts.forEach((event, count) -> events.merge(event, count, Long::sum)));
        System.out.println("Journals of " + seeds + ": " + events);
        if (seeds.includeTheFixedOnes()) {
            PER_HUNDRED_AT_LEAST.forEach((event, least) ->
                    assertThat(events.get(event)).as(event).isGreaterThanOrEqualTo((long) least * seeds.count() / 100));
        }
    }

    /** The sync of a truncation fails, and the remaining batches end 5 bytes into a sector. */
    @Test
    void aLogOpensAfterAFailedTruncationOfUnsyncedBatches() throws IOException {
        assertThat(new JournalSimulation(710009680015535L).run()).containsKey("replicas offline");
    }

    static Stream<Arguments> defects() {
        return Stream.of(
                defect(
                        "groups of an old generation are replayed",
                        "journal.JournalReader",
                        "content.getLong(at + GroupBuffer.GENERATION_INDEX) == generation",
                        "true"),
                defect(
                        "a torn group is replayed",
                        "journal.JournalReader",
                        "(int) crc.getValue() == content.getInt(at)",
                        "true"),
                defect(
                        "a truncation leaves its entries valid",
                        "PartitionLog",
                        "journal.release();\n            truncation.truncateTo(",
                        "truncation.truncateTo("),
                defect(
                        "an append behind an unsynced one is confirmed",
                        "JournalState",
                        " || next.startOffset() > end",
                        ""),
                defect(
                        "files are recycled after a failed segment sync",
                        "journal.JournalUpkeep",
                        "failure == null ? recycle() : failure",
                        "recycle()"),
                defect(
                        "a failed journal sync is retried",
                        "journal.GroupWrite",
                        "handle.sync();",
                        "try { handle.sync(); } catch (IOException e) { handle.sync(); }"),
                defect(
                        "a group is confirmed before an earlier one",
                        "journal.GroupWrite",
                        "finished = true;",
                        "finished = true; commit.complete(failure);"),
                defect(
                        "a group behind a failed one is confirmed",
                        "journal.Journal",
                        "oldest.commit().complete(failure);",
                        "oldest.commit().complete(oldest.failure());"),
                defect(
                        "overlapping groups share a handle",
                        "journal.JournalFile",
                        "return disk.openForDirectWrites(path);",
                        "return disk.exists(path) ? file : null;"),
                defect(
                        "a group does not record its overlap",
                        "journal.Journal",
                        "openCommit, inFlight.size(),",
                        "openCommit, 0,"),
                defect(
                        "groups behind a torn one are replayed",
                        "journal.JournalReader",
                        "requireUnconfirmedGap(file, end, at);\n                    continue;",
                        ""),
                defect(
                        "a separate journal is not recorded in the data directory",
                        "journal.JournalDirectory",
                        "disk.replace(root.resolve(LINK), link);",
                        ""));
    }

    private static Arguments defect(String name, String className, String from, String to) {
        return Arguments.of(name, new Mutant.Change(className, from, to));
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @MethodSource("defects")
    void findsPlantedDefect(String name, Mutant.Change change) throws IOException, ReflectiveOperationException {
        LongPredicate fails =
                new Mutant("io.rowlock.log", change).create(MutantJournalHistory.class, LongPredicate.class);
        OptionalLong seed = LongStream.range(0, SEEDS).filter(fails).findFirst();
        System.out.println(name + ": " + seed);
        assertThat(seed).as(name).isPresent();
    }
}
