package io.rowlock.broker.security.api;

import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.cluster.security.RestoreLock;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.security.api.acl.AclApis;
import io.rowlock.broker.security.api.declaration.DeclarationApis;
import io.rowlock.broker.security.api.quota.QuotaApis;
import io.rowlock.broker.security.api.sasl.SaslApis;
import io.rowlock.broker.security.peer.AuthenticatedNetwork;
import io.rowlock.broker.security.peer.PeerAuthenticator;
import io.rowlock.broker.security.sasl.Authenticator;
import io.rowlock.broker.security.sasl.InitialUser;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.message.RotateClusterSecretRequest;
import io.rowlock.protocol.message.RotateClusterSecretResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Logins, and the APIs and metrics of users, ACLs, quotas and the cluster secret. */
public final class SecurityAssembly implements FeatureAssembly {

    private final BrokerContext node;
    private final Authenticator authenticator;

    public SecurityAssembly(BrokerContext node, DelegationTokenAssembly tokens) {
        this.node = node;
        this.authenticator = new Authenticator(
                new PeerAuthenticator(node.id(), node::image, node.clock()),
                tokens.logins(),
                node.staticSettings().sasl(),
                node::image,
                node.clock(),
                node.threads().logins(),
                node.threads().jwksFetches());
        node.peers()
                .serve(
                        ApiKey.ROTATE_CLUSTER_SECRET,
                        (RotateClusterSecretRequest request) ->
                                CompletableFuture.completedFuture(RotateClusterSecretHandler.describe(node.image())));
    }

    @Override
    public void start() {
        node.metadata().addListener(authenticator.peers()::onChange);
    }

    public Authenticator authenticator() {
        return authenticator;
    }

    /** Returns a network whose connections are authenticated with the cluster secret, as peer listeners require. */
    public PeerNetwork authenticated(PeerNetwork network) {
        return new AuthenticatedNetwork(network, authenticator.peers(), node.clock());
    }

    @Override
    public void serve(ApiRegistry apis) {
        MetadataStore store = node.stores().metadata();
        MetadataUpdates updates = new MetadataUpdates(node::applied);
        LockoutGuard guard = new LockoutGuard(node.authorizer(), node::image);
        SaslApis.register(apis.table(), authenticator, node::image, store, updates, guard);
        AclApis.register(apis.table(), node::image, store, updates, guard);
        QuotaApis.register(apis.table(), node::image, store, updates);
        DeclarationApis.register(
                apis.table(),
                () -> node.access().catchUp().thenApply(caughtUp -> node.image()),
                node.threads().readers(),
                store,
                updates,
                guard);
        apis.serveAudited(
                ApiKey.ROTATE_CLUSTER_SECRET,
                AuthorizationRule.cluster(
                        AclOperation.ALTER, (request, error) -> RotateClusterSecretHandler.error(error, null)),
                SecurityAssembly::audit,
                new RotateClusterSecretHandler(
                        node::image, node.access()::catchUp, store, updates, node.peers(), node.clock()));
    }

    private static void audit(
            RotateClusterSecretRequest request, RotateClusterSecretResponse response, ChangeAudit.Attempts attempts) {
        if (response.changed() || (request.afterMs() >= 0 && response.errorCode() != 0)) {
            attempts.add(response.errorCode(), () -> ("rotate cluster secret " + response.stage()).strip());
        }
    }

    @Override
    public void read(MetricSink sink) {
        node.quotas()
                .readThrottles(
                        (key, count) -> sink.value(BrokerMetrics.QUOTA_THROTTLES, count.longValue(), key.keyName()));
        sink.value(BrokerMetrics.SUPER_USERS_ONLY, RestoreLock.isLocked(node.image()) ? 1 : 0);
        authenticator.read(sink);
        node.authorizer()
                .readDenials((api, count) ->
                        sink.value(BrokerMetrics.AUTHORIZATION_DENIALS, count.longValue(), api.apiName()));
    }

    /** Creates those of the users that do not exist, and completes when this node knows them. */
    public CompletionStage<Void> createMissing(List<InitialUser> users, Executor steps) {
        CompletionStage<Void> created = CompletableFuture.completedFuture(null);
        for (InitialUser user : users) {
            created = created.thenComposeAsync(
                            previous -> user.createIfMissing(node.stores().metadata()), steps)
                    .thenCompose(node.metadata()::awaitVersion);
        }
        return created;
    }
}
