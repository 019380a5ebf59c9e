package io.rowlock.broker.simulation.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.simulation.BackupScenarios;
import io.rowlock.broker.simulation.BackupSimulation;
import io.rowlock.broker.simulation.SimSite;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.QuietLog;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BucketOutageTest {
    @AutoClose
    final QuietLog quiet = new QuietLog("io.rowlock");

    private final SimSite site = new SimSite(1, Map.of(), null);

    @Test
    void aTieredTopicThatContinuesKeepsItsArchiveAndReportsTheGap() {
        site.create("events", BackupScenarios.with(BackupSimulation.TIERED, "remote.log.outage.policy", "continue"));
        site.restart();
        write("archived");
        site.bucket.setFailures(site.node, 1_000);
        write("dropped");
        assertThat(site.problems())
                .anyMatch(each -> each.message().contains("the bucket has not responded"))
                .anyMatch(each -> each.message().contains("dropped the offsets 1 to 1"));

        site.bucket.setFailures(site.node, 0);
        site.awaitBackup();
        // The store has the manifest before the node has read it.
        site.advance(1);
        assertThat(site.problems()).singleElement().asString().contains("data-loss", "offsets 1 to 1");
        // The index ends with the gap while this record is only on disk.
        site.bucket.stall(site.node, 500);
        site.produce("events", null, record("later"));
        assertThat(site.read("events", 0, 1)).containsExactly(Map.entry(2L, "null=later"));
        site.awaitBackup();
        assertThat(site.read("events")).containsExactly("null=archived", "null=later");
    }

    private void write(String value) {
        site.produce("events", null, record(value));
        site.advance(10);
    }

    private RecordBatchBuilder record(String value) {
        return new RecordBatchBuilder(CompressionType.NONE).add(site.clock().wallMillis(), null, value.getBytes(UTF_8));
    }
}
