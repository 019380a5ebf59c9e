package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.EmbeddedBrokerBuilder;
import io.rowlock.systemtest.Rights;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;

/** A running and a promoted link, a sealed topic, and the links' source: an embedded broker that requires a login. */
final class SampleLinks implements AutoCloseable {
    /**
     * The database, the data directory and the bucket all store the source's address, so its port is fixed. It is below the range of
     * {@code FreePorts}, and tests take turns on it.
     */
    private static final int SOURCE_PORT = 9741;

    private static final String USER = "link";
    private static final String GROUP = BrokerContents.UNLISTED + "linked";
    private static final String SEALED = "sealed";
    private static final TopicPartition RUNNING = new TopicPartition("running", 0);
    private static final TopicPartition PROMOTED = new TopicPartition("promoted", 0);

    private final EmbeddedBroker source;

    /** Starts the source. */
    SampleLinks(Path sourceDirectory) {
        EmbeddedBrokerBuilder builder = EmbeddedBroker.builder()
                .dataDirectory(sourceDirectory)
                .port(SOURCE_PORT)
                .superUser(USER, "password-of-link");
        SampleData.BROKER_SETTINGS.forEach(builder::setting);
        source = Wait.await("the links' source can listen on port " + SOURCE_PORT)
                .atMost(Duration.ofMinutes(8))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsMatching(
                        failure -> String.valueOf(failure.getMessage()).contains("cannot listen on"))
                .until(builder::start, Objects::nonNull);
    }

    void write(RowlockProcess node, Admin admin, Path work)
            throws ExecutionException, InterruptedException, IOException {
        Path login = Files.write(
                work.resolve("source.properties"),
                source.clientProperties(USER).entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .toList());
        try (Admin atSource = Admin.create(source.clientProperties(USER))) {
            SampleData.createTopic(atSource, RUNNING.topic());
            SampleData.createTopic(atSource, PROMOTED.topic());
            Rights.grant(
                    atSource, List.of(Rights.allow("reader", AclOperation.READ, ResourceType.TOPIC, RUNNING.topic())));
        }
        String from = source.bootstrapServers();
        appendAndCommitAtSource(PROMOTED, "copied");
        appendAndCommitAtSource(RUNNING, "copied");
        link(
                node,
                "create",
                "standby",
                "--source=" + from,
                "--source-config=" + login,
                "--topic=running",
                "--throttle=20MB");
        link(
                node,
                "create",
                "migration",
                "--source=" + from,
                "--source-config=" + login,
                "--topic=prom.*",
                "--no-acls");
        awaitOffset(admin, RUNNING, 1);
        awaitOffset(admin, PROMOTED, 1);
        link(node, "promote", "migration", "--yes");
        SampleData.append(node.bootstrap(), PROMOTED, List.of("local"));
        SampleData.createTopic(admin, SEALED);
        link(node, "seal", SEALED);
    }

    /** The running link copies a new record and offset with its stored login. Only the promoted topic accepts writes. */
    void assertLinksContinue(String bootstrap) throws ExecutionException, InterruptedException {
        appendAndCommitAtSource(RUNNING, "new");
        SampleData.awaitValues(bootstrap, RUNNING, List.of("copied", "new"));
        assertOnlyPromotedTopicIsWritable(bootstrap);
        try (Admin admin = SampleData.admin(bootstrap)) {
            awaitOffset(admin, RUNNING, 2);
        }
    }

    static void assertOnlyPromotedTopicIsWritable(String bootstrap) throws ExecutionException, InterruptedException {
        SampleData.append(bootstrap, PROMOTED, List.of("new"));
        assertThat(SampleData.committedValues(bootstrap, PROMOTED)).containsExactly("copied", "local", "new");
        assertThatThrownBy(() -> SampleData.append(bootstrap, RUNNING, List.of("rejected")))
                .hasMessageContaining("standby");
        assertThatThrownBy(() -> SampleData.append(bootstrap, new TopicPartition(SEALED, 0), List.of("rejected")))
                .hasMessageContaining("is sealed");
    }

    private void appendAndCommitAtSource(TopicPartition partition, String value)
            throws ExecutionException, InterruptedException {
        Map<String, Object> login = source.clientProperties(USER);
        try (Producer<String, String> producer =
                        new KafkaProducer<>(login, new StringSerializer(), new StringSerializer());
                Admin admin = Admin.create(login)) {
            long offset =
                    producer.send(SampleData.record(partition, value)).get().offset();
            admin.alterConsumerGroupOffsets(GROUP, Map.of(partition, new OffsetAndMetadata(offset + 1)))
                    .all()
                    .get();
        }
    }

    private static void awaitOffset(Admin admin, TopicPartition partition, long offset) {
        Wait.await("the link has copied the offset " + offset + " of " + partition)
                .pollInterval(Duration.ofMillis(100))
                .until(() -> {
                    OffsetAndMetadata copied = admin.listConsumerGroupOffsets(GROUP)
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .get(partition);
                    return copied != null && copied.offset() == offset;
                });
    }

    private static void link(RowlockProcess node, String... arguments) {
        List<String> command = new ArrayList<>(List.of("-b", node.bootstrap(), "link"));
        command.addAll(List.of(arguments));
        node.run(command.toArray(String[]::new)).expectSuccess();
    }

    @Override
    public void close() {
        source.close();
    }
}
