package io.rowlock.broker.outbox.attach;

import io.rowlock.broker.outbox.OutboxRelay;
import io.rowlock.broker.outbox.source.OutboxSource;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Runs the relays of a node. Each change replaces what the name had before. Thread-safe and non-blocking. */
public interface RelayHost {

    /** Starts a relay, which closes the source at its end. */
    void serve(String name, OutboxSource source);

    /** Stops the relay, but keeps the database's consumers known. */
    void suspend(String name, String reason);

    void remove(String name);

    @Nullable
    OutboxRelay relay(String name);

    /** Completes when the relays that earlier calls have stopped no longer use their databases. */
    CompletionStage<Void> settled();
}
