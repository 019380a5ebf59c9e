package io.rowlock.broker.outbox.attach;

import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.CredentialCipher;
import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.outbox.OutboxRelay;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.database.DatabaseOperation;
import io.rowlock.protocol.message.AlterDatabaseRequest;
import io.rowlock.protocol.message.AlterDatabaseResponse;
import io.rowlock.protocol.message.DescribeDatabasesResponse.DescribedDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves AlterDatabase, on the node that receives it. A change is one metadata transaction, which fails if another change has
 * invalidated its checks. The client then repeats the request. Thread-safe and non-blocking.
 *
 * <p>An attachment installs the functions before it stores the entry, so a crash in between leaves only the functions.
 * The response waits until the running nodes have applied the entry and have its key. Requests need {@code
 * rowlock.defaults.version=1}, because a node of release 1.2.0 would delete a topic without looking for the database's
 * consumers.
 */
final class DatabaseChanges {

    private static final System.Logger LOG = System.getLogger(DatabaseChanges.class.getName());
    private static final int DATABASES_MAX = 100;

    /** Each request has connections and threads of its own. */
    private static final int REQUESTS_MAX = 4;

    /** A message may repeat a name from the request, and must fit a string of the protocol. */
    private static final int MESSAGE_LENGTH_MAX = 4_000;

    private final BrokerContext node;
    private final DatabaseDriver driver;
    private final CredentialCipher cipher;
    private final DatabaseSurvey survey;
    private final AttachmentCheck check;
    private final Semaphore requests = new Semaphore(REQUESTS_MAX);

    DatabaseChanges(BrokerContext node, DatabaseDriver driver, CredentialCipher cipher, LocalDatabases local) {
        this.node = node;
        this.driver = driver;
        this.cipher = cipher;
        this.survey = new DatabaseSurvey(node);
        this.check = new AttachmentCheck(node, survey, local);
    }

    /** Never fails. */
    CompletionStage<AlterDatabaseResponse> alter(DatabaseOperation operation, AlterDatabaseRequest request) {
        if (!requests.tryAcquire()) {
            return CompletableFuture.completedFuture(
                    error(DatabaseException.retriable("this node is changing " + REQUESTS_MAX + " databases already")));
        }
        return node.access()
                .catchUp()
                .thenCompose(current -> {
                    Map<String, DatabaseDefinition> before = DatabaseDefinition.in(node.image());
                    return survey.describe()
                            .thenCompose(found -> new Change(request, before, found.databases()).run(operation));
                })
                .exceptionally(DatabaseChanges::error)
                .whenComplete((response, failure) -> requests.release());
    }

    private static AlterDatabaseResponse error(Throwable failure) {
        Throwable cause = Stages.cause(failure);
        ErrorCode error = ErrorCode.REQUEST_TIMED_OUT;
        if (cause instanceof DatabaseException known) {
            error = known.error();
        } else if (!(cause instanceof MetadataUnavailableException)) {
            LOG.log(System.Logger.Level.ERROR, "A change of an attached database has failed", cause);
            error = ErrorCode.UNKNOWN_SERVER_ERROR;
        }
        String message = DatabaseException.reason(cause);
        return error(error, message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX)));
    }

    static AlterDatabaseResponse error(ErrorCode error, @Nullable String message) {
        return new AlterDatabaseResponse().setErrorCode(error.code()).setErrorMessage(message);
    }

    /** One request. Its stages run one after the other. */
    private final class Change {

        private final AlterDatabaseRequest request;
        private final String name;
        private final Map<String, DatabaseDefinition> before;
        private final List<DescribedDatabase> attached;
        private final @Nullable DatabaseDefinition stored;
        private final @Nullable DatabaseLogin storedLogin;
        private final List<String> changes = new ArrayList<>();
        private final List<String> notes = new ArrayList<>();

        Change(AlterDatabaseRequest request, Map<String, DatabaseDefinition> before, List<DescribedDatabase> attached) {
            this.request = request;
            this.name = request.name();
            this.before = before;
            this.attached = attached;
            this.stored = before.get(name);
            this.storedLogin = stored == null
                    ? null
                    : DatabaseLogin.decrypt(stored, cipher).orElse(null);
        }

        CompletionStage<AlterDatabaseResponse> run(DatabaseOperation operation) {
            if (!survey.isSupportedByAllNodes()) {
                throw new DatabaseException(
                        ErrorCode.UNSUPPORTED_VERSION,
                        "this needs the feature level " + Feature.SAFE_DEFAULTS.featureName()
                                + "=1. Upgrade all nodes, and see rowlock cluster features");
            }
            if (isInSettings() && (operation != DatabaseOperation.DETACH || stored == null)) {
                throw DatabaseException.invalid("a node's settings attach it, as rowlock.outbox.sources." + name
                        + ". Remove them, and restart the nodes one at a time");
            }
            CompletionStage<?> done = switch (operation) {
                case ATTACH -> attach();
                case DETACH -> detach(existing());
                case PAUSE -> pause(existing());
                case RESUME -> resume(existing());
            };
            return done.thenApply(any -> new AlterDatabaseResponse()
                    .setCreated(stored == null)
                    .setChanges(changes)
                    .setNotes(notes));
        }

        private boolean isInSettings() {
            return attached.stream().anyMatch(each -> each.name().equals(name) && each.inSettings());
        }

        private DatabaseDefinition existing() {
            if (stored == null) {
                throw new DatabaseException(
                        ErrorCode.RESOURCE_NOT_FOUND,
                        "no database with this name is attached. Run rowlock database list");
            }
            return stored;
        }

        private CompletionStage<?> attach() {
            Attachment wanted = Attachment.of(request, stored, storedLogin);
            if (stored == null && before.size() >= DATABASES_MAX) {
                throw DatabaseException.invalid("a cluster has at most " + DATABASES_MAX + " attached databases");
            }
            if (stored != null
                    && !stored.owner().isEmpty()
                    && !stored.owner().equals(wanted.definition().owner())
                    && !request.force()) {
                throw DatabaseException.invalid("the owner " + stored.owner()
                        + " declares this database. Remove it from one set of files, or pass --take-over");
            }
            if (wanted.definition().paused()) {
                notes.add("The database " + name + " stays paused. To serve it, run rowlock database resume " + name
                        + ".");
            }
            CompletionStage<?> done = serve(wanted);
            // An application's database that is down must not stop a pipeline that leaves it as it is.
            return stored != null && request.validateOnly() && wanted.changes().isEmpty()
                    ? done.handle((any, failure) -> failure != null
                            && notes.add("The database " + name + " is attached as declared, but its check has failed: "
                                    + DatabaseException.reason(failure) + "."))
                    : done;
        }

        private CompletionStage<?> resume(DatabaseDefinition paused) {
            if (storedLogin == null) {
                throw DatabaseException.invalid(LocalDatabases.missingPassword(paused));
            }
            return serve(new Attachment(
                    paused.withPaused(false), storedLogin, paused.paused() ? List.of("state") : List.of()));
        }

        /** A paused database may belong to another cluster, so only resuming it installs the functions. */
        private CompletionStage<?> serve(Attachment wanted) {
            AttachedDatabase database = driver.of(wanted.login());
            DatabaseDefinition definition = wanted.definition();
            changes.addAll(wanted.changes());
            return check.run(wanted, database, attached, request.force()).thenCompose(state -> {
                boolean prepares = !state.isReplica() && !definition.paused();
                if (prepares && state.needsFunctions()) {
                    changes.add("functions");
                }
                if (state.isReplica()) {
                    notes.add("The server of " + name + " is a replica, so the nodes wait for its promotion."
                            + " It receives the functions and the grants from its primary.");
                }
                if (request.validateOnly()) {
                    return CompletableFuture.completedFuture(null);
                }
                CompletionStage<Void> prepared = prepares
                        ? database.prepare(
                                definition.grantedRoles(),
                                node.image().clusterId(),
                                OutboxRelay.mayHavePredecessor(node.image()))
                        : CompletableFuture.completedFuture(null);
                return prepared.thenCompose(done -> wanted.login().equals(storedLogin)
                                ? CompletableFuture.completedFuture(definition)
                                : wanted.login().encryptInto(definition, cipher))
                        .thenCompose(encrypted -> commit(encrypted::storeIn, true));
            });
        }

        private CompletionStage<?> pause(DatabaseDefinition running) {
            if (!running.paused()) {
                changes.add("state");
            }
            return request.validateOnly()
                    ? CompletableFuture.completedFuture(null)
                    : commit(running.withPaused(true)::storeIn, false);
        }

        private CompletionStage<?> detach(DatabaseDefinition definition) {
            AttachedDatabase database = storedLogin == null ? null : driver.of(storedLogin);
            CompletionStage<String> waiting = database == null
                    ? CompletableFuture.failedFuture(
                            DatabaseException.invalid(LocalDatabases.missingPassword(definition)))
                    : database.waitingRecords();
            return waiting.handle((records, failure) -> {
                        if (failure != null) {
                            rejectUnlessForced("its outbox cannot be checked: " + DatabaseException.reason(failure));
                        } else if (!records.isEmpty()) {
                            rejectUnlessForced("it has " + records + ", which would never arrive. Stop the application,"
                                    + " and see the views v_outbox_backlog, v_outbox_parked and v_scheduled");
                        }
                        return failure == null;
                    })
                    .thenCompose(isReachable -> request.validateOnly()
                            ? CompletableFuture.completedFuture(null)
                            : commit(definition::removeFrom, false)
                                    .thenCompose(removed -> release(isReachable ? database : null)));
        }

        private void rejectUnlessForced(String reason) {
            if (!request.force()) {
                throw DatabaseException.invalid(
                        reason + ". To detach it anyway, run rowlock database detach with --force");
            }
        }

        /** The relays have stopped. An application that still runs may have written rows since the first count. */
        private CompletionStage<Boolean> release(@Nullable AttachedDatabase database) {
            if (isInSettings()) {
                return CompletableFuture.completedFuture(notes.add("A node's settings still attach " + name + "."));
            }
            if (database == null) {
                return CompletableFuture.completedFuture(notes.add("The outbox of " + name + " was not checked."));
            }
            return database.release(node.image().clusterId())
                    .thenCompose(released -> database.waitingRecords())
                    .handle((records, failure) -> failure != null
                            ? notes.add("The last check of " + name + " has failed: "
                                    + DatabaseException.reason(failure) + ".")
                            : !records.isEmpty()
                                    && notes.add("The database " + name + " has " + records
                                            + ", which no node relays until you attach it again."));
        }

        private CompletionStage<Void> commit(Consumer<EntryEditor> change, boolean hasPassword) {
            return node.access()
                    .transact(entries -> {
                        boolean isUnchanged =
                                entries.get(DatabaseDefinition.STORED).equals(before);
                        if (isUnchanged) {
                            change.accept(entries);
                        }
                        return isUnchanged;
                    })
                    .thenCompose(committed -> {
                        if (!committed) {
                            throw DatabaseException.retriable("another request has changed the databases meanwhile");
                        }
                        return survey.awaitApplied(name, hasPassword);
                    })
                    .thenAccept(notes::addAll);
        }
    }
}
