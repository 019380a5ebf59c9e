package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaListenersTest {

    @ParameterizedTest
    @CsvSource({"192, 64, 64", "300, 100, 104", "392, 100, 196", "2048, 100, 1024"})
    void theRequestBudgetLeavesRoomForTheLargestRequestAndTheJournal(long directMib, long frameMib, long budgetMib) {
        assertThat(KafkaListeners.defaultBudget(directMib << 20, frameMib << 20))
                .isEqualTo(budgetMib << 20);
    }
}
