package io.rowlock.embedded.junit;

import static io.rowlock.embedded.StockClients.produce;
import static io.rowlock.embedded.StockClients.topics;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock.Scope;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Classes that declare the same broker share it, and do not see each other's data. */
class SharedByClassesTest {

    private static @Nullable EmbeddedBroker shared;

    private static void check(EmbeddedBroker broker) {
        assertThat(topics(broker)).containsExactly("orders");
        produce(broker, "left-behind", "something");
        if (shared != null) {
            assertThat(broker).isSameAs(shared);
        }
        shared = broker;
    }

    @Nested
    @WithRowlock(topics = "orders", scope = Scope.SUITE)
    class One {
        @Test
        void test(EmbeddedBroker broker) {
            check(broker);
        }
    }

    /** An application's own composed annotation. */
    @WithRowlock(topics = "orders", scope = Scope.SUITE)
    @Retention(RetentionPolicy.RUNTIME)
    @interface IntegrationTest {}

    @Nested
    @IntegrationTest
    class Other {
        @Test
        void test(EmbeddedBroker broker) {
            check(broker);
        }
    }
}
