package io.rowlock.systemtest.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.GuideSection;
import io.rowlock.systemtest.Login;
import io.rowlock.systemtest.NodeHttp;
import io.rowlock.systemtest.PemFiles;
import io.rowlock.systemtest.process.Link;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TcpProxy;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.wait.Wait;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;

/** Three nodes with the settings of the guide's section on a new secured node. A proxy captures the traffic to each peer listener. */
final class CapturedCluster implements AutoCloseable {

    static final String TOPIC = "confidential-topic";
    static final String RECORD = "confidential-record";
    static final String HTTP_RECORD = "confidential-forwarded-record";
    static final String GROUP = "confidential-group";
    static final String TRANSACTION = "confidential-transaction";
    static final String USER = "confidential-user";
    static final String PASSWORD = "confidential-password";
    static final String LOAD_TOPIC = "confidential-load";

    private static final Map<Integer, List<Integer>> REPLICAS =
            Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));
    private static final Duration START_TIMEOUT = Duration.ofMinutes(8);

    private final List<TcpProxy> proxies = new ArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final RowlockCluster processes;
    private final Login login;

    CapturedCluster(String name) throws Exception {
        Path home = TestServers.freshHome(name);
        TestCertificate authority = TestCertificate.authority("CN=authority");
        PemFiles pem = PemFiles.write(home.resolve("tls"), authority, authority.issue("CN=node"));
        Map<String, String> guide = new HashMap<>();
        GuideSection.read("security/secure-a-cluster.md", "Start a new secured node")
                .split("```(properties)?\n", 3)[1]
                .replace("/tls/", pem.directory() + "/")
                .replace("0.0.0.0", "127.0.0.1")
                .replace("username=admin", "username=" + USER)
                .replace("${ADMIN_PASSWORD}", PASSWORD)
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(setting -> guide.put(setting[0], setting[1]));
        guide.put("rowlock.broker.group.initial.rebalance.delay.ms", "0");
        processes = RowlockCluster.direct(home, Cluster.NODES, TestServers.nodeOptions(), id -> guide);
        for (RowlockProcess node : processes.nodes()) {
            int port = Integer.parseInt(node.setting("rowlock.listeners.peer.port"));
            TcpProxy proxy = new TcpProxy(() -> port, from -> new Link());
            proxy.startCapture();
            proxies.add(proxy);
            node.set("rowlock.listeners.peer.advertised-port", Integer.toString(proxy.port()));
        }
        login = new Login(processes.bootstrap(), "SASL_SSL", "SCRAM-SHA-512", USER, PASSWORD, pem);
    }

    RowlockCluster processes() {
        return processes;
    }

    Login login() {
        return login;
    }

    /** Starts all nodes at once, and creates the topics. */
    void start() {
        processes.nodes().forEach(RowlockProcess::launch);
        processes.nodes().forEach(node -> awaitReady(node, 0));
        try (Admin admin = login.admin()) {
            Wait.await("the topics are created")
                    // The node that responds may not know the others yet.
                    .ignoreExceptionsMatching(e -> e.getCause() instanceof InvalidReplicaAssignmentException)
                    .untilAsserted(() -> Clients.done(admin.createTopics(Stream.of(TOPIC, LOAD_TOPIC)
                                    .map(name ->
                                            new NewTopic(name, REPLICAS).configs(Map.of("min.insync.replicas", "2")))
                                    .toList())
                            .all()));
        }
    }

    Workload load() {
        return new Workload(login, login.java(), LOAD_TOPIC, REPLICAS.size());
    }

    /** Restarts each node in turn, after a change to it. */
    void roll(Workload load, Consumer<RowlockProcess> change) {
        for (RowlockProcess node : processes.nodes()) {
            load.awaitProgress();
            node.stop();
            change.accept(node);
            int earlierOutput = node.standardOutput().length();
            node.launch();
            awaitReady(node, earlierOutput);
        }
        load.awaitProgress();
    }

    /** {@link RowlockProcess#start} would probe the client port in plaintext. */
    private static void awaitReady(RowlockProcess node, int earlierOutput) {
        Wait.await("the node serves or exits")
                .atMost(START_TIMEOUT)
                .pollInterval(Duration.ofMillis(100))
                .until(() -> !node.isAlive() || node.standardOutput().indexOf("serves Kafka", earlierOutput) >= 0);
        assertThat(node.isAlive()).as(node::output).isTrue();
        new NodeHttp(node).awaitPass("ready");
    }

    /** Uses replication, transactions, groups, and requests that a node forwards for an HTTP client. */
    void useFeatures() {
        Map<String, Object> group = login.java();
        group.putAll(Map.of("group.id", GROUP, "auto.offset.reset", "earliest", "isolation.level", "read_committed"));
        Map<String, Object> transactional = login.java();
        transactional.putAll(Map.of("transactional.id", TRANSACTION, "transaction.timeout.ms", 900_000));
        try (Producer<byte[], byte[]> producer = Clients.producer(login, transactional);
                var consumer = Clients.consumer(login, group)) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int partition : REPLICAS.keySet()) {
                Clients.done(producer.send(new ProducerRecord<>(TOPIC, partition, null, RECORD.getBytes(UTF_8))));
            }
            producer.sendOffsetsToTransaction(
                    Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0)), consumer.groupMetadata());
            producer.commitTransaction();
            consumer.subscribe(List.of(TOPIC));
            assertThat(Clients.pollCount(consumer, REPLICAS.size())).isNotEmpty();
        }
        for (RowlockProcess node : processes.nodes()) {
            send(request(node, "/topics/" + TOPIC + "/records")
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(
                            "{\"records\": [{\"partition\": 0, \"value\": \"" + HTTP_RECORD + "\"}]}")));
            assertThat(send(request(node, "/topics/" + TOPIC + "/records?direction=backward")))
                    .contains(HTTP_RECORD);
            assertThat(send(request(node, "/groups/" + GROUP))).contains(GROUP);
        }
    }

    private static HttpRequest.Builder request(RowlockProcess node, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.httpPort() + "/api/v1" + path))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((USER + ":" + PASSWORD).getBytes(UTF_8)));
    }

    /** Repeats the request while a leader or a coordinator moves. */
    private String send(HttpRequest.Builder request) {
        return Wait.await("the request succeeds")
                .pollInterval(Duration.ofMillis(100))
                .until(
                        () -> Wait.result(http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())),
                        response -> response.statusCode() == 200)
                .body();
    }

    void restartCapture() {
        proxies.forEach(TcpProxy::startCapture);
    }

    void disconnectNodes() {
        proxies.forEach(TcpProxy::disconnect);
    }

    /** Returns those of this class's records, names and passwords that are in the capture. */
    List<String> leaks() {
        List<String> streams =
                proxies.stream().flatMap(proxy -> proxy.capture().stream()).toList();
        assertThat(streams.stream().mapToInt(String::length).sum())
                .as("captured bytes")
                .isGreaterThan(1_000);
        return Stream.of(TOPIC, RECORD, HTTP_RECORD, GROUP, TRANSACTION, USER, PASSWORD, LOAD_TOPIC)
                .filter(text -> streams.stream().anyMatch(stream -> stream.contains(text)))
                .toList();
    }

    @Override
    public void close() {
        processes.close();
        proxies.forEach(TcpProxy::close);
    }
}
