package io.rowlock.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.openqa.selenium.Keys.ESCAPE;

import io.rowlock.testkit.tier.LongTier;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Shows who writes to a topic and who reads it, and whose unread records a deletion removes. */
@LongTier
class TopicFlowTest extends OnOneNode {

    private static final String WRITERS = "[aria-label='Written by']";
    private static final String READERS = "[aria-label='Read by']";

    @AfterEach
    void useTheDesktop() {
        user.usePhone(false);
    }

    @Test
    void anUnusedTopicHasNoWritersAndNoConsumers() {
        kafka.createTopic("unused", 1, 1);

        user.open(node, "/topics/unused/consumers");

        user.sees(WRITERS, "No recent writers");
        user.sees(READERS, "No consumers");
        user.press("Delete topic");
        user.sees("dialog", "No consumer has unread records.");
    }

    @Test
    void drawsWritersAnInboxAndItsDeadLetters() throws SQLException {
        kafka.createTopic("sales", 1, 1);
        kafka.createTopic("failed", 1, 1);
        try (KafkaProducer<byte[], byte[]> producer = kafka.newProducer(Map.of("client.id", "<b>shop</b>"));
                Connection connection = node.postgres().connect();
                Statement statement = connection.createStatement()) {
            var unused = producer.send(KafkaData.record("sales", 0, "k", "v"));
            statement.execute("""
                    SELECT rowlock.open_inbox('invoicing', 'sales', dead_letter_topic => 'failed'), rowlock.produce('sales', 'k', 'v')""");
        }

        user.open(node, "/topics/sales/consumers");

        user.sees(WRITERS, "<b>shop</b>");
        user.sees(WRITERS, "Outbox");
        user.sees(READERS, "Dead letters go to failed");
        user.browser().screenshot("flow");
        user.press("failed");
        user.sees("h1", "failed");
    }

    @Test
    void manyConsumersFitAPhoneAndCanBeFiltered() {
        kafka.createTopic("popular", 1, 1);
        kafka.fill("popular", 0, 200);
        for (int i = 0; i < 200; i++) {
            kafka.commit("<i>reader</i>-" + i, "popular", 0, i);
        }
        user.usePhone(true);

        user.open(node, "/topics/popular/consumers");

        user.sees(READERS + " li:first-child", "<i>reader</i>-0");
        user.sees(READERS, "195 more in the list below");
        user.awaitRows(50);
        assertThat(user.browser().script("return document.documentElement.scrollWidth <= innerWidth"))
                .isEqualTo(true);
        user.browser().screenshot("phone-flow");
        user.press("Purge records");
        user.sees("dialog li", "The group <i>reader</i>-0: 200 records");
        user.sees("dialog li", "190 more");
        user.browser().type(ESCAPE);
        user.fill("Filter consumers", "-199");
        user.awaitRows(1);
        user.press("<i>reader</i>-199");
        user.sees("h1", "<i>reader</i>-199");
    }
}
