package io.rowlock.spring.listener;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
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
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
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

    private @Nullable Pattern subscribedPattern;

    /**
     * The topics in which the group had an offset before this consumer joined it. A later check could find the first commit of another
     * member of a new group, and would then skip the backlog of this member's partitions. Null until it is known.
     */
    private @Nullable Set<String> knownTopics;

    ResettingConsumer(Consumer<?, ?> consumer, FirstStart firstStart) {
        this.consumer = consumer;
        this.firstStart = firstStart;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) {
        if (method.getName().equals("subscribe") && arguments[0] instanceof Pattern pattern) {
            subscribedPattern = pattern;
        } else if (method.getName().equals("poll") && firstStart == FirstStart.EARLIEST_IN_NEW_TOPICS) {
            try {
                knownTopics();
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

    private Set<String> knownTopics() {
        if (knownTopics == null) {
            Set<String> topics = new HashSet<>(consumer.subscription());
            consumer.assignment().forEach(id -> topics.add(id.topic()));
            if (subscribedPattern != null) {
                consumer.listTopics().keySet().stream()
                        .filter(subscribedPattern.asMatchPredicate())
                        .forEach(topics::add);
            }
            knownTopics = FirstStart.topicsWithOffsets(consumer, topics);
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
