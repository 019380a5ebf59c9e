package io.rowlock.broker.simulation;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.consumer.ConsumerId;
import io.rowlock.broker.consumer.ConsumerKind;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.outbox.source.InboxStatus;
import io.rowlock.broker.outbox.source.PositionEpoch;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.SinkChanges;
import io.rowlock.broker.outbox.source.SinkRecord;
import io.rowlock.broker.outbox.source.SinkStore;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sinks of a simulated database. Each write is durable, and {@code SinkStoreContract} compares them with the SQL functions. */
public final class SimSinks {
    /** One sink, with what it has parked. */
    public static final class Entry {
        public final List<SinkChanges.Parked> parked = new ArrayList<>();
        public Sink sink;
        Supplier<InboxStatus> inbox = () -> InboxStatus.EMPTY;

        private final Consumer<SinkChanges> target;
        private @Nullable String problem;
        private int discarded;

        private Entry(Sink sink, Consumer<SinkChanges> target) {
            this.sink = sink;
            this.target = target;
        }

        private Sink load() {
            return new Sink(
                    sink.id(),
                    sink.topic(),
                    sink.mode(),
                    sink.target(),
                    sink.principal(),
                    sink.token(),
                    sink.topicId(),
                    sink.positions(),
                    problem,
                    parked.size() > discarded,
                    false,
                    inbox.get());
        }

        /** Whether the sink has read exactly the leader's log. */
        public boolean isAtEnd(int partition, PartitionView leader) {
            Sink.Position position = sink.positions().get(partition);
            long last = leader.endOffset() - 1;
            return position != null
                    && position.nextOffset() == leader.endOffset()
                    && (last < leader.openLog().startOffset()
                            || PositionEpoch.allows(
                                    position.leaderEpoch(), leader.openLog().epochOf(last)));
        }
    }

    int timeoutsPerMille = 10;

    private final SimWorld world;
    private final SimRandom random;
    private final Runnable commit;
    private final List<Entry> entries = new ArrayList<>();

    /** @param commit makes the database's earlier changes durable */
    SimSinks(SimWorld world, Runnable commit) {
        this.world = world;
        this.random = world.chanceOf("sinks");
        this.commit = commit;
    }

    /** @param target receives each applied write */
    public Entry add(String topic, Sink.Mode mode, Consumer<SinkChanges> target) {
        Entry entry = new Entry(
                new Sink(
                        entries.size(),
                        topic,
                        mode,
                        new Sink.Target(null, true, null, null),
                        Principal.ANONYMOUS,
                        0,
                        null,
                        Map.of(),
                        null,
                        false,
                        false,
                        InboxStatus.EMPTY),
                target);
        entries.add(entry);
        return entry;
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Calls {@code rowlock.discard_sink_parked} for each row. {@link Entry#parked} still lists them. */
    public void discardParked() {
        entries.forEach(entry -> entry.discarded = entry.parked.size());
    }

    Stream<String> topics() {
        return entries.stream().map(entry -> entry.sink.topic());
    }

    private static ConsumerKind kindOf(Sink.Mode mode) {
        return switch (mode) {
            case INTAKE -> ConsumerKind.INTAKE;
            case INBOX -> ConsumerKind.INBOX;
            case LATEST, ALL -> ConsumerKind.TABLE;
        };
    }

    /** Each sink has the name {@code sink-<id>}. */
    Stream<ConsumerProgress> progress(String database, TopicInfo topic) {
        return entries.stream()
                .map(entry -> entry.sink)
                .filter(sink -> sink.topic().equals(topic.name()))
                .map(sink -> ConsumerProgress.of(
                        new ConsumerId(topic.id(), "sink-" + sink.id(), kindOf(sink.mode()), database),
                        sink.positions().entrySet().stream()
                                .filter(each -> topic.id().equals(sink.topicId())
                                        && each.getValue().nextOffset() >= 0)
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey,
                                        each -> each.getValue().nextOffset())),
                        true,
                        -1,
                        0));
    }

    /** A process's view of these sinks. */
    SinkStore over(SimStoreConnection connection) {
        return new SinkStore() {
            @Override
            public CompletionStage<Map<Long, SinkRecord>> dueRetries(Sink sink, int limit) {
                return connection.call(() -> CompletableFuture.completedFuture(Map.of()));
            }

            @Override
            public CompletionStage<List<Sink>> load() {
                return connection.call(() -> CompletableFuture.completedFuture(
                        entries.stream().map(Entry::load).toList()));
            }

            @Override
            public CompletionStage<OptionalInt> write(Sink sink, long nextToken, SinkChanges changes) {
                if (random.chance(timeoutsPerMille)) {
                    world.events.count("sink writes that arrived after their timeout");
                    world.scheduler.schedule(
                            Duration.ofMillis(random.nextInt(2_000)), () -> apply(sink, nextToken, changes));
                    return CompletableFuture.failedFuture(new IllegalStateException("simulated timeout"));
                }
                return connection.call(() -> CompletableFuture.completedFuture(apply(sink, nextToken, changes)));
            }

            @Override
            public CompletionStage<Void> report(Sink sink, @Nullable String problem) {
                return connection.call(() -> {
                    entries.get((int) sink.id()).problem = problem;
                    return CompletableFuture.completedFuture(null);
                });
            }

            @Override
            public CompletionStage<Void> reportEnds(Sink sink, Map<Integer, Long> ends) {
                return connection.call(() -> {
                    raiseEnds(sink, ends);
                    return CompletableFuture.completedFuture(null);
                });
            }
        };
    }

    private void raiseEnds(Sink expected, Map<Integer, Long> ends) {
        Entry entry = entries.get((int) expected.id());
        Sink stored = entry.sink;
        if (stored.token() == expected.token() && stored.topicId() != null) {
            Map<Integer, Sink.Position> positions = new TreeMap<>(stored.positions());
            ends.forEach((partition, end) -> positions.computeIfPresent(
                    partition,
                    (any, at) -> new Sink.Position(at.nextOffset(), at.leaderEpoch(), Math.max(at.endOffset(), end))));
            entry.sink = stored.at(stored.token(), stored.topicId(), positions);
        }
    }

    private OptionalInt apply(Sink expected, long nextToken, SinkChanges changes) {
        Entry entry = entries.get((int) expected.id());
        if (entry.sink.token() != expected.token()) {
            world.events.count("sink writes rejected");
            return OptionalInt.empty();
        }
        Map<Integer, Sink.Position> positions =
                new TreeMap<>(changes.topicId().equals(entry.sink.topicId()) ? entry.sink.positions() : Map.of());
        positions.putAll(changes.positions());
        entry.sink = entry.sink.at(nextToken, changes.topicId(), positions);
        entry.parked.addAll(changes.parked());
        entry.target.accept(changes);
        commit.run();
        return OptionalInt.of(0);
    }
}
