package io.rowlock.spring.listener;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Applies {@code auto.offset.reset} for a consumer that was created with {@code none}. Kafka's own {@code latest} would skip the whole backlog
 * after one record has expired. Confined to the consumer's thread.
 */
final class ResettingConsumer implements InvocationHandler {

    private static final Log LOG = LogFactory.getLog(ResettingConsumer.class);
    private static final long CLOCK_SKEW_MILLIS = 60_000;

    private final Consumer<?, ?> consumer;
    private final boolean startsAtEnd;
    private final long startedAtMillis = System.currentTimeMillis();

    private ResettingConsumer(Consumer<?, ?> consumer, boolean startsAtEnd) {
        this.consumer = consumer;
        this.startsAtEnd = startsAtEnd;
    }

    /** @param factory creates Kafka's consumer with further settings */
    static Consumer<?, ?> create(Map<String, Object> settings, Function<Map<String, String>, Consumer<?, ?>> factory) {
        String reset = settings.getOrDefault(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "latest")
                .toString()
                .strip();
        return reset.matches("earliest|latest")
                ? ConsumerWrapper.proxy(
                        Consumer.class,
                        new ResettingConsumer(
                                factory.apply(Map.of(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none")),
                                reset.equals("latest")))
                : factory.apply(Map.of());
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) {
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

    /** Includes the records since the consumer's start, unless the first of them is an old one with a timestamp in the future. */
    private void seekToFirstStart(Set<TopicPartition> partitions) {
        if (!startsAtEnd) {
            consumer.seekToBeginning(partitions);
            return;
        }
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
