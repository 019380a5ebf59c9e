package io.rowlock.broker.outbox.sink;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.outbox.source.InboxStatus;
import io.rowlock.broker.outbox.source.Sink;
import java.time.Duration;
import java.util.List;

/** Names the problems of an inbox. */
final class InboxAlerts {
    /** Workers free some room between a write and the next load, although the sink waits for them. */
    private static final double FULL = 0.9;

    private static final Duration STALLED = Duration.ofMinutes(5);

    private InboxAlerts() {}

    static void report(String source, Sink sink, AlertSink alerts) {
        InboxStatus inbox = sink.inbox();
        String name = "The " + sink.target().topic() + " in database " + source;
        if (inbox.records() >= FULL * InboxStatus.RECORDS_MAX || inbox.bytes() >= FULL * InboxStatus.BYTES_MAX) {
            alerts.report(
                    AlertKind.INBOX_FULL,
                    sink.topic(),
                    "%s is full, with %s records and %s MiB. Later records wait in topic %s."
                            .formatted(name, inbox.records(), inbox.bytes() >> 20, sink.topic()));
        }
        if (inbox.overdue().compareTo(STALLED) >= 0) {
            alerts.report(
                    AlertKind.INBOX_STALLED,
                    sink.topic(),
                    name + " has a record that has been due for "
                            + inbox.overdue().toMinutes() + " minutes.");
        }
        report(alerts, AlertKind.INBOX_KEYS_HELD, sink.topic(), name + " holds ", inbox.held());
        report(alerts, AlertKind.INBOX_KEYS_WAITING, sink.topic(), name + " retries ", inbox.waiting());
    }

    /** Producers choose the keys, so they must not control an operator's terminal. */
    private static void report(
            AlertSink alerts, AlertKind kind, String topic, String subject, InboxStatus.FailedKeys keys) {
        if (keys.count() > 0) {
            alerts.report(
                    kind,
                    topic,
                    subject + keys.count() + (keys.count() == 1 ? " key." : " keys."),
                    List.of(new AlertSink.Detail(
                            AlertSink.Right.READ_TOPIC,
                            topic,
                            "First records: " + keys.first().replaceAll("\\p{Cc}+", " "))));
        }
    }
}
