package io.rowlock.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.ssl.ClientAuth;
import io.rowlock.broker.BrokerInProcess;
import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclRules;
import io.rowlock.broker.access.acl.CopiedAcls;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.broker.security.SecurityProtocol;
import io.rowlock.broker.security.sasl.SaslBroker;
import io.rowlock.broker.security.sasl.ScramUsers;
import io.rowlock.cli.CommandRun;
import io.rowlock.net.tls.ServerTls;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.tier.SafetyTier;
import jakarta.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SafetyTier
class SecurityCommandsTest {

    private static final String ODD_PASSWORD = "p\u00e4ss \"w\\ord\";";

    @TempDir
    Path directory;

    private SaslBroker start() throws Exception {
        Map<String, String> settings = Map.of(
                "super.users",
                "User:admin",
                "allow.everyone.if.no.acl.found",
                "false",
                "delegation.token.secret.key",
                "the-key",
                "connection.failed.authentication.delay.ms",
                "0");
        return new SaslBroker(directory.resolve("data"), SaslBroker.PASSWORD_MECHANISMS, settings, "admin", "bob");
    }

    private static CommandRun anonymous(SaslBroker broker) {
        return new CommandRun(
                String.valueOf(broker.clientSettings("PLAIN", "", "").get("bootstrap.servers")));
    }

    private static CommandRun as(SaslBroker broker, String user, String password) {
        return anonymous(broker).variable("ROWLOCK_CLI_USER", user).variable("ROWLOCK_CLI_PASSWORD", password);
    }

    private static CommandRun as(SaslBroker broker, String user) {
        return as(broker, user, SaslBroker.password(user));
    }

    @Test
    void aUserLogsInWithItsCurrentPasswordOnly() throws Exception {
        try (SaslBroker broker = start()) {
            as(broker, "admin").input("\ufeff" + ODD_PASSWORD + "\r\n").run("user create alice");
            as(broker, "alice", ODD_PASSWORD).run("topic list");
            assertThat(as(broker, "admin").run("user list").out())
                    .containsPattern("alice +SCRAM-SHA-256,SCRAM-SHA-512");
            assertThat(as(broker, "admin")
                            .input("x")
                            .start("user create alice")
                            .expect(1)
                            .err())
                    .contains("exists");
            assertThat(as(broker, "admin")
                            .typing("a", "b")
                            .start("user set-password alice")
                            .expect(2)
                            .err())
                    .contains("differ");

            as(broker, "admin").typing("new", "new").run("user set-password alice");
            assertThat(as(broker, "alice", ODD_PASSWORD)
                            .start("topic list --sasl-mechanism scram-sha-256")
                            .expect(4)
                            .err())
                    .doesNotContain("w\\ord");
            anonymous(broker).typing("new").run("topic list --user alice --sasl-mechanism plain");

            as(broker, "admin").run("user delete alice --yes");
            as(broker, "alice", "new").start("topic list").expect(4);
            assertThat(anonymous(broker).start("topic list").expect(3).err()).contains("TLS and SASL options");
            assertThat(anonymous(broker)
                            .start("topic list --user bob")
                            .expect(2)
                            .err())
                    .contains("ROWLOCK_CLI_PASSWORD");
        }
    }

    private static String rejected(CommandRun run, int exitCode, String command, String... more) {
        return run.start(command, more).expect(exitCode).err();
    }

    @Test
    void theSamePasswordIsNoChange() throws Exception {
        try (SaslBroker broker = start()) {
            long version = broker.metadataVersion();
            assertThat(as(broker, "admin")
                            .input(SaslBroker.password("bob"))
                            .run("user set-password bob")
                            .out())
                    .contains("already has this password");
            assertThat(broker.metadataVersion()).isEqualTo(version);
        }
    }

    @Test
    void aNewUserInheritsRightsOnlyByChoice() throws Exception {
        try (SaslBroker broker = start()) {
            Supplier<CommandRun> admin = () -> as(broker, "admin").input("secret");
            admin.get().run("acl create --principal bob -o read --topic orders");
            admin.get().run("acl create --principal bob -o all --topic secrets --deny");
            admin.get().run("quota set --principal bob producer_byte_rate=1GB");
            admin.get().run("user delete bob --yes");
            assertThat(rejected(admin.get(), 1, "user create bob")).contains("would inherit 2 ACLs or quotas");

            assertThat(admin.get().run("user create bob --keep-rights").err()).contains("Kept 1 ACL and 1 quota");
            assertThat(admin.get().run("acl list").out()).contains("orders");
            admin.get().run("user delete bob --yes");
            assertThat(admin.get().run("user create bob --reset-rights").err()).contains("Deleted 1 ACL and 1 quota");
            assertThat(admin.get().run("acl list").out()).contains("secrets").doesNotContain("orders");

            admin.get().run("user delete bob --yes");
            admin.get().run("acl create --principal bob -o read --topic prices");
            admin.get().run("user create bob");
            assertThat(rejected(admin.get(), 2, "user create", "bob ")).contains("has a space");
        }
    }

    @Test
    void theChoiceTouchesOnlyWhatTheDeletedUserHasLeft() throws Exception {
        CopiedAcls link = new CopiedAcls("source");
        Acl copied = Acl.fromKey(List.of("TOPIC", "LITERAL", "copied", "User:bob", "*", "READ", "ALLOW"));
        try (SaslBroker broker = start()) {
            Supplier<CommandRun> admin = () -> as(broker, "admin").input("secret");
            broker.update(entries -> link.replace(entries, Set.of(copied)));
            admin.get().run("acl create --principal bob -o read --topic orders");
            admin.get().run("quota set --principal bob --client-id old producer_byte_rate=1GB");
            admin.get().run("user delete bob --yes");
            assertThat(admin.get().run("user create bob --keep-rights").err()).contains("Kept 1 ACL and 1 quota");

            admin.get().run("user delete bob --yes");
            admin.get().run("acl create --principal bob -o read --topic later");
            admin.get().run("quota set --principal bob producer_byte_rate=1GB");
            assertThat(admin.get().run("user create bob --reset-rights").err()).contains("Deleted 1 ACL and 1 quota");
            assertThat(admin.get().run("acl list").out())
                    .contains("copied", "later")
                    .doesNotContain("orders");

            broker.update(entries -> link.replace(entries, Set.of()));
            assertThat(admin.get().run("acl list").out()).doesNotContain("copied");
        }
    }

    @Test
    void kafkasToolsReplaceACredentialAndApplyKeepsItsSalt() throws Exception {
        String bob = """
                apiVersion: kafka.strimzi.io/v1beta2
                kind: KafkaUser
                metadata: {name: bob}
                spec: {authentication: {type: scram-sha-512}}
                """;
        Path secrets = Files.createDirectories(directory.resolve("secrets/bob")).getParent();
        Files.writeString(directory.resolve("secrets/bob/password"), "secret");
        try (SaslBroker broker = start();
                Admin kafka = Admin.create(broker.clientSettings("PLAIN", "admin", SaslBroker.password("admin")))) {
            as(broker, "admin").run("acl create --principal bob -o describe --cluster");
            for (UserScramCredentialAlteration change : List.of(
                    new UserScramCredentialDeletion("bob", ScramMechanism.SCRAM_SHA_256),
                    new UserScramCredentialDeletion("bob", ScramMechanism.SCRAM_SHA_512),
                    new UserScramCredentialUpsertion(
                            "bob", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), "secret"))) {
                kafka.alterUserScramCredentials(List.of(change)).all().get();
            }
            as(broker, "bob", "secret").run("acl list --sasl-mechanism scram-sha-512");

            Supplier<byte[]> salt = () -> broker.update(entries -> Objects.requireNonNull(
                            entries.get(ScramUsers.KIND).credentials("bob").get(ScramAlgorithm.SHA_512))
                    .salt());
            byte[] before = salt.get();
            as(broker, "admin").input(bob).run("apply --yes -f - --secrets-dir", String.valueOf(secrets));
            as(broker, "bob", "secret").run("acl list --sasl-mechanism scram-sha-256");
            assertThat(salt.get()).isEqualTo(before);
        }
    }

    @Test
    void aDeclaredUserInheritsOnlyDeclaredRights() throws Exception {
        String bob = """
                apiVersion: kafka.strimzi.io/v1beta2
                kind: KafkaUser
                metadata: {name: bob}
                spec:
                  authentication: {type: scram-sha-512}
                  authorization: {type: simple, acls: [{resource: {type: topic, name: orders}, operations: [Read]}]}
                """;
        Path secrets = Files.createDirectories(directory.resolve("secrets/bob")).getParent();
        Files.writeString(directory.resolve("secrets/bob/password"), "secret");
        String apply = "apply --yes -f - --secrets-dir";
        try (SaslBroker broker = start()) {
            as(broker, "admin").run("acl create --principal bob -o read --topic orders --topic prices");
            as(broker, "admin").run("user delete bob --yes");
            assertThat(rejected(as(broker, "admin").input(bob), 1, apply, String.valueOf(secrets)))
                    .contains("would inherit 1 ACL");

            as(broker, "admin").run("acl delete --topic prices --yes");
            as(broker, "admin").input(bob).run(apply, String.valueOf(secrets));
            assertThat(as(broker, "admin").run("user list").out()).contains("bob");
        }
    }

    @Test
    void theLastAdministratorCannotLockItselfOut() throws Exception {
        String lockout = "without an administrator";
        try (SaslBroker broker = start()) {
            assertThat(rejected(as(broker, "admin"), 1, "user delete admin --yes"))
                    .contains(lockout);
            assertThat(as(broker, "admin").run("user list").out())
                    .containsPattern("admin +SCRAM-SHA-256,SCRAM-SHA-512");

            as(broker, "admin").run("acl create --principal bob -o all --cluster");
            String rights = as(broker, "admin").run("export --only rights").out();
            as(broker, "bob").input(rights).run("apply --yes --owner all -f -");
            as(broker, "bob").run("user delete admin --yes");
            for (String command : List.of(
                    "user delete bob --yes",
                    "acl delete --cluster --yes",
                    "acl create --principal * -o alter --cluster --deny")) {
                assertThat(rejected(as(broker, "bob"), 1, command)).contains(lockout);
            }
            String nothing = "{apiVersion: v1, kind: List, items: []}";
            assertThat(rejected(as(broker, "bob").input(nothing), 1, "apply --yes --owner all -f -"))
                    .contains(lockout);
        }
    }

    @Test
    void anAclThatCannotMatchIsRejectedButCanBeDeleted() throws Exception {
        try (SaslBroker broker = start()) {
            String deny = "acl create --deny -o read --principal ops ";
            assertThat(rejected(as(broker, "admin"), 2, deny + "--topic ok --topic sec*"))
                    .contains("'sec*'");
            assertThat(rejected(as(broker, "admin"), 2, deny + "--topic * --prefixed"))
                    .contains("no wildcard");
            assertThat(rejected(as(broker, "admin"), 2, deny + "--topic a --host localhost"))
                    .contains("'localhost'");
            assertThat(rejected(as(broker, "admin"), 2, deny + "--topic a --cluster"))
                    .contains("no operation READ");
            as(broker, "admin").run("acl create -o read,write --topic a --group", " b", "--principal", "ops ");
            String trimmed = """
                    PRINCIPAL  PERMISSION  OPERATION  RESOURCE-TYPE  PATTERN  NAME  HOST
                    User:ops   allow       read       topic          literal  a     *
                    User:ops   allow       write      topic          literal  a     *
                    User:ops   allow       read       group          literal  b     *
                    User:ops   allow       write      group          literal  b     *
                    """;
            assertThat(as(broker, "admin").run("acl list").out()).isEqualTo(trimmed);

            Acl stored = new Acl(
                    ResourceType.TOPIC, PatternType.LITERAL, "a", "User:ops ", "*", AclOperation.READ, Permission.DENY);
            broker.update(entries -> AclRules.create(entries, List.of(stored)));
            CommandRun export = as(broker, "admin").run("export --only rights");
            assertThat(export.err()).contains("cannot match", "'User:ops '");
            assertThat(rejected(as(broker, "admin").input(export.out()), 2, "apply --yes -f -"))
                    .contains("cannot match", "'User:ops '");

            as(broker, "admin").run("acl delete --yes --principal", "ops ");
            assertThat(as(broker, "admin").run("acl list").out()).isEqualTo(trimmed);
        }
    }

    @Test
    void aclsCanCoverDelegationTokens() throws Exception {
        try (SaslBroker broker = start()) {
            as(broker, "admin").run("acl create --principal bob -o create-tokens --tokens-of alice");
            as(broker, "admin").run("acl create --principal bob -o describe --delegation-token some-id");

            assertThat(as(broker, "admin")
                            .run("acl list --tokens-of User:alice")
                            .out())
                    .contains("User:alice")
                    .doesNotContain("some-id");
            assertThat(as(broker, "admin")
                            .run("acl list --delegation-token some-id")
                            .out())
                    .contains("some-id");
            assertThat(as(broker, "admin").run("export").out()).contains("User:alice", "CreateTokens", "some-id");
        }
    }

    @Test
    void aclsApplyToTheCommands() throws Exception {
        try (SaslBroker broker = start()) {
            as(broker, "admin").run("topic create shop.orders");
            assertThat(as(broker, "bob")
                            .input("x")
                            .start("produce shop.orders")
                            .expect(4)
                            .err())
                    .contains("TOPIC_AUTHORIZATION_FAILED");
            as(broker, "bob").start("acl list").expect(4);

            as(broker, "admin").run("acl create --principal bob -o read,write --topic shop. --prefixed");
            as(broker, "bob").input("x").run("produce shop.orders");
            for (String denied : List.of(
                    "topic trim shop.orders --before latest --yes",
                    "quota list",
                    "quota set --principal bob producer_byte_rate=1GB",
                    "transaction abort billing --yes")) {
                assertThat(as(broker, "bob").start(denied).expect(4).err()).contains("AUTHORIZATION_FAILED");
            }
            assertThat(as(broker, "bob").run("topic describe shop.orders").err())
                    .contains("Cannot describe the settings");
            assertThat(as(broker, "admin")
                            .start("acl delete --principal bob -o Write")
                            .expect(2)
                            .err())
                    .contains("Delete 1 ACL?");
            as(broker, "admin").start("acl delete --yes").expect(2);

            as(broker, "admin").run("acl delete --principal bob -o Write --yes");
            assertThat(as(broker, "admin").run("acl list").out()).isEqualTo("""
                    PRINCIPAL  PERMISSION  OPERATION  RESOURCE-TYPE  PATTERN   NAME   HOST
                    User:bob   allow       read       topic          prefixed  shop.  *
                    """);
            as(broker, "bob").input("x").start("produce shop.orders").expect(4);
        }
    }

    @Test
    void aRebalanceRejectsAUserWhoCannotSeeEveryTopic() throws Exception {
        try (SaslBroker broker = start()) {
            as(broker, "admin").input("x").run("produce hidden");
            as(broker, "admin").run("acl create --principal bob -o all --cluster");

            assertThat(as(broker, "bob").start("cluster rebalance").expect(4).err())
                    .contains("describe the topic hidden");
        }
    }

    @Test
    void readsAPropertiesFileAsAnEditorSavesIt() throws Exception {
        try (SaslBroker broker = start()) {
            String text =
                    broker.clientSettings("SCRAM-SHA-256", "admin", SaslBroker.password("admin")).entrySet().stream()
                            .map(setting -> setting.getKey() + "=" + setting.getValue())
                            .collect(Collectors.joining("\r\n", "\ufeff", "\r\nsasl.kerberos.service.name=kafka"));
            Path file = Files.writeString(directory.resolve("admin.properties"), text);

            CommandRun run = anonymous(broker).run("user list --command-config", file.toString());

            assertThat(run.out()).contains("bob");
            assertThat(run.err()).contains("sasl.kerberos.service.name, which is not supported");
        }
    }

    @Test
    void trustsOnlyTheGivenAuthority() throws Exception {
        TestCertificate authority = TestCertificate.authority("CN=authority");
        ServerTls tls = ServerTls.of(authority.issue("CN=broker").keyManagers(), null, ClientAuth.NONE);
        Path trusted = Files.writeString(directory.resolve("ca.pem"), authority.certificatePem());
        Path other = Files.writeString(
                directory.resolve("other.pem"),
                TestCertificate.authority("CN=other").certificatePem());
        try (BrokerInProcess broker = new BrokerInProcess(
                directory.resolve("data"),
                new InMemoryMetadataStore(new SystemClock(), new SystemRandom()),
                Map.of(),
                new ListenerSecurity(SecurityProtocol.SSL, List.of(), tls))) {
            assertThat(new CommandRun(broker.bootstrap())
                            .run("topic list --json --tls-ca", trusted.toString())
                            .out())
                    .isEqualTo("[]\n");
            assertThat(new CommandRun(broker.bootstrap())
                            .start("topic list --tls-ca", other.toString())
                            .expect(4)
                            .err())
                    .contains("certificate");
        }
    }

    @Test
    void onlyItsOwnerAndRenewersManageAToken() throws Exception {
        try (SaslBroker broker = start()) {
            JsonObject token = as(broker, "admin")
                    .run("token create --max-lifetime 2d --json")
                    .json();
            String id = token.getString("id");

            assertThat(as(broker, "admin").run("token list").out())
                    .contains(id)
                    .doesNotContain(token.getString("hmac"));
            assertThat(as(broker, "bob")
                            .start("token delete --yes --", id)
                            .expect(1)
                            .err())
                    .contains("no token");
            as(broker, "bob").start("token create --owner admin").expect(4);
            assertThat(as(broker, "admin")
                            .run("token renew --period 30d --json --", id)
                            .json()
                            .getString("expiresAt"))
                    .isBetween(token.getString("expiresAt"), token.getString("renewableUntil"));
            as(broker, "admin").run("token delete --dry-run --", id);
            as(broker, "admin").run("token delete --yes --", id);

            String shared = as(broker, "admin")
                    .run("token create --renewer User:bob --json")
                    .json()
                    .getString("id");
            as(broker, "bob").run("token renew --", shared);
            assertThat(as(broker, "admin").run("token list").out())
                    .contains(shared)
                    .doesNotContain(id);
        }
    }
}
