package io.rowlock.broker.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.OutageWatch;
import io.rowlock.testkit.SimClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailingTasksTest {
    private final SimClock clock = new SimClock();
    private final OutageWatch watch = new OutageWatch(clock);
    private final OutageLogger task = task("Sweeping");

    private OutageLogger task(String subject) {
        return new OutageLogger(watch, System.getLogger(FailingTasksTest.class.getName()), subject);
    }

    private void failFor(int seconds, OutageLogger... tasks) {
        for (int i = 0; i < seconds; i++) {
            clock.advance(Duration.ofSeconds(1));
            Stream.of(tasks).forEach(each -> each.failed(new IOException("no space\nDetail: a row")));
        }
    }

    private List<String> listed(String otherProblem) {
        List<String> errors = new ArrayList<>();
        FailingTasks tasks =
                new FailingTasks((kind, topic, message, details) -> details.forEach(each -> errors.add(each.text())));
        tasks.report(AlertKind.DISK_FULL, "", otherProblem);
        tasks.reportUnexplained(watch.failing().stream());
        return errors;
    }

    @Test
    void aTaskIsListedFrom30SecondsOfFailuresUntilItSucceeds() {
        failFor(30, task);
        assertThat(listed("")).isEmpty();
        failFor(1, task);
        assertThat(listed("")).containsExactly("Sweeping failed: no space");
        task.succeeded();
        assertThat(watch.failing()).isEmpty();
    }

    @Test
    void oneErrorIsListedOnce() {
        failFor(31, task, task("Dusting"));
        assertThat(listed("")).hasSize(1);
        assertThat(listed("The disk has no space.")).isEmpty();
    }

    @Test
    void onlyAPeriodicTaskStaysListedWithoutFurtherAttempts() {
        failFor(31, task, task("Dusting").periodic());
        clock.advance(Duration.ofSeconds(10));
        assertThat(listed("")).containsExactly("Dusting failed: no space");
    }
}
