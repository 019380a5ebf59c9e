package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.loss.Divergence;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A topic is created after a restore, and a database has a position without a topic id under its name. */
@SafetyTier
class RestoredPositionsTest {

    private static final String TOPIC = "payments";
    private static final long RESTORED_END = 5;

    private final QuietLog quiet = new QuietLog("io.rowlock");
    private final SimSite site = new SimSite(1, Map.of(), null);

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
        the restore lost the topic,               other,    -1000, 3, 0
        the original still served the lost topic, other,     1000, 3, 0
        the restore lost the last record,         payments, -1000, 6, 0
        the consumer was idle since the restore,  payments, -1000, 5, 5
        the consumer read the restored topic,     payments,  1000, 9, 9
        """)
    void onlyAPositionInALostHistoryIsLowered(
            String situation, String restoredTopic, long millisAfterRestore, long position, long expected) {
        SimOutbox database = new SimOutbox(site.world, "shop");
        database.positions.put(TOPIC, new SimOutbox.Position(position, site.world.nowMillis() + millisAfterRestore));
        UUID deletedId = site.world.random.uuid();
        var restore =
                new Divergence(restoredTopic, deletedId, site.clock().wallMillis(), List.of(RESTORED_END), List.of(1));
        Wait.result(site.store().updateEntries(entries -> {
            Divergence.storeRestored(entries, Map.of(deletedId, restore));
            return true;
        }));
        site.create(TOPIC, Map.of());
        site.world.outboxes.add(database);
        site.restart();
        site.advance(10);

        assertThat(database.positions.values())
                .map(SimOutbox.Position::nextOffset)
                .as(situation)
                .containsExactly(expected);
        assertThat(Loss.in(site.image())).hasSize(expected == position ? 0 : 1);
    }
}
