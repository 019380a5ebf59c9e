package io.rowlock.systemtest.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A cluster with a link and a bucket stores no usable password of the source, and nothing that another user can read. */
@SafetyTier
class StoredSecretsTest {

    private static final String PASSWORD = "password-of-the-source";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Path HOME = TestServers.freshHome("stored-secrets-files");
    private static final Path BUCKET = HOME.resolve("bucket");

    @RegisterExtension
    static final Cluster CLUSTER = Cluster.direct(
            "stored-secrets",
            Map.of("rowlock.object-storage.url", "file://" + BUCKET, "rowlock.object-storage.backup-interval", "1s"));

    @Test
    void aLinkOutlivesTheDiskOfTheNodeThatEncryptedIt() throws IOException {
        try (EmbeddedBroker source =
                        EmbeddedBroker.builder().superUser("link", PASSWORD).start();
                Producer<byte[], byte[]> producer = new KafkaProducer<>(
                        source.clientProperties("link"), new ByteArraySerializer(), new ByteArraySerializer())) {
            link(source);
            Clients.done(producer.send(new ProducerRecord<>(ORDERS.topic(), "first".getBytes(UTF_8))));
            awaitEnd(1);
            String key = Files.readString(keyFile(1));
            Wait.until("all nodes have the key", () -> Files.exists(keyFile(2)) && Files.exists(keyFile(3)));

            RowlockProcess first = CLUSTER.node(1);
            CLUSTER.kill(1, () -> ServerProcess.deleteTree(first.dataDirectory()));
            Wait.until("the new disk has the key", () -> Files.exists(keyFile(1)));
            assertThat(keyFile(1)).hasContent(key);
            CLUSTER.awaitInSync(ORDERS.topic());
            Clients.done(producer.send(new ProducerRecord<>(ORDERS.topic(), "second".getBytes(UTF_8))));
            awaitEnd(2);

            BackupWait.awaitCurrent(CLUSTER.processes().postgres().access());
            assertThat(String.join("", CLUSTER.queryText("SELECT value::text FROM rowlock.entry")))
                    .contains(source.bootstrapServers())
                    .doesNotContain(PASSWORD, key);
            CLUSTER.processes().nodes().forEach(RowlockProcess::kill);
        }
        assertThat(Files.getPosixFilePermissions(BUCKET)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        for (RowlockProcess node : CLUSTER.processes().nodes()) {
            assertPrivate(node.dataDirectory());
        }
    }

    private static void link(EmbeddedBroker source) throws IOException {
        Map<String, Object> login = source.clientProperties("link");
        try (Admin admin = Admin.create(login)) {
            Clients.done(admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 1)))
                    .all());
        }
        Path file = Files.write(
                HOME.resolve("source.properties"),
                login.entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .toList());
        String command = "link create dr --topic orders --replication-factor 3 -b " + CLUSTER.bootstrap() + " --source "
                + source.bootstrapServers() + " --source-config " + file;
        CLUSTER.node(1).run(command.split(" ")).expectSuccess();
    }

    private static Path keyFile(int node) {
        return CLUSTER.node(node).dataDirectory().resolve("link-keys");
    }

    private static void awaitEnd(long end) {
        try (Admin admin = Clients.admin(CLUSTER)) {
            Wait.await("the link has copied " + end + " records")
                    .ignoreExceptions()
                    .until(() -> Clients.get(admin.listOffsets(Map.of(ORDERS, OffsetSpec.latest()))
                                            .partitionResult(ORDERS))
                                    .offset()
                            == end);
        }
    }

    private static void assertPrivate(Path dataDirectory) throws IOException {
        assertThat(dataDirectory.resolve(ORDERS.toString())).isNotEmptyDirectory();
        try (Stream<Path> paths = Files.walk(dataDirectory)) {
            for (Path path : paths.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                        .as("%s", path)
                        .endsWith("------");
                if (Files.isRegularFile(path)) {
                    assertThat(Files.readString(path, ISO_8859_1).contains(PASSWORD))
                            .as("%s has the password", path)
                            .isFalse();
                }
            }
        }
    }
}
