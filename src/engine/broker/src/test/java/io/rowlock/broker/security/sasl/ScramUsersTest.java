package io.rowlock.broker.security.sasl;

import static org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_256;
import static org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_512;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterUserScramCredentialsRequest;
import io.rowlock.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.rowlock.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.rowlock.protocol.message.AlterUserScramCredentialsResponse;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.DuplicateResourceException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Manages users with Kafka's admin client, and logs in as them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SafetyTier
class ScramUsersTest {

    private SaslBroker broker;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path data) throws Exception {
        broker = new SaslBroker(
                data,
                SaslBroker.PASSWORD_MECHANISMS,
                Map.of("super.users", "User:admin", "allow.everyone.if.no.acl.found", "false"),
                "admin");
        admin = Admin.create(broker.clientSettings("SCRAM-SHA-512", "admin", SaslBroker.password("admin")));
    }

    @AfterAll
    void stop() throws Exception {
        admin.close();
        broker.close();
    }

    private void login(String mechanism, String user, String password) throws Exception {
        try (Admin client = Admin.create(broker.clientSettings(mechanism, user, password))) {
            assertThat(client.describeCluster().nodes().get()).hasSize(1);
        }
    }

    @Test
    void aUserCanLogInFromCreationUntilDeletion() throws Exception {
        ScramCredentialInfo info = new ScramCredentialInfo(SCRAM_SHA_512, 8192);
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("carol", info, "geheimnüs")))
                .all()
                .get();
        assertThat(admin.describeUserScramCredentials().all().get())
                .containsKey("admin")
                .hasEntrySatisfying(
                        "carol", carol -> assertThat(carol.credentialInfos()).containsExactly(info));
        login("SCRAM-SHA-512", "carol", "geheimnüs");
        login("PLAIN", "carol", "geheimnüs");
        try (Admin carol = Admin.create(broker.clientSettings("PLAIN", "carol", "geheimnüs"))) {
            var takeover = new UserScramCredentialUpsertion("admin", info, "taken");
            assertThatThrownBy(() -> carol.alterUserScramCredentials(List.of(takeover))
                            .all()
                            .get())
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);
            assertThatThrownBy(() -> carol.describeUserScramCredentials().all().get())
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);
        }
        assertThatThrownBy(() -> login("SCRAM-SHA-256", "carol", "geheimnüs"))
                .hasCauseInstanceOf(SaslAuthenticationException.class);

        admin.alterUserScramCredentials(List.of(new UserScramCredentialDeletion("carol", SCRAM_SHA_512)))
                .all()
                .get();
        assertThatThrownBy(() -> login("PLAIN", "carol", "geheimnüs"))
                .hasCauseInstanceOf(SaslAuthenticationException.class);
    }

    @Test
    void describeReportsUnknownAndRepeatedUsers() throws Exception {
        var result = admin.describeUserScramCredentials(List.of("admin", "nobody", "twice", "twice"));
        assertThat(result.description("admin").get().credentialInfos())
                .map(ScramCredentialInfo::mechanism)
                .containsExactly(SCRAM_SHA_256, SCRAM_SHA_512);
        assertThatThrownBy(() -> result.description("nobody").get())
                .hasCauseInstanceOf(ResourceNotFoundException.class);
        assertThatThrownBy(() -> result.description("twice").get())
                .hasCauseInstanceOf(DuplicateResourceException.class);
    }

    @Test
    void eachUsersChangesApplyTogetherOrNotAtAll() throws Exception {
        String longName = "x".repeat(ScramChanges.MAX_NAME_BYTES + 1);
        var request = new AlterUserScramCredentialsRequest()
                .setDeletions(List.of(
                        new ScramCredentialDeletion().setName("missing").setMechanism((byte) 1),
                        new ScramCredentialDeletion().setName("both").setMechanism((byte) 1)))
                .setUpsertions(List.of(
                        upsertion("valid"),
                        upsertion("both"),
                        upsertion("twice"),
                        upsertion("twice"),
                        upsertion(""),
                        upsertion("nul\0"),
                        upsertion(longName),
                        upsertion("few").setIterations(4095),
                        upsertion("many").setIterations(16_385),
                        upsertion("unsalted").setSalt(new byte[0]),
                        upsertion("short").setSaltedPassword(new byte[0]),
                        upsertion("half"),
                        upsertion("half").setMechanism((byte) 0)));
        Map<String, Short> errors = new HashMap<>();
        try (SaslConnection connection = new SaslConnection(broker.port())) {
            connection.login("PLAIN", "admin");
            ((AlterUserScramCredentialsResponse) connection.call(ApiKey.ALTER_USER_SCRAM_CREDENTIALS, 0, request))
                    .results()
                    .forEach(result -> errors.put(result.user(), result.errorCode()));
        }
        Map<String, Short> expected = new HashMap<>(Map.of(
                "valid", ErrorCode.NONE.code(),
                "missing", ErrorCode.RESOURCE_NOT_FOUND.code(),
                "both", ErrorCode.DUPLICATE_RESOURCE.code(),
                "twice", ErrorCode.DUPLICATE_RESOURCE.code(),
                "half", ErrorCode.UNSUPPORTED_SASL_MECHANISM.code()));
        List.of("", "nul\0", longName, "few", "many", "unsalted", "short")
                .forEach(user -> expected.put(user, ErrorCode.UNACCEPTABLE_CREDENTIAL.code()));
        assertThat(errors).isEqualTo(expected);
        assertThat(admin.describeUserScramCredentials().users().get()).containsExactlyInAnyOrder("admin", "valid");
    }

    private static ScramCredentialUpsertion upsertion(String user) {
        return new ScramCredentialUpsertion()
                .setName(user)
                .setMechanism((byte) 1)
                .setIterations(4096)
                .setSalt(new byte[16])
                .setSaltedPassword(new byte[32]);
    }

    @Test
    void theJavaClientReauthenticatesByItself(@TempDir Path data) throws Exception {
        Map<String, String> settings = Map.of("connections.max.reauth.ms", "500");
        try (SaslBroker brief = new SaslBroker(data, SaslBroker.PASSWORD_MECHANISMS, settings, "alice");
                Admin client =
                        Admin.create(brief.clientSettings("SCRAM-SHA-256", "alice", SaslBroker.password("alice")))) {
            client.listTopics().names().get();
            long before = brief.logins("SCRAM-SHA-256", "success");
            Wait.until("the client has logged in again", () -> {
                assertThat(client.listTopics().names().get()).isEmpty();
                return brief.logins("SCRAM-SHA-256", "success") > before;
            });
        }
    }
}
