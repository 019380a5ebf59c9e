package io.rowlock.reactiveapp;

import io.quarkus.hibernate.reactive.panache.PanacheEntityBase;
import io.quarkus.hibernate.reactive.panache.common.WithTransaction;
import io.rowlock.connector.Record;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Version;
import java.util.List;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** An entity with values that only a flush sets. */
@Entity
public class Counter extends PanacheEntityBase {

    /** Returns the entity to an outbox. */
    @Singleton
    static class Increments {
        @Incoming("increments")
        @Outgoing("counters")
        @WithTransaction
        Uni<Counter> increment(String name) {
            return Counter.<Counter>findById(name).invoke(counter -> counter.total++);
        }

        @Incoming("countdowns")
        @Outgoing("steps")
        @WithTransaction
        Uni<List<Record<String, Integer>>> countDown(Integer from) {
            return Entry.store("countdowns", from.toString())
                    .replaceWith(IntStream.range(0, from)
                            .mapToObj(step -> Record.of("from " + from, from - step))
                            .toList());
        }
    }

    @Id
    public String name = "";

    @Version
    public int version;

    public int total;
    public int updates;

    @PreUpdate
    void countUpdate() {
        updates++;
    }
}
