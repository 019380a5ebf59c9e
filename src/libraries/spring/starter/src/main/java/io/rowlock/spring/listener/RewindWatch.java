package io.rowlock.spring.listener;

import io.rowlock.positions.PositionKey;
import io.rowlock.positions.Rewinds;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

/** Finds the partitions whose position was moved back while they had no record to process. Confined to the consumer's thread. */
final class RewindWatch {

    private static final Log LOG = LogFactory.getLog(RewindWatch.class);

    /** A partition without a leader must not hide the rewind of the others. */
    private static final Duration LEADER_LIMIT = Duration.ofSeconds(1);

    private final Consumer<?, ?> consumer;
    private final PositionStore store;
    private final PositionTypes types;
    private long dueNanos = System.nanoTime() + Rewinds.POLL_INTERVAL.toNanos();

    RewindWatch(Consumer<?, ?> consumer, PositionStore store, PositionTypes types) {
        this.consumer = consumer;
        this.store = store;
        this.types = types;
    }

    long nanosUntilDue() {
        return Math.max(0, dueNanos - System.nanoTime());
    }

    /** @param known the loaded positions */
    List<TopicPartition> poll(Map<TopicPartition, Long> known) {
        try {
            if (known.isEmpty()) {
                return List.of();
            }
            Map<PositionKey, Long> starts = logStarts(known.keySet());
            Set<PositionKey> rewound = store.commit(session -> Rewinds.poll(session, byKey(known), starts));
            return known.keySet().stream()
                    .filter(id -> rewound.contains(types.key(id)))
                    .toList();
        } catch (DataAccessException | TransactionException e) {
            // The next record meets the same outage, and reports it.
            LOG.debug("Cannot check the positions for a rewind", e);
            return List.of();
        } finally {
            dueNanos = System.nanoTime() + Rewinds.POLL_INTERVAL.toNanos();
        }
    }

    private Map<PositionKey, Long> logStarts(Collection<TopicPartition> ids) {
        try {
            return byKey(consumer.beginningOffsets(ids, LEADER_LIMIT));
        } catch (WakeupException | InterruptException e) {
            throw e;
        } catch (KafkaException e) {
            LOG.debug("Cannot read the log start offsets", e);
            return Map.of();
        }
    }

    private Map<PositionKey, Long> byKey(Map<TopicPartition, Long> offsets) {
        Map<PositionKey, Long> converted = new HashMap<>();
        offsets.forEach((id, offset) -> converted.put(types.key(id), offset));
        return converted;
    }
}
