package io.rowlock.connector.redrive;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.positions.RedriveTopics;
import org.junit.jupiter.api.Test;

/** {@code RedriveTopicTest} has the same names, on which a redrive and its consumer must agree. */
class RedriveTopicsTest {

    @Test
    void eachGroupHasAValidTopicOfItsOwn() {
        assertThat(RedriveTopics.name("billing", "shop.orders")).isEqualTo("redrive.billing.shop.orders");
        assertThat(RedriveTopics.name("billing.shop", "orders")).isEqualTo("redrive.billing-shop.orders-ed5ea9eb68d5");
        assertThat(RedriveTopics.name("g".repeat(300), "orders"))
                .isEqualTo("redrive." + "g".repeat(228) + "-205e757ac347");
    }
}
