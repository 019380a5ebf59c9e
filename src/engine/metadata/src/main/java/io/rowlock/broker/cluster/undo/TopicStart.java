package io.rowlock.broker.cluster.undo;

import static io.rowlock.broker.cluster.image.FieldType.INT;
import static io.rowlock.broker.cluster.image.FieldType.LONG;

import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.config.HiddenConfig;
import java.util.List;
import java.util.Map;

/**
 * Where the partitions of a re-created topic begin, so that no position of its predecessor covers one of its records. It is a hidden config.
 *
 * @param leaderEpoch above all of the predecessor's
 * @param offsets by partition, including those that only the predecessor has so far
 */
public record TopicStart(int leaderEpoch, List<Long> offsets) {

    /** The start of an ordinary topic. */
    public static final TopicStart ZERO = new TopicStart(0, List.of());

    static final FieldType<TopicStart> TYPE = FieldType.joined(
            ',',
            Layout.of(f -> new TopicStart(
                    f.field("leaderEpoch", INT, TopicStart::leaderEpoch),
                    f.rest("offset", LONG, TopicStart::offsets))));

    /** A topic that a link has taken over has the offsets of its source. */
    public static TopicStart of(Map<String, String> configs) {
        String value = HiddenConfig.START.get(configs);
        return value == null || LinkedTopic.of(configs) != null ? ZERO : TYPE.parse(value);
    }

    public long offset(int partition) {
        return partition < offsets.size() ? offsets.get(partition) : 0;
    }

    public Map<String, String> addTo(Map<String, String> configs) {
        return equals(ZERO) ? configs : HiddenConfig.START.with(configs, TYPE.format(this));
    }
}
