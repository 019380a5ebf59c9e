package io.rowlock.sqlapp;

import io.rowlock.connector.Record;
import io.rowlock.connector.ScheduledDelivery;
import io.smallrye.mutiny.Multi;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.jspecify.annotations.Nullable;

/** Methods that take a sealed type, and return several records or none. */
@ApplicationScoped
class OrderEvents {

    public sealed interface Command {}

    /** @param items how many records the method returns */
    public record Place(String id, int items) implements Command {}

    /** Fails after its first result. */
    public record Break(String id) implements Command {}

    public sealed interface Event {}

    public record Reserved(String id, int item) implements Event {}

    public record Expired(String id) implements Event {}

    private final DataSource database;

    OrderEvents(DataSource database) {
        this.database = database;
    }

    private static List<Event> reserve(String channel, Place order) {
        Entry.store(channel, order.id());
        return IntStream.range(0, order.items())
                .<Event>mapToObj(item -> new Reserved(order.id(), item))
                .toList();
    }

    @Incoming("listed")
    @Outgoing("listed-out")
    @Transactional
    @Nullable
    List<Event> listed(Command command) throws SQLException {
        if (command instanceof Place order) {
            return order.items() < 0 ? null : reserve("listed", order);
        }
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("SELECT 1 / 0");
        } catch (SQLException hidden) {
            return List.of();
        }
        throw new AssertionError("PostgreSQL has divided by 0");
    }

    /** The work happens only when the stream has a subscriber. */
    private static Multi<Event> stream(String channel, Command command) {
        return Multi.createFrom().deferred(() -> {
            if (command instanceof Place order) {
                return Multi.createFrom().iterable(reserve(channel, order));
            }
            return Multi.createFrom()
                    .iterable(reserve(channel, new Place("broken", 1)))
                    .onCompletion()
                    .failWith(new IllegalStateException("broken"));
        });
    }

    @Incoming("streamed")
    @Outgoing("streamed-out")
    @Transactional
    Multi<Event> streamed(Command command) {
        return stream("streamed", command);
    }

    /** Nothing injects this bean, and Quarkus' messaging does not see its only method. */
    @ApplicationScoped
    @Transactional
    static class Plain {
        @Incoming("streamed-plain")
        @Outgoing("streamed-plain-out")
        Multi<Event> streamed(Command command) {
            return stream("streamed-plain", command);
        }
    }

    @Incoming("optional")
    @Outgoing("optional-out")
    @Transactional
    Optional<Record<String, Event>> optional(Command command) {
        return reserve("optional", (Place) command).stream().findFirst().map(event -> Record.of("own", event));
    }

    @Incoming("deferred")
    @Outgoing("deferred-out")
    @Transactional
    List<Message<Event>> deferred(List<Command> commands) {
        return commands.stream()
                .map(Place.class::cast)
                .flatMap(order -> List.<Message<Event>>of(
                        Message.<Event>of(new Expired(order.id()))
                                .addMetadata(ScheduledDelivery.at(Instant.now().plusSeconds(3_600))
                                        .withId("expire-" + order.id())),
                        Message.of(new Reserved(order.id(), 0)))
                        .stream())
                .toList();
    }
}
