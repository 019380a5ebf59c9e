package io.rowlock.broker.security.api.sasl;

import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.access.OrphanedRights;
import io.rowlock.broker.access.acl.Administrators;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.security.api.LockoutGuard;
import io.rowlock.broker.security.sasl.ScramChanges;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterUserScramCredentialsRequest;
import io.rowlock.protocol.message.AlterUserScramCredentialsResponse;
import io.rowlock.protocol.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * AlterUserScramCredentials, version 0. The response has one result for each user.
 *
 * <p>A salted password of the wrong length returns {@code UNACCEPTABLE_CREDENTIAL}, because no login could match it.
 * Kafka stores it.
 */
record AlterUserScramCredentialsHandler(MetadataStore store, MetadataUpdates updates, LockoutGuard guard, Clock clock)
        implements ApiHandler<AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponse> {

    private static final int MAX_CHANGES = 10_000;

    @Override
    public void handle(
            RequestContext context,
            AlterUserScramCredentialsRequest request,
            Consumer<AlterUserScramCredentialsResponse> reply) {
        if (request.deletions().size() + request.upsertions().size() > MAX_CHANGES) {
            reply.accept(error(request, ErrorCode.POLICY_VIOLATION, "More than " + MAX_CHANGES + " changes."));
            return;
        }
        ScramChanges changes =
                new ScramChanges(new OrphanedRights.Author(context.principal().toString(), clock.wallMillis()));
        request.deletions().forEach(one -> changes.delete(one.name(), one.mechanism()));
        request.upsertions()
                .forEach(one -> changes.upsert(
                        one.name(), one.mechanism(), one.iterations(), one.salt(), one.saltedPassword()));
        Administrators administrators = guard.forRequest(context);
        Function<EntryEditor, Map<String, ScramChanges.Result>> rule =
                entries -> changes.lockOut(entries, administrators)
                        ? changes.rejectAll(ErrorCode.POLICY_VIOLATION, Administrators.LOCKOUT)
                        : changes.applyTo(entries, administrators);
        updates.respond(
                        context,
                        MetadataUpdates.DEFAULT_TIMEOUT,
                        store.updateEntries(rule).thenApply(done -> {
                            audit(context, changes, done.result());
                            return done;
                        }),
                        AlterUserScramCredentialsHandler::response,
                        (error, message) -> error(request, error, message))
                .thenAccept(reply);
    }

    private static void audit(RequestContext context, ScramChanges changes, Map<String, ScramChanges.Result> results) {
        String api = ApiKey.ALTER_USER_SCRAM_CREDENTIALS.apiName();
        results.forEach((user, result) -> {
            if (result.error() == ErrorCode.NONE) {
                AuditLog.changed(context.principal(), context.clientAddress(), api, changes.describe(user));
            }
        });
    }

    private static AlterUserScramCredentialsResponse response(Map<String, ScramChanges.Result> results) {
        return new AlterUserScramCredentialsResponse()
                .setResults(results.entrySet().stream()
                        .map(user -> result(
                                user.getKey(),
                                user.getValue().error(),
                                user.getValue().message()))
                        .toList());
    }

    static AlterUserScramCredentialsResponse denied(AlterUserScramCredentialsRequest request, ErrorCode error) {
        return error(request, error, error.defaultMessage());
    }

    private static AlterUserScramCredentialsResponse error(
            AlterUserScramCredentialsRequest request, ErrorCode error, @Nullable String message) {
        return new AlterUserScramCredentialsResponse()
                .setResults(Stream.concat(
                                request.deletions().stream().map(one -> one.name()),
                                request.upsertions().stream().map(one -> one.name()))
                        .distinct()
                        .map(user -> result(user, error, message))
                        .toList());
    }

    private static AlterUserScramCredentialsResult result(String user, ErrorCode error, @Nullable String message) {
        return new AlterUserScramCredentialsResult()
                .setUser(user)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
