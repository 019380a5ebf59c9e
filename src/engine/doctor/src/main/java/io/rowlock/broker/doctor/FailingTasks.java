package io.rowlock.broker.doctor;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.ports.async.OutageLogger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Passes a node's problems on, and adds the failing tasks that none of them explains. Serves one report. */
public final class FailingTasks implements AlertSink {
    private static final int TASKS_MAX = 10;

    private final AlertSink alerts;
    private final List<String> reported = new ArrayList<>();

    public FailingTasks(AlertSink alerts) {
        this.alerts = alerts;
    }

    @Override
    public void report(AlertKind kind, String topic, String message, List<Detail> details) {
        reported.add(message);
        alerts.report(kind, topic, message, details);
    }

    /** Call it after the features have reported. Of several tasks with one error, it names the first. */
    public void reportUnexplained(Stream<OutageLogger> tasks) {
        Map<String, Detail> byReason = new LinkedHashMap<>();
        tasks.forEach(task -> {
            String failure = task.lasting();
            String reason = task.currentReason();
            if (failure != null && reason != null) {
                byReason.putIfAbsent(AlertSink.firstLine(reason), Detail.ofError(failure));
            }
        });
        byReason.entrySet().stream()
                .filter(each -> reported.stream().noneMatch(message -> message.contains(each.getKey())))
                .limit(TASKS_MAX)
                .forEach(each -> alerts.report(
                        AlertKind.TASK_FAILING, "", "A background task keeps failing.", List.of(each.getValue())));
    }
}
