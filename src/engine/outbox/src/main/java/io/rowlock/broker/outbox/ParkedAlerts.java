package io.rowlock.broker.outbox;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.outbox.source.ParkedRow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Says for each topic which rows are parked, what waits for them, and why. */
final class ParkedAlerts {
    private static final int TOPICS_MAX = 20;

    private ParkedAlerts() {}

    static void report(String outbox, List<ParkedRow> parked, AlertSink alerts) {
        Map<String, List<ParkedRow>> byTopic = parked.stream()
                .collect(Collectors.groupingBy(ParkedRow::topic, LinkedHashMap::new, Collectors.toList()));
        byTopic.values().stream().limit(TOPICS_MAX).forEach(rows -> {
            ParkedRow first = rows.stream()
                    .filter(ParkedRow::holdsTopic)
                    .findFirst()
                    .or(() -> rows.stream().filter(ParkedRow::holdsKey).findFirst())
                    .orElse(rows.get(0));
            String message = "The outbox \"" + outbox + "\" has parked " + rows.size()
                    + (rows.size() == 1 ? " row" : " rows") + " for topic " + first.topic() + ". "
                    + (first.holdsTopic()
                            ? "All later rows of the topic wait for row "
                            : first.holdsKey() ? "Later rows of the same key wait for row " : "The first is row ")
                    + first.id() + ", with the reason " + first.reason()
                    + (first.isRetriedByRelay() ? ". The relay retries it." : ". Only an operator can resolve it.");
            // A validator's message can quote the record.
            AlertSink.Right right = first.holdsTopic() ? AlertSink.Right.DESCRIBE_TOPIC : AlertSink.Right.READ_TOPIC;
            alerts.report(
                    AlertKind.OUTBOX_PARKED,
                    first.topic(),
                    message,
                    List.of(new AlertSink.Detail(right, first.topic(), AlertSink.firstLine(first.message()) + ".")));
        });
    }
}
