package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;

/** A delegation token of the user in {@link SampleRights}. */
final class SampleToken {
    /** 95 years, so that the recorded token stays valid. */
    private static final String LIFETIME_MS = "3000000000000";

    static final Map<String, String> NODE_SETTINGS = Map.of(
            "rowlock.broker.delegation.token.secret.key", "key-of-the-sample-tokens",
            "rowlock.broker.delegation.token.expiry.time.ms", LIFETIME_MS,
            "rowlock.broker.delegation.token.max.lifetime.ms", LIFETIME_MS);

    private SampleToken() {}

    /** Returns the token's id and its HMAC. */
    static List<String> write(String securedAddress) throws ExecutionException, InterruptedException {
        try (Admin owner = SampleRights.logIn(securedAddress)) {
            var options = new CreateDelegationTokenOptions().renewers(List.of(new KafkaPrincipal("User", "scheduler")));
            DelegationToken token =
                    owner.createDelegationToken(options).delegationToken().get();
            return List.of(token.tokenInfo().tokenId(), token.hmacAsBase64String());
        }
    }

    /** The token logs in with either mechanism and has its owner's rights, and the owner can renew it. */
    static void assertAuthenticates(String securedAddress, List<String> token)
            throws ExecutionException, InterruptedException {
        String login = "username=\"%s\" password=\"%s\" tokenauth=\"true\"".formatted(token.get(0), token.get(1));
        for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
            try (Admin admin = SampleRights.logInWithOptions(securedAddress, mechanism, login)) {
                assertThat(admin.listTopics().names().get()).containsExactly("orders");
            }
        }
        try (Admin owner = SampleRights.logIn(securedAddress)) {
            owner.renewDelegationToken(Base64.getDecoder().decode(token.get(1)))
                    .expiryTimestamp()
                    .get();
        }
    }
}
