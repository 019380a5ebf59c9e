package io.rowlock.broker.outbox.attach;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.CredentialCipher;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.database.DatabaseOperation;
import io.rowlock.protocol.message.AlterDatabaseRequest;
import io.rowlock.protocol.message.AlterDatabaseResponse;
import io.rowlock.protocol.message.DescribeDatabasesRequest;
import io.rowlock.protocol.message.DescribeDatabasesResponse;
import io.rowlock.protocol.message.ProbeDatabaseRequest;
import io.rowlock.protocol.message.ProbeDatabaseResponse;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applications' databases: the APIs that attach and describe them, and this node's relay for each. */
public final class DatabaseAssembly implements FeatureAssembly {

    private static final String UNSUPPORTED = "an embedded broker attaches databases only with attachOutbox";

    private record Running(DatabaseDriver driver, LocalDatabases local, DatabaseChanges changes, KeyRenewal renewal) {}

    private final BrokerContext node;
    private final CredentialCipher cipher;
    private final Supplier<@Nullable DatabasePorts> hostPorts;

    private volatile @Nullable Running running;

    /** @param hostPorts available once the broker starts. It supplies null if the host cannot store passwords */
    public DatabaseAssembly(BrokerContext node, CredentialCipher cipher, Supplier<@Nullable DatabasePorts> hostPorts) {
        this.node = node;
        this.cipher = cipher;
        this.hostPorts = hostPorts;
        node.peers().serve(ApiKey.DESCRIBE_DATABASES, this::describeLocally);
        node.peers().serve(ApiKey.PROBE_DATABASE, this::probe);
    }

    private CompletionStage<DescribeDatabasesResponse> describeLocally(DescribeDatabasesRequest request) {
        Running parts = running;
        return parts == null
                ? CompletableFuture.completedFuture(new DescribeDatabasesResponse())
                : parts.local()
                        .describe(request.metadataVersion())
                        .thenApply(new DescribeDatabasesResponse()::setDatabases);
    }

    private CompletionStage<ProbeDatabaseResponse> probe(ProbeDatabaseRequest request) {
        Running parts = running;
        DatabaseLogin login =
                new DatabaseLogin("probe", request.url(), request.username(), request.password(), "", "", "");
        ProbeDatabaseResponse response = new ProbeDatabaseResponse();
        return parts == null
                ? CompletableFuture.completedFuture(response.setErrorMessage(UNSUPPORTED))
                : Stages.call(() -> parts.driver().of(login).identify())
                        .thenApply(response::setIdentity)
                        .exceptionally(failure -> response.setErrorMessage(DatabaseException.reason(failure)));
    }

    @Override
    public void serve(ApiRegistry apis) {
        apis.<AlterDatabaseRequest, AlterDatabaseResponse>serveAudited(
                ApiKey.ALTER_DATABASE,
                AuthorizationRule.cluster(AclOperation.ALTER, (request, error) -> DatabaseChanges.error(error, null)),
                DatabaseAssembly::audit,
                (context, request, reply) -> alter(request).thenAccept(reply));
        apis.<DescribeDatabasesRequest, DescribeDatabasesResponse>serve(
                ApiKey.DESCRIBE_DATABASES,
                AuthorizationRule.cluster(
                        AclOperation.DESCRIBE,
                        (request, error) -> new DescribeDatabasesResponse().setErrorCode(error.code())),
                (context, request, reply) -> new DatabaseSurvey(node).describe().thenAccept(reply));
    }

    private CompletionStage<AlterDatabaseResponse> alter(AlterDatabaseRequest request) {
        Running parts = running;
        DatabaseOperation operation = DatabaseOperation.forCode(request.operation());
        if (parts == null || operation == null) {
            return CompletableFuture.completedFuture(DatabaseChanges.error(
                    ErrorCode.INVALID_REQUEST,
                    operation == null ? "unknown operation " + request.operation() : UNSUPPORTED));
        }
        return parts.changes().alter(operation, request);
    }

    /** Only a successful request has a URL that was checked for passwords. */
    private static void audit(
            AlterDatabaseRequest request, AlterDatabaseResponse response, ChangeAudit.Attempts attempts) {
        DatabaseOperation operation = DatabaseOperation.forCode(request.operation());
        if (operation != null && !request.validateOnly()) {
            boolean showsLogin = operation == DatabaseOperation.ATTACH && response.errorCode() == 0;
            attempts.add(
                    response.errorCode(),
                    () -> operation.name().toLowerCase(Locale.ROOT) + " database " + request.name()
                            + (showsLogin ? " url=" + request.url() + " username=" + request.username() : "")
                            + (showsLogin && request.principal() != null ? " principal=" + request.principal() : "")
                            + (response.changes().isEmpty() ? "" : " changes " + response.changes())
                            + (request.force() ? " forced" : ""));
        }
    }

    /** The databases are known before the first client can delete a topic, and before retention runs. */
    @Override
    public void start() {
        DatabasePorts ports = hostPorts.get();
        if (ports == null) {
            return;
        }
        LocalDatabases local = new LocalDatabases(node, ports, cipher);
        KeyRenewal renewal = new KeyRenewal(node, cipher);
        Runnable update = () -> {
            local.update();
            renewal.start();
        };
        cipher.onNewKeys(update);
        node.metadata().addListener((previous, next, delta) -> {
            if (!DatabaseDefinition.in(previous).equals(DatabaseDefinition.in(next))) {
                update.run();
            }
        });
        running = new Running(ports.driver(), local, new DatabaseChanges(node, ports.driver(), cipher, local), renewal);
    }

    /** Null unless this node serves the database now. */
    public @Nullable AttachedDatabase served(String name) {
        Running parts = running;
        return parts == null ? null : parts.local().served(name);
    }

    @Override
    public void read(MetricSink sink) {
        Running parts = running;
        if (parts != null) {
            parts.local().read(sink);
        }
    }

    @Override
    public void report(AlertSink alerts) {
        Running parts = running;
        if (parts != null) {
            parts.local().report(alerts);
            parts.renewal().report(alerts);
        }
    }

    @Override
    public void stop() {
        Running parts = running;
        if (parts != null) {
            parts.renewal().stop();
        }
    }
}
