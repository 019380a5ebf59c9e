package io.rowlock.connector.sql;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which applications must say what they mean. */
class SqlIntentsTest {

    private static final String[] LINES = {
        "mp.messaging.outgoing.mails.outbox=true", "mp.messaging.outgoing.mails.outbox=false"
    };

    private final SqlIntents intents = new SqlIntents();

    @Test
    void anUndecidedChannelIsRejectedBesideAnExactlyOnceChannel() {
        intents.addExactlyOnce("payments");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> intents.addOutgoing("mails", Map.of()))
                .withMessageContainingAll(LINES);
    }

    @Test
    void theOrderOfTheChannelsDoesNotMatter() {
        intents.addOutgoing("mails", Map.of());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> intents.addExactlyOnce("payments"))
                .withMessageContainingAll(LINES);
    }

    @Test
    void eitherValueAndKafkasTransactionsAreDecisions() {
        intents.addExactlyOnce("payments");

        assertThatCode(() -> {
                    intents.addOutgoing("a", Map.of("outbox", "true"));
                    intents.addOutgoing("b", Map.of("outbox", "false"));
                    intents.addOutgoing("c", Map.of("transactional.id", "c"));
                    SqlIntents.checkFeeding("d", Map.of("exactly-once", "false"));
                })
                .doesNotThrowAnyException();
    }

    @Test
    void aChannelThatFeedsAnOutboxMustSayWhetherItIsExactlyOnce() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SqlIntents.checkFeeding("orders", Map.of()))
                .withMessageContainingAll(
                        "mp.messaging.incoming.orders.exactly-once=true",
                        "mp.messaging.incoming.orders.exactly-once=false");
    }
}
