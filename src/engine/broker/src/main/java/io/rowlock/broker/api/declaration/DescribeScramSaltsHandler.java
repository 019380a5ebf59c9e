package io.rowlock.broker.api.declaration;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.Committed;
import io.rowlock.broker.security.sasl.ScramUsers;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeScramSaltsRequest;
import io.rowlock.protocol.message.DescribeScramSaltsResponse;
import io.rowlock.protocol.message.DescribeScramSaltsResponse.ScramSalt;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** DescribeScramSalts, version 0. With the stored salt, a client can derive a credential that equals the stored one. */
record DescribeScramSaltsHandler(Supplier<CompletionStage<MetadataImage>> latest, MetadataUpdates updates)
        implements ApiHandler<DescribeScramSaltsRequest, DescribeScramSaltsResponse> {

    @Override
    public void handle(
            RequestContext context, DescribeScramSaltsRequest request, Consumer<DescribeScramSaltsResponse> reply) {
        updates.respond(
                        context,
                        MetadataUpdates.DEFAULT_TIMEOUT,
                        latest.get().thenApply(image -> new Committed<>(salts(image, request), image.version())),
                        salts -> new DescribeScramSaltsResponse().setSalts(salts),
                        DescribeScramSaltsHandler::failed)
                .thenAccept(reply);
    }

    private static List<ScramSalt> salts(MetadataImage image, DescribeScramSaltsRequest request) {
        ScramUsers users = ScramUsers.in(image);
        List<ScramSalt> salts = new ArrayList<>();
        for (String user : new LinkedHashSet<>(request.users())) {
            users.credentials(user)
                    .forEach((algorithm, credential) -> salts.add(new ScramSalt()
                            .setUser(user)
                            .setMechanism(algorithm.code())
                            .setIterations(credential.iterations())
                            .setSalt(credential.salt())
                            .setMatches(request.saltedPasswords().stream()
                                    .limit(ScramAlgorithm.values().length)
                                    .anyMatch(each -> credential.matchesSaltedPassword(each.value())))));
        }
        return salts;
    }

    static DescribeScramSaltsResponse failed(ErrorCode error, String message) {
        return new DescribeScramSaltsResponse().setErrorCode(error.code()).setErrorMessage(message);
    }
}
