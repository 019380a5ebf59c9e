package io.rowlock.broker.cluster.loss;

import static io.rowlock.broker.cluster.image.FieldType.ID;
import static io.rowlock.broker.cluster.image.FieldType.INT;
import static io.rowlock.broker.cluster.image.FieldType.LONG;

import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.config.HiddenConfig;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a topic that {@code rowlock topic restore} has created. It is a hidden config, so nothing separates it from the topic.
 *
 * @param manifest every manifest from this number on lists the restored records
 * @param firstEpoch above the leader epochs of all restored records
 * @param ends by partition, the offset after the last restored record
 */
public record RestoredTopic(UUID formerId, long atMillis, long manifest, int firstEpoch, List<Long> ends) {
    private static final FieldType<RestoredTopic> TYPE = FieldType.joined(
            ',',
            Layout.of(f -> new RestoredTopic(
                    f.field("formerId", ID, RestoredTopic::formerId),
                    f.field("restoredAt", LONG, RestoredTopic::atMillis),
                    f.field("manifest", LONG, RestoredTopic::manifest),
                    f.field("firstEpoch", INT, RestoredTopic::firstEpoch),
                    f.rest("end", LONG, RestoredTopic::ends))));

    public static @Nullable RestoredTopic of(Map<String, String> configs) {
        String value = HiddenConfig.RESTORED.get(configs);
        return value == null ? null : TYPE.parse(value);
    }

    public Map<String, String> addTo(Map<String, String> configs) {
        return HiddenConfig.RESTORED.with(configs, TYPE.format(this));
    }

    /** 0 for a partition that was added later. */
    public long end(int partition) {
        return partition < ends.size() ? ends.get(partition) : 0;
    }

    Divergence divergence(String topic) {
        return new Divergence(topic, formerId, atMillis, ends, Collections.nCopies(ends.size(), firstEpoch));
    }
}
