package io.rowlock.broker.security.sasl;

import static io.rowlock.protocol.ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
import static io.rowlock.protocol.ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED;
import static io.rowlock.protocol.ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
import static io.rowlock.protocol.ErrorCode.INVALID_PRINCIPAL_TYPE;
import static io.rowlock.protocol.ErrorCode.NONE;
import static io.rowlock.protocol.ErrorCode.SASL_AUTHENTICATION_FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclRules;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.security.RestoredRights;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.CreateDelegationTokenRequest;
import io.rowlock.protocol.message.CreateDelegationTokenRequest.CreatableRenewers;
import io.rowlock.protocol.message.CreateDelegationTokenResponse;
import io.rowlock.protocol.message.DescribeDelegationTokenRequest;
import io.rowlock.protocol.message.DescribeDelegationTokenRequest.DescribeDelegationTokenOwner;
import io.rowlock.protocol.message.DescribeDelegationTokenResponse;
import io.rowlock.protocol.message.DescribeDelegationTokenResponse.DescribedDelegationToken;
import io.rowlock.protocol.message.ExpireDelegationTokenRequest;
import io.rowlock.protocol.message.ExpireDelegationTokenResponse;
import io.rowlock.protocol.message.RenewDelegationTokenRequest;
import io.rowlock.protocol.message.RenewDelegationTokenResponse;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The APIs and logins of delegation tokens, on a broker that enforces ACLs. */
@Timeout(120)
@SafetyTier
class DelegationTokenApisTest {
    private static final String SCRAM = "SCRAM-SHA-256";
    private static final Map<String, String> SETTINGS = Map.of(
            "delegation.token.secret.key", "the key",
            "delegation.token.expiry.check.interval.ms", "20",
            "connection.failed.authentication.delay.ms", "0",
            "allow.everyone.if.no.acl.found", "false",
            "super.users", "User:admin");

    private SaslBroker broker;

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        broker = new SaslBroker(data, SaslBroker.PASSWORD_MECHANISMS, SETTINGS, "admin", "alice", "bob");
    }

    @AfterEach
    void stop() throws Exception {
        broker.close();
    }

    private ApiMessage call(String user, ApiKey api, int version, ApiMessage request) throws IOException {
        try (SaslConnection connection = new SaslConnection(broker.port())) {
            assertThat(connection.login(SCRAM, user).errorCode()).isZero();
            return connection.call(api, version, request);
        }
    }

    private CreateDelegationTokenResponse create(String user, CreateDelegationTokenRequest request) throws IOException {
        return (CreateDelegationTokenResponse) call(user, ApiKey.CREATE_DELEGATION_TOKEN, 3, request);
    }

    private static CreateDelegationTokenRequest ownedBy(String owner) {
        return new CreateDelegationTokenRequest().setOwnerPrincipalType("User").setOwnerPrincipalName(owner);
    }

    private List<String> visibleTo(String user, String... owners) throws IOException {
        DescribeDelegationTokenRequest request = new DescribeDelegationTokenRequest()
                .setOwners(
                        owners.length == 0
                                ? null
                                : Stream.of(owners)
                                        .map(name -> new DescribeDelegationTokenOwner()
                                                .setPrincipalType("User")
                                                .setPrincipalName(name))
                                        .toList());
        return ((DescribeDelegationTokenResponse) call(user, ApiKey.DESCRIBE_DELEGATION_TOKEN, 3, request))
                .tokens().stream().map(DescribedDelegationToken::tokenId).toList();
    }

    private ErrorCode login(String id, byte[] hmac) throws IOException {
        try (SaslConnection connection = new SaslConnection(broker.port())) {
            return ErrorCode.forCode(connection.loginWithToken(SCRAM, id, hmac).errorCode());
        }
    }

    private void allowBob(AclOperation operation, ResourceType type, String name) {
        Acl acl = new Acl(type, PatternType.LITERAL, name, "User:bob", "*", operation, Permission.ALLOW);
        broker.update(entries -> AclRules.create(entries, List.of(acl)));
    }

    /** Returns the errors of all four APIs. */
    private static Set<ErrorCode> errors(SaslConnection connection, byte[] hmac) throws IOException {
        return Stream.of(
                        ((CreateDelegationTokenResponse) connection.call(
                                        ApiKey.CREATE_DELEGATION_TOKEN, 3, new CreateDelegationTokenRequest()))
                                .errorCode(),
                        ((RenewDelegationTokenResponse) connection.call(
                                        ApiKey.RENEW_DELEGATION_TOKEN,
                                        2,
                                        new RenewDelegationTokenRequest().setHmac(hmac)))
                                .errorCode(),
                        ((ExpireDelegationTokenResponse) connection.call(
                                        ApiKey.EXPIRE_DELEGATION_TOKEN,
                                        2,
                                        new ExpireDelegationTokenRequest().setHmac(hmac)))
                                .errorCode(),
                        ((DescribeDelegationTokenResponse) connection.call(
                                        ApiKey.DESCRIBE_DELEGATION_TOKEN, 3, new DescribeDelegationTokenRequest()))
                                .errorCode())
                .map(ErrorCode::forCode)
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void everyVersionManagesAToken(int version) throws IOException {
        CreateDelegationTokenRequest request = new CreateDelegationTokenRequest()
                .setRenewers(
                        List.of(new CreatableRenewers().setPrincipalType("User").setPrincipalName("bob")));
        var token = (CreateDelegationTokenResponse) call("alice", ApiKey.CREATE_DELEGATION_TOKEN, version, request);
        assertThat(login(token.tokenId(), token.hmac())).isEqualTo(NONE);

        var renewed = (RenewDelegationTokenResponse) call(
                "bob",
                ApiKey.RENEW_DELEGATION_TOKEN,
                Math.min(2, version),
                new RenewDelegationTokenRequest().setHmac(token.hmac()).setRenewPeriodMs(3_600_000));
        assertThat(renewed.expiryTimestampMs()).isBetween(token.issueTimestampMs(), token.expiryTimestampMs() - 1);

        var described = (DescribeDelegationTokenResponse) call(
                "bob", ApiKey.DESCRIBE_DELEGATION_TOKEN, version, new DescribeDelegationTokenRequest().setOwners(null));
        assertThat(described.tokens()).singleElement().satisfies(one -> {
            assertThat(one.principalName()).isEqualTo("alice");
            assertThat(one.hmac()).isEqualTo(token.hmac());
            assertThat(one.expiryTimestamp()).isEqualTo(renewed.expiryTimestampMs());
        });

        call(
                "alice",
                ApiKey.EXPIRE_DELEGATION_TOKEN,
                Math.min(2, version),
                new ExpireDelegationTokenRequest().setHmac(token.hmac()).setExpiryTimePeriodMs(-1));
        assertThat(login(token.tokenId(), token.hmac())).isEqualTo(SASL_AUTHENTICATION_FAILED);
    }

    @Test
    void otherUsersTokensNeedRights() throws IOException {
        String first = create("alice", ownedBy("alice")).tokenId();
        String second = create("admin", ownedBy("alice")).tokenId();
        allowBob(AclOperation.ALL, ResourceType.USER, "User:carol");

        assertThat(create("bob", ownedBy("alice")).errorCode()).isEqualTo(DELEGATION_TOKEN_AUTHORIZATION_FAILED.code());
        assertThat(visibleTo("bob")).isEmpty();
        assertThat(visibleTo("admin", "admin")).containsExactly(second);

        allowBob(AclOperation.DESCRIBE, ResourceType.DELEGATION_TOKEN, first);
        assertThat(visibleTo("bob")).containsExactly(first);
        allowBob(AclOperation.DESCRIBE_TOKENS, ResourceType.USER, "User:alice");
        assertThat(visibleTo("bob")).containsExactlyInAnyOrder(first, second);
        assertThat(create("bob", ownedBy("alice")).errorCode()).isEqualTo(DELEGATION_TOKEN_AUTHORIZATION_FAILED.code());
        allowBob(AclOperation.CREATE_TOKENS, ResourceType.USER, "User:alice");
        assertThat(create("bob", ownedBy("alice")).errorCode()).isZero();
    }

    @Test
    void theOwnerMustBeAUser() throws IOException {
        for (String type : Arrays.asList("Group", null)) {
            assertThat(create("admin", ownedBy("alice").setOwnerPrincipalType(type))
                            .errorCode())
                    .isEqualTo(INVALID_PRINCIPAL_TYPE.code());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-256", "SCRAM-SHA-512"})
    void aTokenActsAsItsOwnerButCannotManageTokens(String mechanism) throws IOException {
        CreateDelegationTokenResponse token = create("alice", ownedBy("alice").setMaxLifetimeMs(3_600_000));
        try (SaslConnection connection = new SaslConnection(broker.port());
                SaslConnection anonymous = new SaslConnection(broker.plaintextPort())) {
            assertThat(connection.login(mechanism, "alice").errorCode()).isZero();
            // Re-authentication succeeds only for the same principal.
            assertThat(connection
                            .loginWithToken(mechanism, token.tokenId(), token.hmac())
                            .sessionLifetimeMs())
                    .isBetween(1L, 3_600_000L);

            assertThat(errors(connection, token.hmac())).containsExactly(DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
            assertThat(errors(anonymous, token.hmac())).containsExactly(DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
        }
    }

    @Test
    void aTokenNeedsItsHmacAndTheExtension() throws IOException {
        CreateDelegationTokenResponse token = create("alice", ownedBy("alice"));
        byte[] other = create("bob", ownedBy("bob")).hmac();

        assertThat(login(token.tokenId(), other)).isEqualTo(SASL_AUTHENTICATION_FAILED);
        assertThat(login("not a token", other)).isEqualTo(SASL_AUTHENTICATION_FAILED);
        for (String mechanism : List.of("PLAIN", SCRAM)) {
            try (SaslConnection connection = new SaslConnection(broker.port())) {
                String password = Base64.getEncoder().encodeToString(token.hmac());
                assertThat(connection
                                .login(2, mechanism, token.tokenId(), password)
                                .errorCode())
                        .isEqualTo(SASL_AUTHENTICATION_FAILED.code());
            }
        }
    }

    @Test
    void anExpiredTokenIsRemoved() throws IOException {
        String kept = create("alice", ownedBy("alice")).tokenId();
        assertThat(create("alice", ownedBy("alice").setMaxLifetimeMs(1)).errorCode())
                .isZero();

        Wait.await("the token is removed")
                .untilAsserted(() -> assertThat(visibleTo("alice")).containsExactly(kept));
    }

    @Test
    void deletingAUserRemovesTheTokensWhoseHmacItCouldRead() throws IOException {
        allowBob(AclOperation.CREATE_TOKENS, ResourceType.USER, "*");
        String kept = create("alice", ownedBy("alice")).tokenId();
        create("bob", ownedBy("alice"));
        create("admin", ownedBy("bob"));
        create(
                "alice",
                ownedBy("alice")
                        .setRenewers(List.of(
                                new CreatableRenewers().setPrincipalType("User").setPrincipalName("bob"))));

        for (ScramAlgorithm algorithm : ScramAlgorithm.values()) {
            assertThat(visibleTo("admin")).hasSize(4);
            ScramChanges changes = new ScramChanges();
            changes.delete("bob", algorithm.code());
            broker.update(changes::applyTo);
        }
        assertThat(visibleTo("admin")).containsExactly(kept);
    }

    @Test
    void onlySuperUsersManageTokensWhileRestoredRightsAreInDoubt() throws IOException {
        CreateDelegationTokenResponse token = create("alice", ownedBy("alice"));
        MetadataEntries doubt = new RestoredRights(10, 5, 5, 0, true, "").addTo(MetadataEntries.NONE);
        broker.update(entries -> {
            entries.update(RestoredRights.STORED, doubt.rows(RestoredRights.STORED.name()), Set.of());
            return true;
        });

        try (SaslConnection connection = new SaslConnection(broker.port())) {
            connection.login(SCRAM, "alice");
            assertThat(errors(connection, token.hmac())).containsExactly(DELEGATION_TOKEN_AUTHORIZATION_FAILED);
        }
        assertThat(visibleTo("admin")).containsExactly(token.tokenId());

        ExpireDelegationTokenRequest expire = new ExpireDelegationTokenRequest().setHmac(token.hmac());
        var extended = (ExpireDelegationTokenResponse)
                call("admin", ApiKey.EXPIRE_DELEGATION_TOKEN, 2, expire.setExpiryTimePeriodMs(1_000));
        assertThat(extended.errorCode()).isEqualTo(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH.code());
        call("admin", ApiKey.EXPIRE_DELEGATION_TOKEN, 2, expire.setExpiryTimePeriodMs(-1));
        assertThat(visibleTo("admin")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", SCRAM})
    void theOpenConnectionOfADeletedUserCreatesNoToken(String mechanism) throws IOException {
        try (SaslConnection connection = new SaslConnection(broker.port())) {
            assertThat(connection.login(mechanism, "alice").errorCode()).isZero();
            ScramChanges changes = new ScramChanges();
            Stream.of(ScramAlgorithm.values()).forEach(algorithm -> changes.delete("alice", algorithm.code()));
            broker.update(changes::applyTo);

            try {
                var created = (CreateDelegationTokenResponse)
                        connection.call(ApiKey.CREATE_DELEGATION_TOKEN, 3, new CreateDelegationTokenRequest());
                assertThat(created.errorCode()).isEqualTo(DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code());
            } catch (EOFException | SocketException closedFirst) {
                assertThat(connection.isServed()).isFalse();
            }
        }
        assertThat(visibleTo("admin")).isEmpty();
    }

    @Test
    void allowingEveryoneDoesNotOpenOtherUsersTokens(@TempDir Path data) throws Exception {
        Map<String, String> open = new HashMap<>(SETTINGS);
        open.put("allow.everyone.if.no.acl.found", "true");
        broker.close();
        broker = new SaslBroker(data, SaslBroker.PASSWORD_MECHANISMS, open, "admin", "bob");
        String id = create("admin", ownedBy("admin")).tokenId();

        assertThat(create("bob", ownedBy("admin")).errorCode()).isEqualTo(DELEGATION_TOKEN_AUTHORIZATION_FAILED.code());
        assertThat(visibleTo("bob")).isEmpty();
        allowBob(AclOperation.DESCRIBE_TOKENS, ResourceType.USER, "User:admin");
        assertThat(visibleTo("bob")).containsExactly(id);
    }

    @Test
    void tokensAreOffWithoutAKey(@TempDir Path data) throws Exception {
        try (SaslBroker off = new SaslBroker(data, SaslBroker.PASSWORD_MECHANISMS, Map.of(), "alice");
                SaslConnection connection = new SaslConnection(off.port())) {
            connection.login(SCRAM, "alice");
            assertThat(errors(connection, new byte[64])).containsExactly(DELEGATION_TOKEN_AUTH_DISABLED);
            assertThat(connection.loginWithToken(SCRAM, "any", new byte[64]).errorMessage())
                    .contains("delegation.token.secret.key");
        }
    }
}
