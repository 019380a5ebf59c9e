package io.rowlock.broker.security.api.declaration;

import io.rowlock.broker.access.OrphanedRights;
import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.access.quota.ClientQuotas;
import io.rowlock.broker.access.quota.QuotaEntity;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.Committed;
import io.rowlock.broker.security.sasl.ScramUsers;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeScramSaltsRequest;
import io.rowlock.protocol.message.DescribeScramSaltsResponse;
import io.rowlock.protocol.message.DescribeScramSaltsResponse.OrphanedAcl;
import io.rowlock.protocol.message.DescribeScramSaltsResponse.OrphanedQuota;
import io.rowlock.protocol.message.DescribeScramSaltsResponse.ScramSalt;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * DescribeScramSalts, version 0. With the stored salt, a client can derive a credential that equals the stored one. For a deleted
 * user, the response lists the rights that it has left.
 */
record DescribeScramSaltsHandler(Supplier<CompletionStage<MetadataImage>> latest, MetadataUpdates updates)
        implements ApiHandler<DescribeScramSaltsRequest, DescribeScramSaltsResponse> {

    @Override
    public void handle(
            RequestContext context, DescribeScramSaltsRequest request, Consumer<DescribeScramSaltsResponse> reply) {
        updates.respond(
                        context,
                        MetadataUpdates.DEFAULT_TIMEOUT,
                        latest.get().thenApply(image -> new Committed<>(describe(image, request), image.version())),
                        response -> response,
                        DescribeScramSaltsHandler::failed)
                .thenAccept(reply);
    }

    private static DescribeScramSaltsResponse describe(MetadataImage image, DescribeScramSaltsRequest request) {
        DescribeScramSaltsResponse response = new DescribeScramSaltsResponse().setSalts(salts(image, request));
        if (request.users().size() != 1) {
            return response;
        }
        String user = request.users().get(0);
        OrphanedRights orphans = image.entries().get(OrphanedRights.KIND);
        AclSet acls = AclSet.in(image);
        List<List<String>> keys = orphans.of(user, acls);
        return response.setInheritance(Objects.requireNonNullElse(orphans.problem(user, acls, Set.of()), ""))
                .setOrphanedAcls(keys.stream()
                        .filter(Acl::isKey)
                        .map(key -> acl(Acl.fromKey(key)))
                        .toList())
                .setOrphanedQuotas(keys.stream()
                        .filter(key -> !Acl.isKey(key))
                        .map(key -> quota(ClientQuotas.KEY.decode(key)))
                        .toList());
    }

    private static OrphanedAcl acl(Acl acl) {
        return new OrphanedAcl()
                .setResourceType(acl.resourceType().code())
                .setPatternType(acl.patternType().code())
                .setResourceName(acl.resourceName())
                .setHost(acl.host())
                .setOperation(acl.operation().code());
    }

    private static OrphanedQuota quota(Map.Entry<QuotaEntity, String> key) {
        String clientId = key.getKey().clientId();
        OrphanedQuota quota = new OrphanedQuota().setKey(key.getValue());
        return clientId.equals(QuotaEntity.ABSENT)
                ? quota
                : quota.setHasClientId(true).setClientId(QuotaEntity.name(clientId));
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
