package io.rowlock.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.openqa.selenium.Keys.ENTER;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.s3.SeaweedServer;
import io.rowlock.testkit.tier.LongTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;

/** Actions on three nodes, while a leader dies and the S3 server does not respond. */
@LongTier
class FailingClusterActionsTest extends InChromium {
    @Test
    void actionsReportWhatTheyDid() throws IOException {
        Path home = TestServers.freshHome("console-failing");
        try (SeaweedServer bucket = SeaweedServer.start(home.resolve("bucket"))) {
            Map<String, String> settings = new HashMap<>(bucket.nodeSettings());
            settings.put("aws.disableEc2Metadata", "true");
            try (RowlockCluster cluster = RowlockCluster.direct(home, 3, TestServers.nodeOptions(), id -> settings)) {
                cluster.start();
                try (KafkaData kafka = new KafkaData(cluster)) {
                    kafka.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(3, 1, 2)))
                            .configs(Map.of("retention.ms", "86400000"))));
                    kafka.fill("orders", 0, 49);
                    producesOnceAcrossALeaderChange(cluster);
                    deletesWhileTheBucketHangs(bucket, kafka);
                    restoresToTheEnd(cluster.node(1));
                }
            }
        }
    }

    private void producesOnceAcrossALeaderChange(RowlockCluster cluster) {
        user.open(cluster.node(1), "/topics/orders/records");
        user.press("Produce record");
        user.fill("Value", "paid");
        user.loseNextProduceResponse();
        user.press("Produce");
        user.sees("dialog [role=alert]", "may have taken effect");
        cluster.node(3).kill();

        user.confirm("Produce", "at offset 49.");

        user.sees(".page-header", "50 records");
    }

    private void deletesWhileTheBucketHangs(SeaweedServer bucket, KafkaData kafka) {
        signal("STOP", bucket);
        try {
            kafka.fill("orders", 0, 10);
            user.press("Delete topic");
            user.fill("Type the name to confirm", "orders" + ENTER);
            user.sees("dialog", "The topic is not deleted yet");
            user.browser().screenshot("deletion-waits");
            assertThat(user.browser().texts("dialog")).noneMatch(text -> text.contains("Cannot delete"));
        } finally {
            signal("CONT", bucket);
        }
        user.press("Close");
        user.sees(".state", "Not found");
    }

    private static void signal(String name, SeaweedServer bucket) {
        CommandResult.of(List.of("kill", "-" + name, Long.toString(bucket.pid())), "")
                .expectSuccess();
    }

    private void restoresToTheEnd(RowlockProcess node) {
        user.open(node, "/deleted-topics");
        user.seesRow("orders Complete");
        user.press("Restore orders");
        user.press("Preview");
        user.sees("dialog", "has up to 60 records");
        user.confirm("Restore", "Started to restore topic orders.");
        user.seesRow("orders Restored");
        user.seesRow("retention.ms was 86400000");
    }
}
