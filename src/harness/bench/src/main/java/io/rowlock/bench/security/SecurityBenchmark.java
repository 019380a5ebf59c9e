package io.rowlock.bench.security;

import io.rowlock.bench.broker.LaunchMode;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.report.Spread;
import io.rowlock.systemtest.process.RowlockCluster;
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

/** Measures the costs of TLS, of ACLs and of security that is turned off, and the accuracy of a quota. No broker syncs. */
public final class SecurityBenchmark {

    public static final String USAGE = """
            security tls      compares CPU time under TLS with Kafka's
            security peers    compares the CPU time of three nodes with and without encryption between them
            security acls     measures CPU time with 10,000 ACLs, and the accuracy of a quota
            security plaintext JAR  compares CPU time without security with that of another Rowlock node
            """;

    private static final int RECORDS = 400_000;

    /** How often the records are consumed. One read takes too few of the 10 ms ticks in which CPU time is counted. */
    private static final int READS = 4;

    private static final int NODES = 3;
    private static final int RUNS = 9;
    private static final int WARM_UP_RUNS = 4;
    private static final int ACLS = 10_000;
    private static final int QUOTA_BYTES_PER_SECOND = 2_000_000;
    private static final int QUOTA_RECORDS = 40_000;

    private final Path home = ProjectLayout.root().resolve("src/harness/bench/target/processes/security");
    private final String password = UUID.randomUUID().toString();

    private SecurityBenchmark() {}

    public static void run(String... arguments) throws IOException {
        List<String> words = List.of(arguments);
        SecurityBenchmark benchmark = new SecurityBenchmark();
        ServerProcess.deleteTree(benchmark.home);
        Files.createDirectories(benchmark.home);
        try {
            if (words.equals(List.of("tls"))) {
                benchmark.measureTls();
            } else if (words.equals(List.of("peers"))) {
                benchmark.measurePeers();
            } else if (words.equals(List.of("acls"))) {
                benchmark.measureAclsAndQuota();
            } else if (words.size() == 2 && words.get(0).equals("plaintext")) {
                benchmark.measurePlaintext(Path.of(words.get(1)).toAbsolutePath());
            } else {
                throw new UsageException("security takes tls, peers, acls, or plaintext and the jar of a node");
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("An admin request failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted", e);
        }
    }

    private void measureTls() throws ExecutionException, InterruptedException {
        TlsListeners tls = new TlsListeners(home);
        int tlsPort = FreePorts.take();
        int kafkaPort = FreePorts.take();
        try (ServerProcess rowlock = rowlock("rowlock", tls.nodeSettings(tlsPort));
                ServerProcess kafka = tls.kafka(kafkaPort)) {
            rowlock.start();
            kafka.start();
            compare(
                    "TLS, Rowlock to Kafka",
                    new Transfers(rowlock, tls.clientSettings(tlsPort)),
                    new Transfers(kafka, tls.clientSettings(kafkaPort)));
        }
    }

    /** Clients use TLS with both clusters. Consumers cause no traffic between nodes, so this reports only the producer's costs. */
    private void measurePeers() throws ExecutionException, InterruptedException {
        TlsListeners tls = new TlsListeners(home);
        try (RowlockCluster encrypted = cluster("encrypted", tls);
                RowlockCluster plaintext = cluster("plaintext", tls)) {
            plaintext.nodes().forEach(node -> node.set("rowlock.listeners.peer.protocol", "PLAINTEXT"));
            encrypted.start();
            plaintext.start();
            List<Transfers.Costs> ones = new ArrayList<>();
            List<Transfers.Costs> others = new ArrayList<>();
            for (int run = 0; run < WARM_UP_RUNS + RUNS; run++) {
                ones.add(transfers(encrypted, tls).run(RECORDS, 0));
                others.add(transfers(plaintext, tls).run(RECORDS, 0));
            }
            print(
                    "3 replicas, encrypted to plaintext between nodes, produce",
                    cpu(ones, Transfers.Costs::produce),
                    cpu(others, Transfers.Costs::produce));
        }
    }

    private RowlockCluster cluster(String name, TlsListeners tls) {
        RowlockCluster cluster = RowlockCluster.direct(
                home.resolve(name), NODES, LaunchMode.SAME_HEAP.heap(), id -> tls.nodeSettings(FreePorts.take()));
        cluster.nodes().forEach(node -> node.set("rowlock.log.durability", "replicated"));
        return cluster;
    }

    private static Transfers transfers(RowlockCluster cluster, TlsListeners tls) {
        int port = Integer.parseInt(cluster.node(1).setting("rowlock.listeners.tls.port"));
        return new Transfers(cluster.nodes(), tls.clientSettings(port));
    }

    private void measurePlaintext(Path otherJar) throws ExecutionException, InterruptedException {
        try (RowlockProcess current = rowlock("current", Map.of());
                RowlockProcess other = rowlock("other", Map.of())) {
            other.useJar(otherJar);
            current.start();
            other.start();
            compare(
                    "Plaintext, this node to the other",
                    new Transfers(current, Map.of("bootstrap.servers", current.bootstrap())),
                    new Transfers(other, Map.of("bootstrap.servers", other.bootstrap())));
        }
    }

    private void measureAclsAndQuota() throws ExecutionException, InterruptedException {
        int saslPort = FreePorts.take();
        try (ServerProcess rowlock = rowlock("rowlock", saslListener(saslPort))) {
            rowlock.start();
            createUserWithAclsAndQuota(rowlock);
            compare(
                    "10,000 ACLs to a super user",
                    new Transfers(rowlock, sasl(saslPort, "app")),
                    new Transfers(rowlock, sasl(saslPort, "admin")));
            Transfers.Costs limited = new Transfers(
                            rowlock, Map.of("bootstrap.servers", rowlock.bootstrap(), "client.id", "limited"))
                    .run(QUOTA_RECORDS, 1);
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
            ones.add(one.run(RECORDS, READS));
            others.add(other.run(RECORDS, READS));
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

    private RowlockProcess rowlock(String name, Map<String, String> settings) {
        RowlockProcess node = RowlockProcess.in(home.resolve(name), LaunchMode.SAME_HEAP.heap(), settings);
        node.set("rowlock.log.durability", "replicated");
        return node;
    }

    private Map<String, String> saslListener(int port) {
        return Map.of(
                "rowlock.listeners.sasl.port", Integer.toString(port),
                "rowlock.listeners.sasl.protocol", "SASL_PLAINTEXT",
                "rowlock.security.admin.username", "admin",
                "rowlock.security.admin.password", password,
                "rowlock.broker.super.users", "User:ANONYMOUS");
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
