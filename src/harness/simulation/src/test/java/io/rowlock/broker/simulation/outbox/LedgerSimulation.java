package io.rowlock.broker.simulation.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.SinkChanges;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.simulation.EventCounts;
import io.rowlock.broker.simulation.Faults;
import io.rowlock.broker.simulation.SimBrokerProcess;
import io.rowlock.broker.simulation.SimCluster;
import io.rowlock.broker.simulation.SimInbox;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.SimSinks;
import io.rowlock.broker.simulation.SimTable;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.broker.simulation.TopicShape;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Passes transfers through 2 chained services. Each must book and emit every transfer once, in order for each payer.
 * Each transfer also schedules a reminder through an intake, which must arrive once. A table and an inbox follow the last topic.
 *
 * <p>The nodes and their relays are product code. The services, their groups and their databases are models, so this simulation tests
 * the documented protocol, and neither the SQL nor the connector. {@code LedgerTest} in the system tests covers those.
 */
public final class LedgerSimulation implements LongFunction<@Nullable String> {
    /** A violation of the protocol, which is planted in a model. */
    enum ModelBug {
        NONE,
        CONSUME_TAKES_NO_LOCK,
        IGNORES_THE_RESULT_OF_CONSUME,
        /** It also passes no expected position, which would detect this. */
        CONTINUES_AFTER_A_ROLLBACK,
        PRODUCES_AFTER_THE_COMMIT
    }

    private static final int PAYERS = 11;
    private static final int INBOX_ROOM = 60;

    /** These faults may lose acknowledged records. */
    private static final Set<String> LOSSY_FAULTS =
            Set.of("replaced disk", "older copy of a disk", "unclean election", "other durability", "store put back");

    static byte payer(long transfer) {
        return (byte) (transfer % PAYERS);
    }

    /** Returns the failure of a seed, or null. Also runs inside a mutant. */
    @Override
    public @Nullable String apply(long seed) {
        return failure(seed, ModelBug.NONE, SimInbox.Bug.NONE);
    }

    static @Nullable String failure(long seed, ModelBug bug, SimInbox.Bug inboxBug) {
        try {
            run(seed, bug, inboxBug);
            return null;
        } catch (RuntimeException | AssertionError e) {
            return e.toString();
        }
    }

    static EventCounts run(long seed, ModelBug bug, SimInbox.Bug inboxBug) {
        return new History(seed, bug, inboxBug).run();
    }

    /** The run of one seed. */
    private static final class History {
        private final SimWorld world;
        private final SimCluster cluster;
        private final SimRandom random;
        private final SimLedgerDatabase origin;
        private final List<SimLedgerService> services;
        private final TopicShape intakeTopic;
        private final TopicShape reminders;
        private final SimSinks.Entry intake;
        private final SimTable table;
        private final SimInbox inbox;
        private long sent;

        History(long seed, ModelBug bug, SimInbox.Bug inboxBug) {
            world = new SimWorld(
                    seed,
                    Durability.FSYNC,
                    Map.of("replica.lag.time.max.ms", "4000", "producer.id.expiration.ms", "1"));
            cluster = new SimCluster(world, 3);
            random = world.chanceOf("transfers");
            cluster.createTopic(2);
            origin = new SimLedgerDatabase(world, cluster.topic, true);
            TopicShape debited = createTopic("debited");
            services = List.of(
                    new SimLedgerService(cluster, cluster.topic, debited, bug),
                    new SimLedgerService(cluster, debited, createTopic("credited"), bug));
            intakeTopic = createTopic("reminders.scheduled");
            reminders = createTopic("reminders");
            table = new SimTable(world, services.get(0).database.outbox, "credited", Sink.Mode.ALL);
            inbox = new SimInbox(world, services.get(0).database.outbox, "credited", INBOX_ROOM, inboxBug);
            intake = origin.outbox.sinks.add(
                    intakeTopic.name(),
                    Sink.Mode.INTAKE,
                    changes -> changes.commands().forEach(this::schedule));
        }

        private void schedule(SinkChanges.Command command) {
            long transfer = Long.parseLong(
                    new String(Objects.requireNonNull(command.record().value()), UTF_8));
            origin.outbox.schedule(
                    origin.produce(reminders.name(), transfer, List.of()), Objects.requireNonNull(command.dueMillis()));
        }

        private TopicShape createTopic(String name) {
            TopicShape topic = new TopicShape(world.random.uuid(), name, cluster.topic.partitions());
            List<List<Integer>> placement = cluster.topicInfo().partitions().stream()
                    .map(PartitionInfo::replicas)
                    .toList();
            world.store
                    .createTopics(List.of(
                            new NewTopic(topic.id(), name, false, placement, Map.of("min.insync.replicas", "2"))))
                    .toCompletableFuture()
                    .join();
            return topic;
        }

        EventCounts run() {
            Faults faults = new Faults(
                    cluster,
                    Faults.KINDS.stream()
                            .filter(kind -> !LOSSY_FAULTS.contains(kind.name()))
                            .toList());
            cluster.nodes.forEach(SimNode::start);
            faults.begin();
            for (int step = 0; step < 1_000; step++) {
                if (random.chance(400)) {
                    origin.outbox.commit(List.of(
                            origin.produce(sent),
                            origin.produce(intakeTopic.name(), sent, IntakeChecker.due(world.nowMillis() + 500))));
                    sent++;
                }
                services.forEach(SimLedgerService::maybeFail);
                services.forEach(service -> maybeExpireProducers(service.output));
                advance(Duration.ofMillis(20));
            }
            faults.end();
            for (int seconds = 0; seconds < 90 && !isIdle(); seconds++) {
                cluster.nodes.forEach(SimNode::start);
                advance(Duration.ofSeconds(1));
            }
            services.forEach(this::check);
            check("topic " + reminders.name(), values(reminders));
            check("the materialized table", table.values());
            check("the inbox", inbox.effects);
            require(!inbox.hasOverflowed(), "the inbox", " overflows before", sent);
            if (!isIdle()) {
                throw new AssertionError("the ledger is busy 90 s after the last fault: " + world.outboxes + cluster);
            }
            world.events.count("transfers", sent);
            return world.events;
        }

        private void maybeExpireProducers(TopicShape topic) {
            SimBrokerProcess run =
                    cluster.node(1 + random.nextInt(cluster.nodes.size())).run();
            Partition replica = run == null ? null : run.replica(topic.id(), random.nextInt(topic.partitions()));
            if (replica != null && replica.view().status().isOpen()) {
                OutboxWorkload.expireProducers(replica);
            }
        }

        private void advance(Duration time) {
            world.scheduler.advance(time);
            world.requireNoFailure();
        }

        private boolean isIdle() {
            return origin.isIdle()
                    && services.stream().allMatch(this::isIdle)
                    && isAtEnd(intake, intakeTopic)
                    && isAtEnd(table.entry, services.get(1).output)
                    && isAtEnd(inbox.entry, services.get(1).output)
                    && inbox.isEmpty()
                    && settledLeaders(reminders).size() == reminders.partitions();
        }

        private boolean isAtEnd(SimSinks.Entry sink, TopicShape topic) {
            List<PartitionView> leaders = settledLeaders(topic);
            return leaders.size() == topic.partitions()
                    && IntStream.range(0, leaders.size()).allMatch(index -> sink.isAtEnd(index, leaders.get(index)));
        }

        private boolean isIdle(SimLedgerService service) {
            int partitions = service.input.partitions();
            List<PartitionView> input = settledLeaders(service.input);
            return service.database.isIdle()
                    && input.size() == partitions
                    && settledLeaders(service.output).size() == partitions
                    && IntStream.range(0, partitions)
                            .allMatch(index -> service.database.position(index)
                                    == input.get(index).endOffset());
        }

        /** The leaders' views in partition order, without those that are missing or still replicate. */
        private List<PartitionView> settledLeaders(TopicShape topic) {
            return world.store.changesSince(0).toCompletableFuture().join().topics().stream()
                    .filter(each -> each.id().equals(topic.id()))
                    .flatMap(each -> each.partitions().stream())
                    .<PartitionView>mapMulti((info, views) -> {
                        SimBrokerProcess leader = info.leader() < 1
                                ? null
                                : cluster.node(info.leader()).run();
                        Partition replica = leader == null ? null : leader.replica(topic.id(), info.index());
                        if (replica != null) {
                            views.accept(replica.view());
                        }
                    })
                    .filter(view -> view.checkLeader(-1) == ErrorCode.NONE && view.highWatermark() == view.endOffset())
                    .toList();
        }

        private void check(SimLedgerService service) {
            check("the table before topic " + service.output.name(), service.database.postings);
            check("topic " + service.output.name(), values(service.output));
        }

        private List<Long> values(TopicShape topic) {
            List<Long> emitted = new ArrayList<>();
            for (PartitionView view : settledLeaders(topic)) {
                TreeMap<Long, Long> log = new TreeMap<>();
                OutboxWorkload.read(view, 0, log);
                emitted.addAll(log.values());
            }
            return emitted;
        }

        private void check(String place, List<Long> transfers) {
            Set<Long> seen = new HashSet<>();
            Map<Byte, Long> latest = new HashMap<>();
            for (long transfer : transfers) {
                require(seen.add(transfer), place, " repeats", transfer);
                require(latest.merge(payer(transfer), transfer, Math::max) == transfer, place, " reorders", transfer);
            }
            for (long transfer = 0; transfer < sent; transfer++) {
                require(seen.contains(transfer), place, " lacks", transfer);
            }
        }

        private static void require(boolean condition, String place, String problem, long transfer) {
            if (!condition) {
                throw new AssertionError(place + problem + " transfer " + transfer);
            }
        }
    }
}
