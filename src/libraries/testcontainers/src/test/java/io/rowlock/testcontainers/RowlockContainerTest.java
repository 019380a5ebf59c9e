package io.rowlock.testcontainers;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Volume;
import io.rowlock.deployment.NodeImage;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.docker.DockerEngine;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.LongTier;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.startupcheck.OneShotStartupCheckStrategy;

/** Uses the container as another project's tests would: with Kafka's clients, on the host and in a second container. */
@Timeout(900)
@LongTier
class RowlockContainerTest {

    private static @Nullable DockerEngine engine;

    @BeforeAll
    static void findTheImage() {
        engine = NodeImage.build();
        System.setProperty("DOCKER_HOST", engine.address());
    }

    @AfterAll
    static void endTheEngine() {
        if (engine != null) {
            engine.close();
        }
    }

    @Test
    void clientsReachItFromOutsideAndFromItsNetwork() throws Exception {
        try (Network network = Network.newNetwork();
                RowlockContainer rowlock = new RowlockContainer(NodeImage.NAME)
                        .withNetwork(network)
                        .withNetworkAliases("log")
                        .withAnonymousHttp()
                        .withCommand("--rowlock.broker.num.partitions=3")) {
            rowlock.start();
            assertThat(URI.create(rowlock.getHttpUrl() + "/api/v1/session")
                            .toURL()
                            .openStream())
                    .asString(StandardCharsets.UTF_8)
                    .contains("User:ANONYMOUS");
            Map<String, Object> config = Map.of("bootstrap.servers", rowlock.getBootstrapServers());
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("greetings", "from outside")).get(1, TimeUnit.MINUTES);
                assertThat(producer.partitionsFor("greetings")).hasSize(3);
            }
            try (GenericContainer<?> reader = reader(network)) {
                reader.start();
                assertThat(reader.getLogs()).contains("from outside");
            }
        }
    }

    @Test
    void aClientLogsInOverTls() throws Exception {
        TestCertificate authority = TestCertificate.authority("CN=authority");
        // The tests' engine has no default network.
        try (Network network = Network.newNetwork();
                RowlockContainer rowlock = new RowlockContainer(NodeImage.NAME).withNetwork(network)) {
            TestCertificate node = authority.issue("CN=node", "EC", Duration.ofDays(1), rowlock.getHost());
            rowlock.withTls(node.certificatePem(), node.keyPem())
                    .withAdministrator("admin", "the-admin-password")
                    .start();
            Map<String, Object> config = Map.of(
                    "bootstrap.servers",
                    rowlock.getBootstrapServers(),
                    "security.protocol",
                    rowlock.getSecurityProtocol(),
                    "ssl.truststore.type",
                    "PEM",
                    "ssl.truststore.certificates",
                    authority.certificatePem(),
                    "sasl.mechanism",
                    "SCRAM-SHA-512",
                    "sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required"
                            + " username=\"admin\" password=\"the-admin-password\";");
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
                assertThat(producer.send(new ProducerRecord<>("secrets", "encrypted"))
                                .get(1, TimeUnit.MINUTES)
                                .offset())
                        .isZero();
            }
        }
    }

    /** Runs Kafka's console consumer in a container, which exits after the first record. */
    private static GenericContainer<?> reader(Network network) {
        String libraries = ProjectLayout.kafkaClassPath().replace("/*", "");
        return new GenericContainer<>(NodeImage.NAME)
                .withNetwork(network)
                .withCreateContainerCmdModifier(command -> {
                    HostConfig host = Objects.requireNonNull(command.getHostConfig());
                    host.withBinds(new Bind(libraries, new Volume("/kafka")));
                    command.withEntrypoint(
                            "java", "-cp", "/kafka/*", "org.apache.kafka.tools.consumer.ConsoleConsumer");
                })
                .withCommand(
                        "--bootstrap-server",
                        "log:9092",
                        "--topic",
                        "greetings",
                        "--from-beginning",
                        "--max-messages=1")
                .withStartupCheckStrategy(new OneShotStartupCheckStrategy().withTimeout(Duration.ofMinutes(5)));
    }
}
