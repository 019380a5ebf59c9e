package io.rowlock.spring.listener;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Applies a {@link FirstStart} for a consumer that was created with {@code none}. Kafka's own {@code latest} would skip the whole backlog
 * after one record has expired. Confined to the consumer's thread.
 */
final class ResettingConsumer implements InvocationHandler {

    private static final Log LOG = LogFactory.getLog(ResettingConsumer.class);
    private static final long CLOCK_SKEW_MILLIS = 60_000;

    private final Consumer<?, ?> consumer;
    private final FirstStart firstStart;
    private final long startedAtMillis = System.currentTimeMillis();

    private final String commitMetadata;

    /** The container's call of {@code subscribe}, which waits for the first poll. */
    private @Nullable Subscription pending;

    private record Subscription(Method method, List<Object> arguments) {}

    /**
     * The topics in which the group had an offset before this consumer joined it. A later check could find the first commit of another
     * member of a new group, and would then skip the backlog of this member's partitions. Null until it is known.
     */
    private @Nullable Set<String> knownTopics;

    ResettingConsumer(Consumer<?, ?> consumer, FirstStart firstStart, String commitMetadata) {
        this.commitMetadata = commitMetadata;
        this.consumer = consumer;
        this.firstStart = firstStart;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) {
        if (firstStart == FirstStart.EARLIEST_IN_NEW_TOPICS && method.getName().equals("subscribe")) {
            pending = new Subscription(method, List.of(arguments));
            return null;
        }
        if (pending != null && method.getName().equals("poll")) {
            try {
                subscribe(pending);
                pending = null;
            } catch (TimeoutException e) {
                LOG.warn(group() + " cannot read its offsets, and retries: " + e.getMessage());
                return ConsumerRecords.empty();
            }
        }
        while (true) {
            try {
                return ReflectionUtils.invokeMethod(method, consumer, arguments);
            } catch (NoOffsetForPartitionException e) {
                seekToFirstStart(e.partitions());
            } catch (LogTruncationException e) {
                LOG.warn(group() + " continues where the log has diverged: " + e.getMessage());
                consumer.seekToBeginning(e.partitions());
                e.divergentOffsets().forEach(consumer::seek);
            } catch (OffsetOutOfRangeException e) {
                seekToLogStart(e.offsetOutOfRangePartitions());
            }
            if (method.getName().equals("poll")) {
                return ConsumerRecords.empty();
            }
        }
    }

    private void subscribe(Subscription subscription) {
        Object selector = subscription.arguments().get(0);
        List<String> topics = selector instanceof Collection<?> names
                ? names.stream().map(Object::toString).toList()
                : consumer.listTopics().keySet().stream()
                        .filter((selector instanceof Pattern pattern ? pattern : Pattern.compile(selector.toString()))
                                .asMatchPredicate())
                        .toList();
        Map<String, Set<String>> known = FirstStart.commitMetadata(consumer, topics);
        commitStarts(topics.stream().filter(topic -> !known.containsKey(topic)).toList());
        knownTopics = FirstStart.withSkippedHistory(known);
        ReflectionUtils.invokeMethod(
                subscription.method(), consumer, subscription.arguments().toArray());
    }

    /**
     * Gives all partitions of new topics an offset at once. Otherwise one member could commit its start while another fails to, and a third
     * that takes over would skip the backlog. The coordinator accepts this only for an empty group, so it overwrites no member's progress.
     */
    private void commitStarts(List<String> topics) {
        Set<TopicPartition> partitions = FirstStart.partitionsOf(consumer, topics);
        if (partitions.isEmpty()) {
            return;
        }
        Map<TopicPartition, OffsetAndMetadata> starts = new HashMap<>();
        consumer.beginningOffsets(partitions)
                .forEach((id, first) -> starts.put(id, new OffsetAndMetadata(first, commitMetadata)));
        try {
            consumer.commitSync(starts);
        } catch (KafkaException e) {
            if (e instanceof WakeupException || e instanceof InterruptException) {
                throw e;
            }
            LOG.debug(group() + " commits its starts in " + topics + " when their partitions are assigned", e);
        }
    }

    /** A consumer that assigns its partitions itself checks them at its first reset. */
    private Set<String> knownTopics() {
        if (knownTopics == null) {
            knownTopics = FirstStart.withSkippedHistory(FirstStart.commitMetadata(
                    consumer,
                    consumer.assignment().stream().map(TopicPartition::topic).collect(Collectors.toSet())));
        }
        return knownTopics;
    }

    private void seekToFirstStart(Set<TopicPartition> partitions) {
        Set<TopicPartition> atEnd = new HashSet<>();
        for (TopicPartition id : partitions) {
            if (firstStart == FirstStart.LATEST
                    || (firstStart == FirstStart.EARLIEST_IN_NEW_TOPICS
                            && knownTopics().contains(id.topic()))) {
                atEnd.add(id);
            } else {
                consumer.seekToBeginning(List.of(id));
            }
        }
        if (!atEnd.isEmpty()) {
            seekToOwnStart(atEnd);
        }
    }

    /** Includes the records since the consumer's start, unless the first of them is an old one with a timestamp in the future. */
    private void seekToOwnStart(Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> first = new HashMap<>(consumer.endOffsets(partitions));
        consumer.offsetsForTimes(partitions.stream().collect(Collectors.toMap(id -> id, id -> startedAtMillis)))
                .forEach((id, recent) -> {
                    if (recent != null && recent.timestamp() < System.currentTimeMillis() + CLOCK_SKEW_MILLIS) {
                        first.merge(id, recent.offset(), Math::min);
                    }
                });
        first.forEach(consumer::seek);
    }

    /** Also for an offset beyond the end, because the position decides which records are new. */
    private void seekToLogStart(Map<TopicPartition, Long> rejected) {
        consumer.beginningOffsets(rejected.keySet()).forEach((id, start) -> {
            long offset = rejected.getOrDefault(id, start);
            LOG.warn(group()
                    + (offset < start
                            ? " has lost the offsets " + offset + " to " + (start - 1) + " of " + id
                                    + ", which were deleted before it read them"
                            : " is at offset " + offset + ", which " + id + " does not have")
                    + ". It continues at offset " + start);
            consumer.seek(id, start);
        });
    }

    private String group() {
        return "Group " + consumer.groupMetadata().groupId();
    }
}
