package io.rowlock.broker.simulation.outbox;

import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.outbox.source.Sink;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** An application's database, either in PostgreSQL or simulated. Each test begins with an empty one. */
public interface DatabaseFixture {

    /** A transaction of the application that is still open. */
    interface OpenTransaction {
        void end(boolean commit);
    }

    /** A relay's connection. Each call opens another one. */
    OutboxSource connect();

    <T> T await(CompletionStage<T> call);

    /** Commits a call of {@code rowlock.produce}, and returns the row's id. */
    long produce(String topic, String key, int valueBytes);

    /** Commits a call of {@code rowlock.schedule}, with the key as the record's id. */
    void schedule(String key, Duration delay, int valueBytes);

    /** Calls {@code rowlock.cancel} for a record that is scheduled. */
    OpenTransaction cancel(String key);

    /** Discards each parked row of the outbox and of the sinks. */
    void discardParked();

    /** Continues on another server, which has all commits. */
    void failOver();

    /** Sets the position of the group {@code sql} in partition 0. */
    void setPosition(String topic, long offset);

    /** @param mode of a table or an inbox */
    void addSink(String topic, Sink.Mode mode);
}
