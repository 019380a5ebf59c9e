package io.rowlock.bench.link;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.systemtest.process.KafkaTool;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;

/** A Connect worker that runs MirrorMaker 2's source connector. It copies no group offsets, which spares it some work. */
final class MirrorMaker implements AutoCloseable {

    private static final String WORKER = """
            bootstrap.servers=%s
            listeners=http://127.0.0.1:%d
            plugin.path=%s
            plugin.discovery=service_load
            offset.storage.file.filename=%s
            key.converter=org.apache.kafka.connect.converters.ByteArrayConverter
            value.converter=org.apache.kafka.connect.converters.ByteArrayConverter
            """;

    private static final String CONNECTOR = """
            {"connector.class": "org.apache.kafka.connect.mirror.MirrorSourceConnector",
             "source.cluster.alias": "source", "source.cluster.bootstrap.servers": "%s",
             "target.cluster.alias": "target", "target.cluster.bootstrap.servers": "%s",
             "replication.policy.class": "org.apache.kafka.connect.mirror.IdentityReplicationPolicy",
             "topics": "%s", "tasks.max": "2", "replication.factor": "1", "offset-syncs.topic.replication.factor": "1"}
            """;

    private final int port = FreePorts.take();
    private final HttpClient http = HttpClient.newHttpClient();
    private final String target;
    private final RunningCommand worker;

    MirrorMaker(Path home, String target) throws IOException {
        this.target = target;
        Path settings = Files.writeString(
                Files.createDirectories(home).resolve("worker.properties"),
                WORKER.formatted(target, port, ProjectLayout.mirrorMakerPlugins(), home.resolve("offsets")));
        worker = RunningCommand.start(KafkaTool.command(
                BenchTarget.HEAP,
                ProjectLayout.kafkaClassPath(),
                "org.apache.kafka.connect.cli.ConnectStandalone",
                List.of(settings.toString())));
    }

    void awaitServing() {
        Wait.await("the Connect worker serves")
                .pollInterval(Duration.ofMillis(200))
                .ignoreException(CompletionException.class)
                .until(() -> send("GET", "/connectors", "").statusCode() == 200);
    }

    /** Starts a connector for one topic. */
    void copy(String topic, String source) {
        HttpResponse<String> response =
                send("PUT", "/connectors/" + topic + "/config", CONNECTOR.formatted(source, target, topic));
        if (response.statusCode() / 100 != 2) {
            throw new IllegalStateException("Kafka Connect rejected the connector: " + response.body());
        }
    }

    private HttpResponse<String> send(String method, String path, String body) {
        if (!worker.isAlive()) {
            throw new IllegalStateException("Kafka Connect failed: " + worker);
        }
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return Wait.result(http.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
    }

    long pid() {
        return worker.pid();
    }

    @Override
    public void close() {
        worker.close();
    }
}
