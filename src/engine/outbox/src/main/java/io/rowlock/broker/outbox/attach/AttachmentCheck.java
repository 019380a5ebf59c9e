package io.rowlock.broker.outbox.attach;

import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.cluster.backup.RestoreOrigin;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeDatabasesResponse.DescribedDatabase;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Checks that the nodes can serve a database, and that nobody else does. It changes nothing, and fails with a {@link DatabaseException}. */
record AttachmentCheck(BrokerContext node, DatabaseSurvey survey, LocalDatabases local) {

    /**
     * @param attached what the running nodes have now
     * @param takesOver whether the operator confirms that the cluster which served the database last no longer does
     */
    CompletionStage<AttachedDatabase.State> run(
            Attachment wanted, AttachedDatabase database, List<DescribedDatabase> attached, boolean takesOver) {
        DatabaseLogin login = wanted.login();
        return survey.logIn(login.url(), login.username(), login.password())
                .thenCompose(identities -> logInAsTableOwner(login)
                        .thenCompose(
                                done -> database.inspect(wanted.definition().grantedRoles()))
                        .thenCompose(state -> {
                            if (state.isReplica()) {
                                requireStandbyCluster();
                            } else {
                                requireOneDatabase(identities);
                            }
                            if (!state.isReplica() && !wanted.definition().paused()) {
                                requireNoOtherCluster(state, takesOver);
                            }
                            return compareWithAttached(login, identities.values(), attached)
                                    .thenApply(done -> state);
                        }));
    }

    private CompletionStage<?> logInAsTableOwner(DatabaseLogin login) {
        return login.tableOwner().isEmpty()
                ? CompletableFuture.completedFuture(null)
                : survey.logIn(login.url(), login.tableOwner(), login.tableOwnerPassword());
    }

    /** A standby cluster's databases are replicas until its promotion. */
    private void requireStandbyCluster() {
        if (node.image().topics().stream().noneMatch(topic -> LinkedTopic.isLinked(topic.configs()))) {
            throw DatabaseException.invalid("the server is a read-only replica. Name the primary in the URL."
                    + " Only a standby cluster with mirror topics attaches a replica");
        }
    }

    private static void requireOneDatabase(Map<Integer, String> identities) {
        if (Set.copyOf(identities.values()).size() > 1) {
            throw DatabaseException.invalid("the URL leads the nodes " + identities.keySet()
                    + " to different databases. Use a host name that means the same server on all of them");
        }
    }

    /** Two clusters would take turns, and each would receive a part of the rows. */
    private void requireNoOtherCluster(AttachedDatabase.State state, boolean takesOver) {
        String other = state.lastClusterId();
        if (other.isEmpty() || other.equals(node.image().clusterId())) {
            return;
        }
        if (state.isRelayed()) {
            throw DatabaseException.invalid(
                    "the cluster " + other + " relays this database's outbox. Detach the database there first");
        }
        if (!takesOver && !isSuccessorOf(other)) {
            throw DatabaseException.invalid(
                    "the cluster " + other + " has relayed this database's outbox, and may only be"
                            + " down or have paused it. Detach the database there. If that cluster will not use it again, pass --take-over");
        }
    }

    private boolean isSuccessorOf(String clusterId) {
        return node.image()
                .entries()
                .get(RestoreOrigin.STORED)
                .filter(origin -> origin.clusterId().equals(clusterId))
                .isPresent();
    }

    /** Two relays of one node would take the lease from each other, and could write the rows as different principals. */
    private CompletionStage<?> compareWithAttached(
            DatabaseLogin login, Collection<String> identities, List<DescribedDatabase> attached) {
        if (attached.stream()
                .anyMatch(each -> each.name().equals(login.name()) && each.url().equals(login.url()))) {
            return CompletableFuture.completedFuture(null);
        }
        for (DescribedDatabase other : attached) {
            if (!other.name().equals(login.name()) && addressOf(other.url()).equals(addressOf(login.url()))) {
                throw attachedAs(other.name());
            }
        }
        // A database that this node cannot reach now is not the one that it has just reached, unless only its login is
        // broken.
        return Stages.forEach(
                local.withLogin().entrySet(),
                other -> other.getValue()
                        .identify()
                        .handle((identity, unreachable) ->
                                Optional.ofNullable(identity).map(identities::contains))
                        .thenCompose(isSame -> {
                            boolean hasSameName = other.getKey().equals(login.name());
                            if (!hasSameName && isSame.orElse(false)) {
                                throw attachedAs(other.getKey());
                            }
                            return hasSameName && !isSame.orElse(true)
                                    ? other.getValue()
                                            .waitingRecords()
                                            .thenApply(AttachmentCheck::requireNoneLeftBehind)
                                    : CompletableFuture.completedFuture("");
                        }));
    }

    private static String requireNoneLeftBehind(String waiting) {
        if (!waiting.isEmpty()) {
            throw DatabaseException.invalid("the URL leads to another database, and the present one still has "
                    + waiting + ". If the new one is its copy, first run rowlock database detach with --force");
        }
        return waiting;
    }

    private static String addressOf(String url) {
        return url.split("\\?", 2)[0];
    }

    private static DatabaseException attachedAs(String name) {
        return new DatabaseException(
                ErrorCode.DUPLICATE_RESOURCE,
                "this database is already attached as " + name + ". Use that name, or detach it first");
    }
}
