package io.rowlock.broker.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.GroupOverrides;
import io.rowlock.broker.cluster.state.ClusterEvent;
import io.rowlock.broker.cluster.state.Effect;
import io.rowlock.broker.cluster.state.StateKind;
import io.rowlock.broker.outbox.source.InboxStatus;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.protocol.message.EndTxnRequest;
import io.rowlock.protocol.message.EndTxnResponse;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.InitProducerIdResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** An application with many kinds of state. It remembers its results, and may lose only what {@link StateKind} says that an event resets. */
final class SiteApplication {
    static final String ORDERS = "orders";
    static final String PRICES = "prices";
    static final String ARCHIVE = "archive";
    private static final String LEDGER = "ledger";
    static final String PAYMENTS = "payments";
    private static final Map<String, String> WORKER_SETTINGS = Map.of("share.auto.offset.reset", "earliest");

    final SimOutbox database;
    private final SimTable table;
    private final SimInbox inbox;

    /** The records that were written or processed, in order. */
    private final Map<StateKind, List<String>> results = new EnumMap<>(StateKind.class);

    private final List<String> payments = new ArrayList<>();

    /** The payments that the topic has had since the cluster supports inboxes. */
    private final Set<String> offered = new TreeSet<>();

    private long sequence;

    SiteApplication(SimSite site) {
        database = new SimOutbox(site.world, "shop");
        table = new SimTable(site.world, database, PAYMENTS, Sink.Mode.LATEST);
        inbox = new SimInbox(site.world, database, PAYMENTS, InboxStatus.RECORDS_MAX, SimInbox.Bug.NONE);
        List.of(ORDERS, LEDGER, PAYMENTS).forEach(topic -> site.create(topic, Map.of()));
        site.create(ARCHIVE, BackupSimulation.TIERED);
        site.create(PRICES, BackupScenarios.COMPACTED);
        Wait.result(site.store().updateEntries(entries -> {
            GroupOverrides.replace(entries, Map.of(SiteGroups.WORKERS, WORKER_SETTINGS));
            return true;
        }));
    }

    private List<String> of(StateKind kind) {
        return results.computeIfAbsent(kind, any -> new ArrayList<>());
    }

    /** The result returns the kinds that its event resets to their present state. */
    Consumer<ClusterEvent> checkpoint() {
        Map<StateKind, List<String>> saved = new EnumMap<>(StateKind.class);
        Stream.of(StateKind.values()).forEach(kind -> saved.put(kind, List.copyOf(of(kind))));
        return event -> saved.forEach((kind, values) -> {
            if (kind.after(event).outcome() == Effect.Outcome.RESET) {
                results.put(kind, new ArrayList<>(values));
            }
        });
    }

    /** The markers of finished transactions are in the logs, so lost commits affect only open ones. */
    void keepingFinishedTransactions(Runnable reset) {
        List<String> finished = of(StateKind.TRANSACTIONS);
        reset.run();
        results.put(StateKind.TRANSACTIONS, finished);
    }

    void onOrdersDeleted() {
        results.keySet().removeAll(Set.of(StateKind.PLAIN_TOPICS, StateKind.GROUP_OFFSETS, StateKind.SHARE_OFFSETS));
    }

    /** Leaves a backlog for both groups. */
    void work(SimSite site) {
        write(site);
        pay(site);
        process(site, 1);
    }

    void write(SimSite site) {
        for (int i = 0; i < 4; i++) {
            // No site may delete a record for its old timestamp.
            site.produce(
                    ORDERS,
                    null,
                    record(site.clock().wallMillis() - Duration.ofDays(30).toMillis(), of(StateKind.PLAIN_TOPICS)));
        }
        site.produce(ARCHIVE, null, record(site.clock().wallMillis(), of(StateKind.TIERED_TOPICS)));
        List<String> prices = of(StateKind.COMPACTED_TOPICS);
        if (!prices.isEmpty()) {
            site.produce(
                    PRICES,
                    null,
                    new RecordBatchBuilder(CompressionType.NONE)
                            .add(
                                    site.clock().wallMillis(),
                                    keyOf(prices.remove(0)).getBytes(UTF_8),
                                    null));
        }
        site.produce(PRICES, null, record(site.clock().wallMillis(), prices));
        transact(site, true);
        transact(site, false);
    }

    private RecordBatchBuilder record(long timestamp, List<String> written) {
        byte[] number = next(written);
        return new RecordBatchBuilder(CompressionType.NONE).add(timestamp, number, number);
    }

    private byte[] next(List<String> written) {
        sequence++;
        written.add(sequence + "=" + sequence);
        return Long.toString(sequence).getBytes(UTF_8);
    }

    private void transact(SimSite site, boolean commit) {
        var init = new InitProducerIdRequest().setTransactionalId(LEDGER).setTransactionTimeoutMs(60_000);
        var producer = site.call(5, init, InitProducerIdResponse.class, response -> response.errorCode() == 0);
        site.produce(
                LEDGER,
                LEDGER,
                record(site.clock().wallMillis(), commit ? of(StateKind.TRANSACTIONS) : new ArrayList<>())
                        .producer(producer.producerId(), producer.producerEpoch(), 0)
                        .transactional());
        var end = new EndTxnRequest()
                .setTransactionalId(LEDGER)
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.producerEpoch())
                .setCommitted(commit);
        site.call(5, end, EndTxnResponse.class, response -> response.errorCode() == 0);
    }

    /** Commits an outbox row and a scheduled record. */
    void enqueuePayments(SimSite site) {
        database.commit(List.of(payment(site)));
        database.schedule(payment(site), site.world.nowMillis() + 300);
    }

    private OutboxRow payment(SimSite site) {
        byte[] number = next(of(StateKind.OUTBOX));
        return new OutboxRow(
                sequence,
                null,
                site.clock().wallMillis(),
                Principal.ANONYMOUS,
                PAYMENTS,
                0,
                number,
                number,
                List.of(),
                10,
                null);
    }

    /** Books the relayed payments as {@code rowlock.consume} does. */
    private void pay(SimSite site) {
        enqueuePayments(site);
        site.await(() -> database, () -> database.isEmpty() && table.values().contains(sequence));
        site.await(() -> inbox.effects, () -> inbox.effects.contains(sequence) && inbox.isEmpty());
        offered.addAll(site.read(PAYMENTS));
        long position = database.positions
                .getOrDefault(PAYMENTS, new SimOutbox.Position(0, 0))
                .nextOffset();
        site.read(PAYMENTS, 0, 0).tailMap(position).forEach((offset, record) -> {
            payments.add(record);
            database.positions.put(PAYMENTS, new SimOutbox.Position(offset + 1, site.world.nowMillis()));
        });
    }

    private void process(SimSite site, int countMax) {
        SiteGroups groups = new SiteGroups(site, ORDERS);
        of(StateKind.GROUP_OFFSETS).addAll(groups.consume(countMax));
        of(StateKind.SHARE_OFFSETS).addAll(groups.work(countMax));
    }

    /** Finishes the backlogs, and checks all results. */
    void verify(SimSite site) {
        process(site, Integer.MAX_VALUE);
        List<String> orders = of(StateKind.PLAIN_TOPICS);
        assertThat(site.read(ORDERS)).as(ORDERS).isEqualTo(orders);
        assertThat(of(StateKind.GROUP_OFFSETS)).as("consumed").containsExactlyInAnyOrderElementsOf(orders);
        assertThat(of(StateKind.SHARE_OFFSETS)).as("jobs").containsExactlyInAnyOrderElementsOf(orders);
        assertThat(site.read(ARCHIVE)).as(ARCHIVE).isEqualTo(of(StateKind.TIERED_TOPICS));
        assertThat(site.read(LEDGER)).as(LEDGER).isEqualTo(of(StateKind.TRANSACTIONS));
        assertThat(BackupScenarios.latest(site.read(PRICES)).values())
                .as(PRICES)
                .containsExactlyElementsOf(of(StateKind.COMPACTED_TOPICS));
        assertThat(payments).as("booked").containsExactlyInAnyOrderElementsOf(of(StateKind.OUTBOX));
        assertThat(table.values())
                .map(value -> value + "=" + value)
                .as("table")
                .containsExactlyInAnyOrderElementsOf(payments);
        assertThat(inbox.effects)
                .map(value -> value + "=" + value)
                .as("inbox")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(offered);
        assertThat(GroupOverrides.of(site.image()).valuesOf(SiteGroups.WORKERS)).isEqualTo(WORKER_SETTINGS);
    }

    private static String keyOf(String record) {
        return record.substring(0, record.indexOf('='));
    }
}
