package io.rowlock.featureswar;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** Copies items through two channels, which may have different JSON libraries. */
@ApplicationScoped
public class Items {

    /** A payload as an application writes it for JAX-RS. */
    @SuppressWarnings("NullAway.Init")
    public static class Item {
        @JsonbProperty("unit_count")
        public int units;

        @JsonbTransient
        public String secret = "hidden";

        public Date time;

        public Optional<String> getNote() {
            return Optional.of("fragile");
        }
    }

    /** Has no annotations, so it suits both libraries. */
    public sealed interface Event {
        record Packed(int boxes) implements Event {}

        record Shipped(int box) implements Event {}
    }

    @Incoming("events")
    @Outgoing("shipments")
    public List<Event> ship(Event event) {
        return IntStream.range(0, ((Event.Packed) event).boxes())
                .<Event>mapToObj(Event.Shipped::new)
                .toList();
    }

    @Incoming("items")
    @Outgoing("item-copies")
    public Item copy(Item item) {
        return item;
    }

    @Incoming("jsonb-items")
    @Outgoing("jsonb-copies")
    public Item copyWithJsonb(Item item) {
        return item;
    }
}
