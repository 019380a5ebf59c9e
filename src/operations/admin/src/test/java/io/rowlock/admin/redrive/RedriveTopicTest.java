package io.rowlock.admin.redrive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** {@code RedriveTopicsTest} has the same names, on which a redrive and its consumer must agree. */
class RedriveTopicTest {

    @Test
    void eachGroupHasAValidTopicOfItsOwn() {
        assertThat(RedriveTopic.name("billing", "shop.orders")).isEqualTo("redrive.billing.shop.orders");
        assertThat(RedriveTopic.name("billing.shop", "orders")).isEqualTo("redrive.billing-shop.orders-ed5ea9eb68d5");
        assertThat(RedriveTopic.name("g".repeat(300), "orders"))
                .isEqualTo("redrive." + "g".repeat(228) + "-205e757ac347");
    }
}
