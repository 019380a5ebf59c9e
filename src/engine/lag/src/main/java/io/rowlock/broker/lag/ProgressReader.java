package io.rowlock.broker.lag;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.consumer.ConsumerId;
import io.rowlock.broker.consumer.ConsumerKind;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.consumer.ConsumerStore;
import io.rowlock.broker.consumer.TooManyOffsetsException;
import io.rowlock.broker.outbox.source.DatabaseConsumers;
import io.rowlock.broker.outbox.source.LogStart;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the committed progress of topics' consumers from all databases. Thread-safe and non-blocking. */
public final class ProgressReader {

    private static final System.Logger LOG = System.getLogger(ProgressReader.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final String NO_RESPONSE = "it has not responded in time";

    private static final Duration OVERSIZED_PAUSE = Duration.ofMinutes(1);

    /** One read covers topics with about so many partitions, so that no statement delays offset commits for long. */
    private static final int PARTITIONS_MAX = 1_000;

    /**
     * The consumers of some topics.
     *
     * @param stored the consumers in attached databases as those have them, whatever their groups say
     * @param unreadDatabases why each has not responded. Its consumers are missing
     * @param unreadTopics those whose consumers have too many offsets, and are missing
     * @param storeNanos how long the groups have taken
     */
    record Reading(
            List<ConsumerProgress> consumers,
            List<ConsumerProgress> stored,
            Map<String, String> unreadDatabases,
            Set<UUID> unreadTopics,
            long storeNanos) {
        static Reading without(List<TopicInfo> oversized) {
            return new Reading(List.of(), List.of(), Map.of(), idsOf(oversized), 0);
        }

        Reading plus(Reading other) {
            Map<String, String> databases = new TreeMap<>(unreadDatabases);
            databases.putAll(other.unreadDatabases);
            return new Reading(
                    Stream.concat(consumers.stream(), other.consumers.stream()).toList(),
                    Stream.concat(stored.stream(), other.stored.stream()).toList(),
                    databases,
                    Stream.concat(unreadTopics.stream(), other.unreadTopics.stream())
                            .collect(Collectors.toSet()),
                    storeNanos + other.storeNanos);
        }

        /** A consumer without Rowlock's libraries ignores a reset, so retention waits for its stored position too. */
        List<ConsumerProgress> holdersOf(TopicInfo topic) {
            List<ConsumerProgress> holders = new ArrayList<>(of(topic));
            Map<ConsumerId, ConsumerProgress> merged =
                    holders.stream().collect(Collectors.toMap(ConsumerProgress::id, each -> each));
            for (ConsumerProgress position : stored) {
                ConsumerProgress shown = merged.get(position.id());
                if (shown != null && !shown.offsets().equals(position.offsets())) {
                    holders.add(withOffsets(shown, position.offsets()));
                }
            }
            return holders;
        }

        List<ConsumerProgress> of(TopicInfo topic) {
            return consumers.stream()
                    .filter(each -> each.id().topicId().equals(topic.id()))
                    .toList();
        }
    }

    private record GroupKey(UUID topicId, String group) {
        static GroupKey of(ConsumerProgress consumer) {
            return new GroupKey(consumer.id().topicId(), consumer.group());
        }
    }

    /** Limits the calls that wait for a database which does not respond. */
    private static final class Source {
        static final int CALLS_MAX = 8;

        final DatabaseConsumers consumers;
        final AtomicInteger calls = new AtomicInteger();

        Source(DatabaseConsumers consumers) {
            this.consumers = consumers;
        }

        <T> CompletionStage<T> call(Supplier<CompletionStage<T>> query) {
            CompletionStage<T> result = calls.incrementAndGet() > CALLS_MAX
                    ? CompletableFuture.failedFuture(new TimeoutException("earlier queries are still waiting"))
                    : Stages.call(query);
            return result.whenComplete((found, failure) -> calls.decrementAndGet());
        }
    }

    private final ConsumerStore store;
    private final Clock clock;
    private final Scheduler scheduler;
    private final Map<String, Source> sources = new ConcurrentSkipListMap<>();

    /** When each topic was found to have too many offsets. Finding that out reads as many, so it is not repeated at once. */
    private final Map<UUID, Long> oversizedAtNanos = new ConcurrentHashMap<>();

    public ProgressReader(ConsumerStore store, Clock clock, Scheduler scheduler) {
        this.store = store;
        this.clock = clock;
        this.scheduler = scheduler;
    }

    public void addSource(String name, DatabaseConsumers consumers) {
        sources.put(name, new Source(consumers));
    }

    public void removeSource(String name) {
        sources.remove(name);
    }

    /** Whether the outbox of this database is failing, and has a problem of its own. */
    boolean isReportedAsFailing(String database) {
        Source source = sources.get(database);
        return source != null && source.consumers.isFailing();
    }

    /** Never fails. Returns why the database has not stored them, if it has not. */
    CompletionStage<Optional<String>> storeLogStarts(String database, List<LogStart> starts) {
        Source source = sources.get(database);
        if (source == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return Stages.limit(
                source.call(() -> source.consumers.storeLogStarts(starts))
                        .handle((stored, failure) ->
                                Optional.ofNullable(failure).map(OutageLogger::reason)),
                scheduler,
                TIMEOUT,
                () -> Optional.of(NO_RESPONSE));
    }

    /** Divides topics into the lists that {@link #read} accepts. */
    static List<List<TopicInfo>> inParts(Collection<TopicInfo> topics) {
        List<List<TopicInfo>> parts = new ArrayList<>();
        int partitions = PARTITIONS_MAX;
        for (TopicInfo topic :
                topics.stream().sorted(Comparator.comparing(TopicInfo::name)).toList()) {
            if (partitions + topic.partitions().size() > PARTITIONS_MAX) {
                parts.add(new ArrayList<>());
                partitions = 0;
            }
            parts.get(parts.size() - 1).add(topic);
            partitions += topic.partitions().size();
        }
        return parts;
    }

    static Set<UUID> idsOf(List<TopicInfo> topics) {
        return topics.stream().map(TopicInfo::id).collect(Collectors.toSet());
    }

    /** Fails if the groups cannot be read. Topics with too many offsets for one query are read in several. */
    CompletionStage<Reading> read(List<TopicInfo> topics) {
        long now = clock.monotonicNanos();
        oversizedAtNanos.values().removeIf(at -> now - at > OVERSIZED_PAUSE.toNanos());
        Map<Boolean, List<TopicInfo>> byOversized =
                topics.stream().collect(Collectors.partitioningBy(topic -> oversizedAtNanos.containsKey(topic.id())));
        Reading skipped = Reading.without(byOversized.getOrDefault(true, List.of()));
        return readOrDivide(byOversized.getOrDefault(false, List.of())).thenApply(skipped::plus);
    }

    private CompletionStage<Reading> readOrDivide(List<TopicInfo> topics) {
        return readTogether(topics).exceptionallyCompose(failure -> {
            if (!hasTooManyOffsets(failure)) {
                return CompletableFuture.failedFuture(failure);
            }
            if (topics.size() == 1) {
                oversizedAtNanos.put(topics.get(0).id(), clock.monotonicNanos());
                return CompletableFuture.completedFuture(Reading.without(topics));
            }
            int middle = topics.size() / 2;
            return readOrDivide(topics.subList(0, middle))
                    .thenCompose(first ->
                            readOrDivide(topics.subList(middle, topics.size())).thenApply(first::plus));
        });
    }

    private static boolean hasTooManyOffsets(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(TooManyOffsetsException.class::isInstance);
    }

    private CompletionStage<Reading> readTogether(List<TopicInfo> topics) {
        Map<String, String> unread = new ConcurrentSkipListMap<>();
        long began = clock.monotonicNanos();
        return store.progress(idsOf(topics)).thenCompose(groups -> {
            long storeNanos = clock.monotonicNanos() - began;
            return Stages.forEach(sources.entrySet(), each -> read(each.getKey(), each.getValue(), topics, unread))
                    .thenApply(found -> found.stream().flatMap(List::stream).toList())
                    .thenApply(stored ->
                            new Reading(merge(groups, stored), stored, new TreeMap<>(unread), Set.of(), storeNanos));
        });
    }

    static IOException failureOf(Map<String, String> unreadDatabases) {
        Map.Entry<String, String> first = unreadDatabases.entrySet().iterator().next();
        return new IOException("in database " + first.getKey() + ", " + first.getValue());
    }

    private CompletionStage<List<ConsumerProgress>> read(
            String name, Source source, List<TopicInfo> topics, Map<String, String> unread) {
        Function<String, List<ConsumerProgress>> failed = reason -> {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the consumers in database {0}: {1}", name, reason);
            unread.put(name, reason);
            return List.of();
        };
        return Stages.limit(
                        source.call(() -> source.consumers.progress(topics)),
                        scheduler,
                        TIMEOUT,
                        () -> failed.apply(NO_RESPONSE))
                .exceptionallyCompose(failure -> hasTooManyOffsets(failure)
                        ? CompletableFuture.failedFuture(failure)
                        : CompletableFuture.completedFuture(failed.apply(OutageLogger.reason(failure))));
    }

    /**
     * A consumer with positions in an attached database also has a group, for its members and its start. The two are one consumer.
     * A group that an inbox has taken over keeps outdated offsets, which count only while it has members.
     */
    static List<ConsumerProgress> merge(List<ConsumerProgress> groups, List<ConsumerProgress> ofSources) {
        Map<GroupKey, ConsumerProgress> plainGroups = groups.stream()
                .filter(each -> each.id().kind() == ConsumerKind.GROUP)
                .collect(Collectors.toMap(GroupKey::of, each -> each));
        Set<GroupKey> replaced = new HashSet<>();
        Map<ConsumerId, ConsumerProgress> all = new LinkedHashMap<>();
        for (ConsumerProgress each : ofSources) {
            ConsumerProgress group = plainGroups.get(GroupKey.of(each));
            boolean isPosition = each.id().kind() == ConsumerKind.POSITION;
            if (group != null && (isPosition || (each.id().kind() == ConsumerKind.INBOX && !group.active()))) {
                replaced.add(GroupKey.of(each));
            }
            all.put(each.id(), group != null && isPosition ? withGroup(each, group) : each);
        }
        groups.stream()
                .filter(each -> each.id().kind() != ConsumerKind.GROUP || !replaced.contains(GroupKey.of(each)))
                .forEach(each -> all.put(each.id(), each));
        return List.copyOf(all.values());
    }

    /** A commit after a stopped consumer's last position is an operator's reset, unless it mirrors a position. The next start stores it. */
    private static ConsumerProgress withGroup(ConsumerProgress positions, ConsumerProgress group) {
        Map<Integer, Long> offsets = new TreeMap<>(group.offsets());
        boolean mayBeReset = !group.active() && group.committedAtMillis() > positions.committedAtMillis();
        positions.offsets().forEach((partition, position) -> {
            if (!mayBeReset
                    || !offsets.containsKey(partition)
                    || group.mirrored().contains(partition)) {
                offsets.put(partition, position);
            }
        });
        return ConsumerProgress.of(positions.id(), offsets, group.active(), positions.committedAtMillis(), 0)
                .withReused(group.reused());
    }

    private static ConsumerProgress withOffsets(ConsumerProgress consumer, Map<Integer, Long> changed) {
        Map<Integer, Long> offsets = new TreeMap<>(consumer.offsets());
        offsets.putAll(changed);
        return ConsumerProgress.of(consumer.id(), offsets, consumer.active(), consumer.committedAtMillis(), 0)
                .withReused(consumer.reused());
    }
}
