package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.consumer.ConsumerId;
import io.rowlock.broker.consumer.ConsumerKind;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.outbox.source.ConsumerPosition;
import io.rowlock.broker.outbox.source.TopicConsumers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The queries about the positions and sinks of a {@link SimOutbox}. */
record SimConsumers(SimWorld world, Map<String, SimOutbox.Position> positions, SimSinks sinks) {

    private static final String GROUP = "sql";

    List<ConsumerPosition> positionsAfter(@Nullable ConsumerPosition last) {
        return positions.entrySet().stream()
                .filter(each -> last == null || each.getKey().compareTo(last.topic()) > 0)
                .map(each -> read(each.getKey(), each.getValue()))
                .toList();
    }

    /** The time of a position's last change is its version. */
    private ConsumerPosition read(String topic, SimOutbox.Position position) {
        Duration age = Duration.ofMillis(world.nowMillis() - position.updatedAtMillis());
        return new ConsumerPosition(GROUP, topic, 0, position.nextOffset(), null, -1, position.updatedAtMillis(), age);
    }

    boolean reset(Map<ConsumerPosition, Long> offsets) {
        offsets.forEach((read, offset) -> positions.replace(
                read.topic(),
                new SimOutbox.Position(read.nextOffset(), read.version()),
                new SimOutbox.Position(offset, world.nowMillis())));
        return true;
    }

    TopicConsumers of(Set<String> topics) {
        Map<String, Map<Integer, Long>> highest = new TreeMap<>();
        positions.forEach((topic, position) -> highest.put(topic, Map.of(0, position.nextOffset())));
        highest.keySet().retainAll(topics);
        Set<String> consumed = new TreeSet<>(highest.keySet());
        sinks.topics().filter(topics::contains).forEach(consumed::add);
        return new TopicConsumers(consumed, highest);
    }

    List<ConsumerProgress> progress(String database, List<TopicInfo> topics) {
        return topics.stream()
                .flatMap(topic -> Stream.concat(positionIn(database, topic), sinks.progress(database, topic)))
                .toList();
    }

    private Stream<ConsumerProgress> positionIn(String database, TopicInfo topic) {
        return Stream.ofNullable(positions.get(topic.name()))
                .map(position -> ConsumerProgress.of(
                        new ConsumerId(topic.id(), GROUP, ConsumerKind.POSITION, database),
                        Map.of(0, position.nextOffset()),
                        false,
                        position.updatedAtMillis(),
                        0));
    }
}
