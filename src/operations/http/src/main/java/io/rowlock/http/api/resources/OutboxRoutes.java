package io.rowlock.http.api.resources;

import io.rowlock.admin.json.Schema;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.PartialPage;
import io.rowlock.http.api.request.Routes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code /outboxes}. The list comes from the relays' metrics, and the rows from {@link OutboxQueries}. */
public final class OutboxRoutes {

    private static final List<Metric> METRICS = List.of(
            BrokerMetrics.OUTBOX_ACTIVE,
            BrokerMetrics.OUTBOX_FAILING,
            BrokerMetrics.OUTBOX_BACKLOG,
            BrokerMetrics.OUTBOX_AGE,
            BrokerMetrics.OUTBOX_PARKED);

    private static final Parameter<Long> ROW = Parameter.offset("row", "The id of a parked row.");
    private static final Parameter<Long> RECORD = Parameter.offset("record", "The id of a record in an inbox.");

    private static final Parameter<String> WANTED_ID = Parameter.text("id", "Only the record with this id.");
    private static final Parameter<String> ID = Parameter.requiredText("id", "The id of a scheduled record.");

    @Schema(name = "Outbox")
    record OutboxStatus(
            @Schema("The outbox in the cluster's own database is named cluster.")
            String name,

            boolean failing,

            @Schema("Null, like the counts, while no node relays the outbox.") @Nullable
            Integer relayNode,

            @Nullable Long backlogRecords,
            @Nullable Long backlogAgeMs,
            @Nullable Long parkedRecords) {}

    private OutboxRoutes() {}

    /** @param databases returns an outbox's database, or null unless this node serves it */
    public static void register(
            Routes routes, Supplier<NodeStats> stats, Function<String, @Nullable OutboxDatabase> databases) {
        OutboxQueries queries = new OutboxQueries(databases);
        OperationGroup api = routes.group("Outboxes");
        api.get("/outboxes", "listOutboxes", "List the outboxes, with their relays' metrics")
                .description("Needs Describe on the cluster. The counts stop at 100,000.")
                .parameters(Parameters.PAGED)
                .returnsPartialPage(OutboxStatus.class, "by name", call -> list(call, stats.get()));
        String rights = "Needs Describe on the cluster, and lists the topics that the user may describe.";
        api.get("/outboxes/{outbox}/backlog", "listOutboxBacklog", "List the waiting rows of each topic")
                .description(rights + " Counts at most 100,000 rows.")
                .parameters(Parameters.PAGED)
                .returnsPage(OutboxQueries.OutboxBacklog.class, "by topic", queries::backlog);
        api.get("/outboxes/{outbox}/parked", "listParkedRows", "List the rows that the relay cannot write")
                .description(rights + " Covers the first 100,000 rows.")
                .parameters(Parameters.PAGED)
                .parameters(OutboxQueries.PARKED_FILTER)
                .returnsPage(OutboxQueries.ParkedRow.class, "by id", queries::parked);
        api.post("/outboxes/{outbox}/parked/retry", "retryParkedRows", "Return all parked rows to the outbox")
                .description(
                        "Needs Alter on the cluster, and retries up to 10,000 rows of the topics that the user may write.")
                .parameters(OutboxQueries.PARKED_FILTER)
                .returns(OutboxQueries.RetriedRows.class, "The rows wait for the relay.", queries::retryAll);
        String changeRights = "Needs Alter on the cluster, and Write on the row's topic.";
        api.post("/outboxes/{outbox}/parked/{row}/retry", "retryParkedRow", "Return a parked row to the outbox")
                .description(changeRights + " If the cause remains, the relay parks the row again.")
                .parameters(ROW)
                .returnsNothing(
                        "The row waits for the relay.",
                        call -> queries.retry(call, call.parameters().get(ROW)));
        api.delete("/outboxes/{outbox}/parked/{row}", "discardParkedRow", "Delete a parked row")
                .description(changeRights)
                .parameters(ROW)
                .returnsNothing(
                        "The row is deleted.",
                        call -> queries.discard(call, call.parameters().get(ROW)));
        api.get("/outboxes/{outbox}/scheduled", "listScheduledRecords", "List the scheduled records that are pending")
                .description(rights + " Without an id, it covers the 100,000 records that are due first.")
                .parameters(Parameters.PAGED)
                .parameters(WANTED_ID)
                .returnsPage(
                        OutboxQueries.ScheduledRecord.class,
                        "by due time",
                        call -> queries.scheduled(call, call.parameters().find(WANTED_ID)));
        api.delete("/outboxes/{outbox}/scheduled", "cancelScheduledRecord", "Cancel a scheduled record")
                .description("Needs Alter on the cluster, and Write on the record's topic.")
                .parameters(ID)
                .returnsNothing(
                        "The record is never delivered.",
                        call -> queries.cancel(call, call.parameters().get(ID)));
        registerInboxes(api, new InboxQueries(queries), rights);
    }

    private static void registerInboxes(OperationGroup api, InboxQueries queries, String rights) {
        api.get(
                        "/outboxes/{outbox}/inbox-keys",
                        "listInboxKeys",
                        "List the waiting and held keys of the database's inboxes")
                .description(rights + " Covers the first 100,000 keys.")
                .parameters(Parameters.PAGED)
                .parameters(InboxQueries.INBOX, InboxQueries.FILTER)
                .returnsPage(InboxQueries.InboxKey.class, "by id", queries::failedKeys);
        api.post("/outboxes/{outbox}/inbox-keys/retry", "retryInboxKeys", "Retry all waiting and held keys")
                .description("""
                        Needs Alter on the cluster, and retries up to 10,000 keys of the topics that the user may read.
                        Skips the keys that are already due, or that a worker is processing. After a failure, some keys may be due.
                        """)
                .parameters(InboxQueries.INBOX, InboxQueries.FILTER)
                .returns(
                        InboxQueries.RetriedKeys.class,
                        "The keys are due, with all their attempts.",
                        queries::retryAll);
        String changeRights = "Needs Alter on the cluster, and Read on the inbox's topic.";
        api.post("/outboxes/{outbox}/inbox-keys/{record}/retry", "retryInboxRecord", "Retry the failed record of a key")
                .description(changeRights)
                .parameters(RECORD)
                .returnsNothing(
                        "The record is due, with all its attempts.",
                        call -> queries.retry(call, call.parameters().get(RECORD)));
        api.delete("/outboxes/{outbox}/inbox-keys/{record}", "discardInboxRecord", "Delete the failed record of a key")
                .description(changeRights)
                .parameters(RECORD)
                .returnsNothing(
                        "The key continues with its next record.",
                        call -> queries.discard(call, call.parameters().get(RECORD)));
    }

    private static PartialPage<OutboxStatus> list(Call call, NodeStats stats) {
        NodeReadings readings = NodeReadings.gather(call, stats, METRICS);
        Set<String> names = new TreeSet<>();
        readings.byNode()
                .values()
                .forEach(node ->
                        names.addAll(node.byLabel(BrokerMetrics.OUTBOX_ACTIVE).keySet()));
        return call.parameters()
                .page(names)
                .map(name -> status(name, readings))
                .withUnreachable(readings.unreachable());
    }

    private static OutboxStatus status(String name, NodeReadings readings) {
        boolean failing = readings.byNode().values().stream()
                .anyMatch(reading -> value(reading, BrokerMetrics.OUTBOX_FAILING, name) > 0);
        OutboxStatus status = new OutboxStatus(name, failing, null, null, null, null);
        for (Map.Entry<Integer, NodeStats.Reading> node : readings.byNode().entrySet()) {
            NodeStats.Reading reading = node.getValue();
            if (value(reading, BrokerMetrics.OUTBOX_ACTIVE, name) > 0) {
                status = new OutboxStatus(
                        name,
                        failing,
                        node.getKey(),
                        (long) value(reading, BrokerMetrics.OUTBOX_BACKLOG, name),
                        Math.round(value(reading, BrokerMetrics.OUTBOX_AGE, name) * 1000),
                        (long) value(reading, BrokerMetrics.OUTBOX_PARKED, name));
            }
        }
        return status;
    }

    private static double value(NodeStats.Reading reading, Metric metric, String outbox) {
        return reading.byLabel(metric).getOrDefault(outbox, 0.0);
    }
}
