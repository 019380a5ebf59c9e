package io.rowlock.broker.group.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ResponseSizeBudgetTest {

    @Test
    void reservesUntilTheBudgetIsUsedUp() {
        ResponseSizeBudget budget = new ResponseSizeBudget();
        assertThat(budget.tryReserve(ResponseSizeBudget.BYTES_MAX - 1)).isTrue();
        assertThat(budget.tryReserve(1)).as("one byte was left").isTrue();
        assertThat(budget.tryReserve(1)).isFalse();
        ResponseSizeBudget one = new ResponseSizeBudget();
        assertThat(one.tryReserve(2 * ResponseSizeBudget.BYTES_MAX))
                .as("the first, however large")
                .isTrue();
        assertThat(one.tryReserve(0)).isFalse();
    }
}
