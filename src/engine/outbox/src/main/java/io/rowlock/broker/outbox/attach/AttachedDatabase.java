package io.rowlock.broker.outbox.attach;

import io.rowlock.broker.outbox.source.OutboxSource;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * An application's database, with the nodes' login. Each stage uses a connection of its own, and fails with a {@link DatabaseException}.
 * Thread-safe and non-blocking.
 */
public interface AttachedDatabase {

    /**
     * The state of a database that the nodes' role can serve.
     *
     * @param isReplica whether the server is a read-only standby
     * @param needsFunctions whether Rowlock's functions are missing or outdated
     * @param lastClusterId the cluster that has relayed the outbox last and has not detached the database, or empty
     * @param isRelayed whether that cluster's lease is valid
     */
    record State(boolean isReplica, boolean needsFunctions, String lastClusterId, boolean isRelayed) {}

    /** The login without its passwords, and with a URL that has no secret. */
    DatabaseLogin shown();

    /** Creates the source for a relay. It connects with its first call. */
    OutboxSource openSource();

    /** Logs in. Two results are equal if the same server process has served the same database, whatever the URLs were. */
    CompletionStage<String> identify();

    /** Changes nothing. Fails if the nodes' role cannot serve the database, or if one of the roles does not exist. */
    CompletionStage<State> inspect(List<String> roles);

    /**
     * Installs missing or outdated functions, and grants the roles access, in one transaction. Fails if the relay would reject the
     * database as a copy.
     *
     * @param mayHavePredecessor as for {@link OutboxSource#claim}
     */
    CompletionStage<Void> prepare(List<String> roles, String clusterId, boolean mayHavePredecessor);

    /** Describes the committed records that no topic has yet, as in "2 outbox rows". Empty if there are none, and on a replica. */
    CompletionStage<String> waitingRecords();

    /** Removes this cluster's lease, so that another cluster can attach the database. */
    CompletionStage<Void> release(String clusterId);
}
