package io.rowlock.systemtest.applications;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.Fault;
import io.rowlock.systemtest.FaultRunner;
import io.rowlock.systemtest.Timeline;
import io.rowlock.testkit.wait.Wait;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/**
 * Moves money through the two services of {@link Ledger} under {@link LedgerFaults}. Each service must book and emit every transfer
 * once, in order for each payer. A round injects every fault once. {@code -Drowlock.systemtest.ledger=PT1H} runs rounds for an hour, and
 * {@code -Drowlock.systemtest.seed=<number>} selects the order.
 */
final class LedgerScenario {
    private static final Duration LENGTH = Duration.parse(System.getProperty("rowlock.systemtest.ledger", "PT0S"));
    private static final long SEED = Long.getLong("rowlock.systemtest.seed", 1);
    private static final int AT_ONCE = 5;

    /** Each query opens a connection. */
    private static final Duration QUERY_INTERVAL = Duration.ofMillis(300);

    private static final int ZOMBIE_ATTEMPTS_MAX = 10;
    private static final int TRANSFERS_AFTER_THE_SWITCH = 20;

    private final Ledger ledger;
    private final Cluster cluster;
    private final Timeline timeline = new Timeline();
    private final FaultRunner runner;
    private final List<LedgerReminders> reminders = new ArrayList<>();

    LedgerScenario(Ledger ledger, Cluster cluster) {
        this.ledger = ledger;
        this.cluster = cluster;
        this.runner = new FaultRunner(cluster, timeline);
    }

    /** What happens while the transfers are sent. */
    interface Faults {
        void inject(TransferSender sender) throws SQLException;
    }

    void run() {
        run(this::injectAll);
    }

    void run(Faults faults) {
        String transfers = ledger.start(cluster);
        ledger.services().forEach(service -> reminders.add(new LedgerReminders(cluster, service)));
        LedgerTables tables = new LedgerTables(cluster, ledger.credit(), reminders.get(0).topic);
        try (TransferSender sender = new TransferSender(cluster, transfers, SEED)) {
            ledger.services().forEach(service -> awaitMembers(service, 2));
            faults.inject(sender);
            check(sender.finish());
            tables.check();
        } catch (SQLException | RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "The run with -Drowlock.systemtest.seed=" + SEED + " failed. The logs are in "
                            + cluster.processes().home() + "\n" + timeline,
                    e);
        }
    }

    private void injectAll(TransferSender sender) throws SQLException {
        for (LedgerService service : ledger.services()) {
            makeAZombie(service, sender);
            awaitBooked(sender);
        }
        long end = System.nanoTime() + LENGTH.toNanos();
        Random random = new Random(SEED);
        do {
            Deque<Fault> left = new ArrayDeque<>(new LedgerFaults(cluster, ledger, random).shuffled());
            while (!left.isEmpty()) {
                runner.runNext(left, AT_ONCE, random, sender::beginBurst);
                runner.awaitNodes();
                awaitBooked(sender);
            }
        } while (System.nanoTime() < end);
        for (LedgerService service : ledger.services()) {
            await(
                    "the auditor of " + service.side + " has an inbox",
                    () -> service.number("SELECT count(*) FROM rowlock.v_inboxes") == 1);
        }
        // The switch may have come with the last fault. The remaining consumer must still receive records.
        int wanted = sender.count() + TRANSFERS_AFTER_THE_SWITCH;
        sender.beginBurst();
        await("more transfers are sent", () -> sender.count() >= wanted);
    }

    /** Pauses an instance that holds a position, until its successor waits for that position. */
    private void makeAZombie(LedgerService service, TransferSender sender) throws SQLException {
        for (int attempt = 1; !tryToMakeAZombie(service, sender); attempt++) {
            assertThat(attempt).as("attempts to make a zombie").isLessThan(ZOMBIE_ATTEMPTS_MAX);
        }
    }

    /** Returns false if the instance had already sent its COMMIT, or if its successor could not take over. */
    private boolean tryToMakeAZombie(LedgerService service, TransferSender sender) throws SQLException {
        LedgerInstance zombie = service.instances.get(0);
        awaitMembers(service, 2);
        String holdsPosition = """
                SELECT count(*) FROM pg_locks JOIN pg_stat_activity USING (pid)
                WHERE application_name = '%s' AND state = 'idle in transaction' AND relation = 'public.account'::regclass
                """.formatted(zombie.name);
        String isInTransaction = holdsPosition.replace("AND state = 'idle in transaction' ", "");
        String successorWaits = """
                SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND application_name = '%s'
                """.formatted(service.instances.get(1).name);
        // At a lower rate, the instance is too rarely in a transaction.
        sender.setFullRate(true);
        await(zombie.name + " is paused in a transaction", () -> {
            zombie.process().pause();
            boolean caught = service.number(holdsPosition) > 0;
            if (!caught) {
                zombie.process().resume();
            }
            return caught;
        });
        sender.setFullRate(false);
        timeline.add(zombie.name + " paused in a transaction");
        // Kafka's Java consumer cannot rejoin its group while its listener waits for the zombie's lock on an account.
        await(
                "the group has lost " + zombie.name,
                () -> hasMembers(service, 1)
                        || (service.application == LedgerApplication.SPRING && service.number(successorWaits) > 0));
        boolean hasTakenOver = service.application != LedgerApplication.SPRING || hasMembers(service, 1);
        await(
                "the successor waits, or the transaction has ended",
                () -> service.number(successorWaits) > 0 || service.number(isInTransaction) == 0);
        boolean isZombie = hasTakenOver && service.number(isInTransaction) > 0;
        zombie.process().resume();
        timeline.add(zombie.name + (isZombie ? " resumed as a zombie" : " resumed, but was no zombie"));
        return isZombie;
    }

    private void awaitMembers(LedgerService service, int count) {
        await("group " + service.side + " has " + count + " members", () -> hasMembers(service, count));
    }

    private boolean hasMembers(LedgerService service, int count) throws SQLException {
        return ledger.debit()
                .query("SELECT members FROM rowlock.v_groups WHERE phase = 'Stable' AND group_id = '" + service.side
                        + "'")
                .contains(Integer.toString(count));
    }

    void awaitBooked(TransferSender sender) {
        int count = sender.count();
        await("the credit service has booked " + count + " transfers", () -> {
            int booked = ledger.credit().number("SELECT count(*) FROM public.posting");
            sender.reportBooked(booked);
            return booked >= count;
        });
        timeline.add(count + " transfers are booked");
    }

    private void check(List<Transfer> sent) throws SQLException {
        TransferChecker checker = new TransferChecker(sent);
        List<String> violations = new ArrayList<>();
        for (LedgerService service : ledger.services()) {
            // A failed channel would go unnoticed if the other instance did all the work.
            awaitMembers(service, 2);
            awaitIdle(service);
            List<Transfer> emitted =
                    Clients.readAll(cluster, Clients.partitions(service.output, Ledger.PARTITIONS), Map.of()).stream()
                            .map(record -> Transfer.parse(new String(record.value(), UTF_8)))
                            .toList();
            violations.addAll(checker.checkSequence("the table of " + service.side, service.transfers("posting")));
            await(
                    "the auditor of " + service.side + " is idle",
                    () -> service.number("SELECT count(DISTINCT transfer) FROM public.audit") >= sent.size()
                            && service.number("SELECT coalesce(sum(records + lag), 0) FROM rowlock.v_inboxes") == 0);
            violations.addAll(checker.checkSequence("the audit of " + service.side, service.transfers("audit")));
            violations.addAll(checker.checkSequence("topic " + service.output, emitted));
            violations.addAll(service.query("SELECT 'parked: ' || message FROM rowlock.v_outbox_parked"));
        }
        for (LedgerReminders each : reminders) {
            await("all scheduled records are delivered", each::isIdle);
            violations.addAll(each.check());
        }
        violations.addAll(checker.checkDebits(ledger.debit().balances()));
        violations.addAll(checker.checkCredits(ledger.credit().balances()));
        assertThat(violations).isEmpty();
        timeline.add("all " + sent.size() + " transfers are correct");
    }

    /** Returns when the group's committed offsets are at the end of its input, and its outbox is empty. */
    private void awaitIdle(LedgerService service) {
        try (Admin admin = Clients.admin(cluster);
                Consumer<byte[], byte[]> consumer = Clients.consumer(cluster, Map.of())) {
            Map<TopicPartition, Long> ends =
                    new HashMap<>(consumer.endOffsets(Clients.partitions(service.input, Ledger.PARTITIONS)));
            ends.values().removeIf(end -> end == 0);
            await(
                    "group " + service.side + " has committed " + ends,
                    () -> Clients.committed(admin, service.side).equals(ends));
        }
        await(
                "the outbox of " + service.side + " is empty",
                () -> service.number("SELECT count(*) FROM rowlock.outbox") == 0);
    }

    /** A killed database rejects connections until it has restarted. */
    private static void await(String description, Callable<Boolean> condition) {
        Wait.await(description)
                .pollInterval(QUERY_INTERVAL)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(condition);
    }
}
