package io.rowlock.connector.sql;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of transaction in which an outbox channel can write.
 *
 * @param jdbc throws {@link IllegalArgumentException} if the channel has only reactive transactions
 */
public record OutboxDatabases(
        Supplier<JdbcDatabase> jdbc, @Nullable ReactiveDatabase reactive) {

    /** Returns the database for work outside the sender's transaction. */
    public Database any() {
        return reactive == null ? jdbc.get() : reactive;
    }
}
