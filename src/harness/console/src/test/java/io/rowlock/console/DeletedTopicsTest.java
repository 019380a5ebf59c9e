package io.rowlock.console;

import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@LongTier
class DeletedTopicsTest extends InChromium {
    @Test
    void restoresADeletedTopicInPlaceOfItsSuccessor() {
        String bucket = TestServers.freshHome("console-bucket").toUri().toString();
        try (RowlockProcess node = TestServers.node("console-deleted", Map.of("rowlock.object-storage.url", bucket))) {
            node.start();
            try (KafkaData kafka = new KafkaData(node)) {
                kafka.createTopic("orders", 1, 1);
                kafka.fill("orders", 0, 10);
                Wait.result(kafka.admin().deleteTopics(List.of("orders")).all().toCompletionStage());
                kafka.createTopic("orders", 2, 1);
            }
            user.open(node, "/topics");
            user.press("Deleted topics");
            user.seesRow("orders Complete");
            user.browser().screenshot("deleted-topics");
            user.press("Restore orders");
            user.press("Preview");
            user.sees("dialog [role=alert]", "another topic has the name");
            user.check("Delete the topic that has this name now");
            user.press("Preview");
            user.sees("dialog", "retention.ms was the default");
            user.browser().screenshot("restore-preview");
            user.confirm("Restore", "Started to restore topic orders.");
            user.seesRow("orders Restored");
            user.seesRow("retention.ms was the default");
            user.browser().screenshot("restored");
            user.press("Topics");
            user.seesRow("orders Healthy 1 1 11");
        }
    }
}
