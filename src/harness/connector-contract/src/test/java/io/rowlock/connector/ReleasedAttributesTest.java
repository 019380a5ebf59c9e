package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.connector.config.ConnectorAttributes;
import io.rowlock.testkit.project.Release;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every released connector attribute keeps its direction and its default. */
class ReleasedAttributesTest {

    @Test
    void releasedAttributesAreKept() {
        List<String> today = new ArrayList<>();
        for (ConnectorAttribute attribute : ConnectorAttributes.class.getAnnotationsByType(ConnectorAttribute.class)) {
            String value = attribute.defaultValue().equals(ConnectorAttribute.NO_VALUE) ? "" : attribute.defaultValue();
            for (Direction direction : List.of(Direction.INCOMING, Direction.OUTGOING)) {
                if (attribute.direction() == direction || attribute.direction() == Direction.INCOMING_AND_OUTGOING) {
                    today.add(direction + " " + attribute.name() + "=" + value);
                }
            }
        }
        assertThat(today).containsAll(Release.lines("connector-attributes.txt"));
    }
}
