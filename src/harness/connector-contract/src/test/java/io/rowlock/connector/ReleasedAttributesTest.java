package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.connector.attribute.ConnectorAttributes;
import io.rowlock.connector.config.GroupAttributes;
import io.rowlock.testkit.project.Release;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every released connector attribute keeps its direction, and its default unless the changelog has the change. */
class ReleasedAttributesTest {

    private static final Map<String, String> CHANGED_DEFAULTS = Map.of(
            "INCOMING auto.offset.reset=latest",
            "INCOMING auto.offset.reset=earliest",
            "INCOMING isolation.level=read_uncommitted",
            "INCOMING isolation.level=read_committed",
            "INCOMING share-group.unprocessed-record-max-age.ms=60000",
            "INCOMING share-group.unprocessed-record-max-age.ms=",
            "OUTGOING propagate-record-key=false",
            "OUTGOING propagate-record-key=true");

    @Test
    void releasedAttributesAreKept() {
        List<String> today = new ArrayList<>();
        List<ConnectorAttribute> attributes = Stream.of(ConnectorAttributes.class, GroupAttributes.class)
                .flatMap(holder -> Stream.of(holder.getAnnotationsByType(ConnectorAttribute.class)))
                .toList();
        for (ConnectorAttribute attribute : attributes) {
            String value = attribute.defaultValue().equals(ConnectorAttribute.NO_VALUE) ? "" : attribute.defaultValue();
            for (Direction direction : List.of(Direction.INCOMING, Direction.OUTGOING)) {
                if (attribute.direction() == direction || attribute.direction() == Direction.INCOMING_AND_OUTGOING) {
                    today.add(direction + " " + attribute.name() + "=" + value);
                }
            }
        }
        assertThat(today)
                .containsAll(Release.newest().lines("connector-attributes.txt").stream()
                        .map(line -> CHANGED_DEFAULTS.getOrDefault(line, line))
                        .toList());
    }
}
