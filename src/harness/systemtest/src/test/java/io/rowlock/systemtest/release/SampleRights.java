package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.systemtest.Rights;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** Sample users, ACLs and quotas. */
final class SampleRights {
    private static final String USER = "alice";
    private static final String PASSWORD = "password-of-alice";

    private SampleRights() {}

    static void write(Admin admin) throws ExecutionException, InterruptedException {
        Rights.createUser(admin, USER, PASSWORD);
        Rights.grant(
                admin,
                List.of(
                        Rights.allow(USER, AclOperation.READ, ResourceType.TOPIC, "orders"),
                        Rights.allow(USER, AclOperation.READ, ResourceType.TOPIC, "prices"),
                        Rights.allow(USER, AclOperation.READ, ResourceType.GROUP, "*"),
                        Rights.allow(USER, AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, "größe"),
                        new AclBinding(
                                new ResourcePattern(ResourceType.TOPIC, "pri", PatternType.PREFIXED),
                                new AccessControlEntry(
                                        "User:" + USER, "127.0.0.1", AclOperation.ALL, AclPermissionType.DENY))));
        admin.alterClientQuotas(List.of(
                        quota(Map.of("user", USER), "producer_byte_rate", 1_000_000),
                        quota(Map.of("user", USER, "client-id", "reports"), "consumer_byte_rate", 2_000_000),
                        quota(Map.of("client-id", "batch"), "request_percentage", 12.5),
                        quota(Map.of("ip", "192.0.2.1"), "connection_creation_rate", 20)))
                .all()
                .get();
    }

    private static ClientQuotaAlteration quota(Map<String, String> entity, String name, double value) {
        return new ClientQuotaAlteration(
                new ClientQuotaEntity(entity), List.of(new ClientQuotaAlteration.Op(name, value)));
    }

    /** The user logs in with either mechanism. One ACL allows a topic, and another denies the second one. */
    static void assertEnforced(String securedAddress) throws ExecutionException, InterruptedException {
        for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
            try (Admin admin = logIn(securedAddress, mechanism, PASSWORD)) {
                assertThat(admin.listTopics().names().get()).containsExactly("orders");
            }
        }
        try (Admin admin = logIn(securedAddress, "SCRAM-SHA-512", "wrong")) {
            assertThatThrownBy(() -> admin.listTopics().names().get())
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
    }

    static Admin logIn(String address) {
        return logIn(address, "SCRAM-SHA-512", PASSWORD);
    }

    private static Admin logIn(String address, String mechanism, String password) {
        return logInWithOptions(address, mechanism, "username=\"%s\" password=\"%s\"".formatted(USER, password));
    }

    static Admin logInWithOptions(String address, String mechanism, String jaasOptions) {
        String login = ScramLoginModule.class.getName() + " required " + jaasOptions + ";";
        return Admin.create(Map.of(
                "bootstrap.servers", address,
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", mechanism,
                "sasl.jaas.config", login));
    }
}
