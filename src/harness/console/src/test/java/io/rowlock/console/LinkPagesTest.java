package io.rowlock.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Watches, pauses and resumes a link between two nodes. */
@LongTier
class LinkPagesTest extends OnOneNode {

    @Test
    void showsTheLagAndTheProblemsOfALink() {
        user.open(node, "/links");
        user.sees(".state", "No links");
        try (RowlockProcess source = TestServers.node("console-source", Map.of())) {
            source.start();
            try (KafkaData original = new KafkaData(source)) {
                original.createTopic("orders", 2, 1);
                original.fill("orders", 1, 1200);
                original.createTopic("payments", 1, 1);
                kafka.createTopic("payments", 1, 1);
                link("create", "old", "--source", source.bootstrap(), "-t", "orders", "-t", "payments|<b>bold</b>");

                seesTheProblem();
                seesTheLag(original);
                pausesAndResumes();
            }
        }
    }

    private void link(String... arguments) {
        Stream<String> line = Stream.concat(Stream.of("link", "-b", node.bootstrap()), Stream.of(arguments));
        node.run(line.toArray(String[]::new)).expectSuccess();
    }

    private void seesTheProblem() {
        user.open(node, "/");
        user.sees(".attention", "The link old has 1 problem.");
        user.press("Show links");
        user.seesRow("old Has problems");
        user.browser().screenshot("links");
        user.press("old");
        user.sees(".attention", "topic payments:");
        user.seesRow("orders Copying 2 0");
        user.press("Settings");
        user.seesRow("topics orders payments|<b>bold</b>");
        user.browser().screenshot("link-settings");
    }

    private void seesTheLag(KafkaData original) {
        user.press("Partitions");
        user.seesRow("orders 1 1200 1200 0");
        link("alter", "old", "--throttle", "1");
        Wait.await("the throttle holds records back").untilAsserted(() -> {
            original.fill("orders", 0, 500);
            user.open(node, "/links/old/partitions");
            user.awaitRows(2);
            assertThat(user.browser().texts("td[data-label=Lag]").get(0)).isNotEqualTo("0");
        });
        user.browser().screenshot("link-lag");
        user.usePhone(true);
        assertThat(user.isInView("td[data-label=Topic] a")).isTrue();
        user.browser().screenshot("link-phone");
        user.usePhone(false);
    }

    private void pausesAndResumes() {
        user.press("Pause");
        user.confirm("Pause link", "Paused the link old.");
        user.sees(".stats", "Paused");
        user.confirm("Resume", "Resumed the link old.");
        user.sees(".page-header button", "Pause");
    }
}
