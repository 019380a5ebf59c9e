package io.rowlock.broker.outbox.attach;

import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.DescribeDatabasesRequest;
import io.rowlock.protocol.message.DescribeDatabasesResponse;
import io.rowlock.protocol.message.DescribeDatabasesResponse.DescribedDatabase;
import io.rowlock.protocol.message.ProbeDatabaseRequest;
import io.rowlock.protocol.message.ProbeDatabaseResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;

/** Queries all running nodes about the applications' databases. Thread-safe and non-blocking. */
record DatabaseSurvey(BrokerContext node) {

    private static final Duration DESCRIBE_TIMEOUT = Duration.ofSeconds(3);

    /** Longer than the driver waits for a login. */
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration KEY_POLL_INTERVAL = Duration.ofMillis(100);
    private static final int KEY_POLLS_MAX = 30;

    /** Nodes of release 1.2.0 know neither the stored databases nor the requests about them. */
    boolean isSupportedByAllNodes() {
        return FeatureLevels.finalizedIn(node.image()).isEnabled(Feature.SAFE_DEFAULTS);
    }

    private List<Integer> runningNodes() {
        return node.image().nodes().stream()
                .filter(each -> each.isServing() || each.id() == node.id())
                .map(NodeInfo::id)
                .sorted()
                .toList();
    }

    /** Never fails. Each node that responds has first applied the metadata that this node has. */
    CompletionStage<DescribeDatabasesResponse> describe() {
        DescribeDatabasesRequest request =
                new DescribeDatabasesRequest().setMetadataVersion(node.image().version());
        return Stages.forEach(runningNodes(), id -> describe(id, request)).thenApply(DatabaseSurvey::merge);
    }

    private CompletionStage<DescribeDatabasesResponse> describe(int id, DescribeDatabasesRequest request) {
        DescribeDatabasesResponse unreachable = new DescribeDatabasesResponse().setUnreachableNodes(List.of(id));
        return id == node.id() || isSupportedByAllNodes()
                ? node.peers()
                        .send(id, ApiKey.DESCRIBE_DATABASES, request, DescribeDatabasesResponse.class, DESCRIBE_TIMEOUT)
                        .exceptionally(failure -> unreachable)
                : CompletableFuture.completedFuture(unreachable);
    }

    private static DescribeDatabasesResponse merge(List<DescribeDatabasesResponse> responses) {
        Map<String, DescribedDatabase> byName = new TreeMap<>();
        responses.forEach(response ->
                response.databases().forEach(each -> byName.merge(each.name(), each, DatabaseSurvey::merge)));
        return new DescribeDatabasesResponse()
                .setDatabases(List.copyOf(byName.values()))
                .setUnreachableNodes(responses.stream()
                        .flatMap(response -> response.unreachableNodes().stream())
                        .toList());
    }

    private static DescribedDatabase merge(DescribedDatabase first, DescribedDatabase second) {
        return (second.inSettings() && !first.inSettings() ? second : first)
                .setLacksPassword(first.lacksPassword() || second.lacksPassword())
                .setRelayNode(Math.max(first.relayNode(), second.relayNode()))
                .setProblem(first.problem().isEmpty() ? second.problem() : first.problem());
    }

    /**
     * Waits until the running nodes have applied a change, and briefly until they have the key of the database's password. The key then
     * survives the loss of this node's disk.
     *
     * @return a note for each thing that is not confirmed
     */
    CompletionStage<List<String>> awaitApplied(String name, boolean hasPassword) {
        return awaitApplied(name, hasPassword, KEY_POLLS_MAX);
    }

    private CompletionStage<List<String>> awaitApplied(String name, boolean hasPassword, int polls) {
        return describe().thenCompose(found -> {
            Optional<DescribedDatabase> withoutKey = found.databases().stream()
                    .filter(each -> hasPassword && each.name().equals(name) && each.lacksPassword())
                    .findAny();
            if (withoutKey.isPresent() && polls > 0 && found.unreachableNodes().isEmpty()) {
                return Stages.atMost(new CompletableFuture<>(), KEY_POLL_INTERVAL, node.scheduler())
                        .thenCompose(paused -> awaitApplied(name, true, polls - 1));
            }
            List<String> notes = new ArrayList<>();
            withoutKey.ifPresent(
                    each -> notes.add("A node has not received the password's key yet. Run rowlock doctor."));
            node.image().nodes().stream()
                    .filter(each ->
                            !each.isServing() || found.unreachableNodes().contains(each.id()))
                    .forEach(each -> notes.add(
                            "Node " + each.id() + " is down or unreachable, and applies the change when it returns."));
            return CompletableFuture.completedFuture(notes);
        });
    }

    /** Has every running node log in with the role. Returns the {@linkplain AttachedDatabase#identify identity} that each has found. */
    CompletionStage<Map<Integer, String>> logIn(String url, String username, String password) {
        ProbeDatabaseRequest request =
                new ProbeDatabaseRequest().setUrl(url).setUsername(username).setPassword(password);
        Map<Integer, String> identities = new ConcurrentSkipListMap<>();
        return Stages.forEach(
                        runningNodes(),
                        id -> node.peers()
                                .send(id, ApiKey.PROBE_DATABASE, request, ProbeDatabaseResponse.class, LOGIN_TIMEOUT)
                                .handle((response, failure) -> {
                                    if (failure != null) {
                                        throw DatabaseException.retriable("node " + id
                                                + " has not confirmed its login: " + OutageLogger.reason(failure));
                                    }
                                    if (response.errorMessage() != null) {
                                        throw DatabaseException.invalid("node " + id + " cannot log in as " + username
                                                + ": " + response.errorMessage());
                                    }
                                    identities.put(id, response.identity());
                                    return id;
                                }))
                .thenApply(all -> identities);
    }
}
