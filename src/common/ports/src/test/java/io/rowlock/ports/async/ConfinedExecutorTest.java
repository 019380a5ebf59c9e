package io.rowlock.ports.async;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ConfinedExecutorTest {

    private final ConfinedExecutor executor = new ConfinedExecutor(Runnable::run);

    @Test
    void onlyItsOwnTaskOwnsTheStateAlthoughTheThreadIsTheSame() {
        executor.execute(() -> {
            executor.execute(executor::assertOwned);
            executor.assertOwned();
        });

        assertThatThrownBy(executor::assertOwned).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> new ConfinedExecutor(Runnable::run).execute(executor::assertOwned))
                .isInstanceOf(AssertionError.class);
    }
}
