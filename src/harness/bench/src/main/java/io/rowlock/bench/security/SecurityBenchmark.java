package io.rowlock.bench.security;

import io.rowlock.bench.broker.LaunchMode;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.report.Spread;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.KafkaProcess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Compares TLS with Kafka's, a user under 10,000 ACLs with a super user, and a client's rate with its quota. Neither broker syncs. */
public final class SecurityBenchmark {

    public static final String USAGE =
            "security          measures CPU time under TLS and with 10,000 ACLs, and the accuracy of a quota\n";

    private static final int RECORDS = 400_000;
    private static final int RUNS = 5;
    private static final int WARM_UP_RUNS = 2;
    private static final int ACLS = 10_000;
    private static final int QUOTA_BYTES_PER_SECOND = 2_000_000;
    private static final int QUOTA_RECORDS = 40_000;

    private final Path home = ProjectLayout.root().resolve("src/harness/bench/target/processes/security");
    private final String keyStore = home.resolve("key.p12").toString();
    private final String password = UUID.randomUUID().toString();

    private SecurityBenchmark() {}

    public static void run(String... arguments) throws IOException {
        if (arguments.length > 0) {
            throw new UsageException("security takes no arguments");
        }
        try {
            new SecurityBenchmark().measure();
        } catch (ExecutionException e) {
            throw new IllegalStateException("An admin request failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted", e);
        }
    }

    private void measure() throws IOException, ExecutionException, InterruptedException {
        ServerProcess.deleteTree(home);
        Files.createDirectories(home);
        createKey();
        int tlsPort = FreePorts.take();
        int saslPort = FreePorts.take();
        int kafkaPort = FreePorts.take();
        try (ServerProcess rowlock = rowlock(tlsPort, saslPort);
                ServerProcess kafka = kafka(kafkaPort)) {
            rowlock.start();
            kafka.start();
            compare(
                    "TLS, Rowlock to Kafka",
                    new Transfers(rowlock, tls(tlsPort)),
                    new Transfers(kafka, tls(kafkaPort)));
            createUserWithAclsAndQuota(rowlock);
            compare(
                    "10,000 ACLs to a super user",
                    new Transfers(rowlock, sasl(saslPort, "app")),
                    new Transfers(rowlock, sasl(saslPort, "admin")));
            Transfers.Costs limited = new Transfers(
                            rowlock, Map.of("bootstrap.servers", rowlock.bootstrap(), "client.id", "limited"))
                    .run(QUOTA_RECORDS);
            System.out.printf(
                    Locale.ROOT,
                    "Quota of %.2f MB/s: produced %.2f MB/s, consumed %.2f MB/s%n",
                    QUOTA_BYTES_PER_SECOND / 1e6,
                    limited.produce().megabytesPerSecond(),
                    limited.consume().megabytesPerSecond());
        }
    }

    private static void compare(String title, Transfers one, Transfers other)
            throws ExecutionException, InterruptedException {
        List<Transfers.Costs> ones = new ArrayList<>();
        List<Transfers.Costs> others = new ArrayList<>();
        for (int run = 0; run < WARM_UP_RUNS + RUNS; run++) {
            ones.add(one.run(RECORDS));
            others.add(other.run(RECORDS));
        }
        print(title + ", produce", cpu(ones, Transfers.Costs::produce), cpu(others, Transfers.Costs::produce));
        print(title + ", consume", cpu(ones, Transfers.Costs::consume), cpu(others, Transfers.Costs::consume));
    }

    private static Spread cpu(List<Transfers.Costs> runs, Function<Transfers.Costs, Transfers.Cost> direction) {
        return Spread.of(
                runs.subList(WARM_UP_RUNS, runs.size()),
                run -> direction.apply(run).cpuSecondsPerGb());
    }

    private static void print(String title, Spread one, Spread other) {
        System.out.printf(
                Locale.ROOT,
                "%s: %s and %s s of CPU per GB, ratio %.2f%n",
                title,
                one,
                other,
                one.median() / other.median());
    }

    private void createKey() {
        CommandResult.of(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "keytool")
                                        .toString(),
                                "-genkeypair",
                                "-keyalg",
                                "RSA",
                                "-dname",
                                "CN=bench",
                                "-ext",
                                "san=ip:127.0.0.1",
                                "-keystore",
                                keyStore,
                                "-storepass",
                                password),
                        "")
                .expectSuccess();
    }

    private ServerProcess rowlock(int tlsPort, int saslPort) {
        return RowlockProcess.in(
                home.resolve("rowlock"),
                LaunchMode.SAME_HEAP.heap(),
                Map.ofEntries(
                        Map.entry("rowlock.log.durability", "replicated"),
                        Map.entry("rowlock.listeners.tls.port", Integer.toString(tlsPort)),
                        Map.entry("rowlock.listeners.tls.protocol", "SSL"),
                        Map.entry("rowlock.listeners.tls.tls-configuration-name", "bench"),
                        Map.entry("quarkus.tls.bench.key-store.p12.path", keyStore),
                        Map.entry("quarkus.tls.bench.key-store.p12.password", password),
                        Map.entry("rowlock.listeners.sasl.port", Integer.toString(saslPort)),
                        Map.entry("rowlock.listeners.sasl.protocol", "SASL_PLAINTEXT"),
                        Map.entry("rowlock.security.admin.username", "admin"),
                        Map.entry("rowlock.security.admin.password", password),
                        Map.entry("rowlock.broker.super.users", "User:ANONYMOUS")));
    }

    private ServerProcess kafka(int tlsPort) {
        List<Integer> ports = FreePorts.take(2);
        return KafkaProcess.on(
                ports.get(0),
                ports.get(1),
                home.resolve("kafka"),
                LaunchMode.KAFKA_HEAP,
                Map.of(
                        "listeners",
                        "PLAINTEXT://127.0.0.1:" + ports.get(0) + ",CONTROLLER://127.0.0.1:" + ports.get(1)
                                + ",SSL://127.0.0.1:" + tlsPort,
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL",
                        "ssl.keystore.type",
                        "PKCS12",
                        "ssl.keystore.location",
                        keyStore,
                        "ssl.keystore.password",
                        password));
    }

    private Map<String, Object> tls(int port) {
        return Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + port,
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PKCS12",
                "ssl.truststore.location",
                keyStore,
                "ssl.truststore.password",
                password);
    }

    private Map<String, Object> sasl(int port, String user) {
        return Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + port,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user + "\" password=\""
                        + password + "\";");
    }

    private void createUserWithAclsAndQuota(ServerProcess rowlock) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", rowlock.bootstrap()))) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "app", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096), password)))
                    .all()
                    .get();
            admin.createAcls(IntStream.range(0, ACLS)
                            .mapToObj(i -> new AclBinding(
                                    new ResourcePattern(
                                            ResourceType.TOPIC,
                                            i == 0 ? Transfers.TOPIC_PREFIX : "topic-" + i,
                                            i % 2 == 0 ? PatternType.PREFIXED : PatternType.LITERAL),
                                    new AccessControlEntry(
                                            i % 100 == 0 ? "User:app" : "User:other-" + i % 100,
                                            "*",
                                            AclOperation.ALL,
                                            AclPermissionType.ALLOW)))
                            .toList())
                    .all()
                    .get();
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "limited")),
                            List.of(
                                    new ClientQuotaAlteration.Op("producer_byte_rate", (double) QUOTA_BYTES_PER_SECOND),
                                    new ClientQuotaAlteration.Op(
                                            "consumer_byte_rate", (double) QUOTA_BYTES_PER_SECOND)))))
                    .all()
                    .get();
        }
    }
}
