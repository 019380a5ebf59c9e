package io.rowlock.ports.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SerialExecutorTest {

    private final List<String> done = new ArrayList<>();
    private final SerialExecutor tasks = new SerialExecutor(failure -> done.add(String.valueOf(failure.getMessage())));

    @Test
    void aTaskSubmittedByATaskRunsAfterIt() {
        tasks.execute(() -> {
            tasks.execute(() -> done.add("second"));
            done.add("first");
        });
        assertThat(done).containsExactly("first", "second");
    }

    @Test
    void continuesAfterAnyFailureOfATask() {
        tasks.execute(() -> {
            throw new IllegalStateException("a defect");
        });
        tasks.execute(() -> {
            throw new OutOfMemoryError("no memory");
        });
        tasks.execute(() -> done.add("next"));
        assertThat(done).containsExactly("a defect", "no memory", "next");
    }

    @Test
    void onlyATaskOwnsTheState() {
        tasks.execute(() -> {
            tasks.assertOwned();
            done.add("owned");
        });

        assertThat(done).containsExactly("owned");
        assertThatThrownBy(tasks::assertOwned).isInstanceOf(AssertionError.class);
    }
}
