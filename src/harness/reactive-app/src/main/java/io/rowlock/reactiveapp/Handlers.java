package io.rowlock.reactiveapp;

import io.quarkus.hibernate.reactive.panache.Panache;
import io.quarkus.hibernate.reactive.panache.common.WithTransaction;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.MutinyEmitter;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.hibernate.reactive.mutiny.Mutiny;

/** The methods of the channels. Each writes first, and then fails if the value says so. */
@Singleton
public class Handlers {

    /** Its serializer runs on another thread than the transaction. */
    public record Note(String text) {}

    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private final MutinyEmitter<Note> notes;

    Handlers(@Channel("notes") MutinyEmitter<Note> notes) {
        this.notes = notes;
    }

    @Incoming("orders")
    @Outgoing("receipts")
    @WithTransaction
    Uni<String> order(String value) {
        return store("orders", value).replaceWith(value);
    }

    @Incoming("keyed")
    @Outgoing("handled")
    Uni<String> keyed(String value) {
        return store("keyed", value).replaceWith(value);
    }

    @Incoming("letters")
    Uni<Void> letter(String value) {
        return Panache.withTransaction(() -> notes.send(new Note(value)).chain(() -> store("letters", value)));
    }

    @Incoming("batches")
    Uni<Void> batch(List<String> values) {
        return Multi.createFrom()
                .iterable(values)
                .onItem()
                .transformToUniAndConcatenate(value -> store("batches", value))
                .collect()
                .last();
    }

    private Uni<Void> store(String channel, String value) {
        return Entry.store(channel, value)
                .call(() -> seen.add(channel + value)
                        ? failOnRequest(value)
                        : Uni.createFrom().voidItem());
    }

    /** Only the first attempt fails. */
    private Uni<?> failOnRequest(String value) {
        return switch (value) {
            case "exception" -> Uni.createFrom().failure(new IOException(value));
            case "rollback" -> Panache.currentTransaction().invoke(Mutiny.Transaction::markForRollback);
            case "recovered" -> select("SELECT 1 / 0").onFailure().recoverWithNull();
            case "disconnect" -> select("SELECT pg_terminate_backend(pg_backend_pid())");
            case "forgotten" -> Uni.createFrom().item(() -> notes.sendAndForget(new Note(value)));
            default -> Uni.createFrom().voidItem();
        };
    }

    private static Uni<?> select(String sql) {
        return Panache.getSession()
                .chain(session -> session.createNativeQuery(sql).getResultList());
    }
}
