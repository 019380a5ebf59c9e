package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.wire.RawClient;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.AlterClientQuotasRequest;
import io.rowlock.protocol.message.AlterClientQuotasResponse;
import io.rowlock.protocol.message.DescribeClientQuotasRequest;
import io.rowlock.protocol.message.DescribeClientQuotasResponse;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Quotas as Kafka's Java clients manage and meet them. */
@Timeout(120)
@SafetyTier
class QuotaTest {

    static final Set<ApiKey> SERVED = Set.of(ApiKey.DESCRIBE_CLIENT_QUOTAS, ApiKey.ALTER_CLIENT_QUOTAS);

    private static final int RATE = 100_000;

    private BrokerInProcess broker;
    private Admin admin;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        broker = new BrokerInProcess(
                data, new InMemoryMetadataStore(new SystemClock(), new SystemRandom()), Durability.ASYNC, Map.of());
        admin = Admin.create(client("admin"));
    }

    @AfterEach
    void stop() throws IOException {
        admin.close(Duration.ZERO);
        broker.close();
    }

    private Map<String, Object> client(String id) {
        return Map.of("bootstrap.servers", broker.bootstrap(), "client.id", id);
    }

    private static ClientQuotaEntity entity(String type, @Nullable String name) {
        return new ClientQuotaEntity(Collections.singletonMap(type, name));
    }

    private void set(ClientQuotaEntity entity, String key, @Nullable Double value) throws Exception {
        admin.alterClientQuotas(
                        List.of(new ClientQuotaAlteration(entity, List.of(new ClientQuotaAlteration.Op(key, value)))))
                .all()
                .get();
    }

    private Map<ClientQuotaEntity, Map<String, Double>> describe(ClientQuotaFilter filter) throws Exception {
        return admin.describeClientQuotas(filter).entities().get();
    }

    private static double metric(Map<MetricName, ? extends Metric> metrics, String name) {
        return metrics.entrySet().stream()
                .filter(metric -> metric.getKey().name().equals(name))
                .mapToDouble(metric -> (Double) metric.getValue().metricValue())
                .max()
                .orElseThrow();
    }

    @Test
    void quotasAreSetFilteredAndRemoved() throws Exception {
        ClientQuotaEntity alice = entity("user", "alice");
        ClientQuotaEntity both = new ClientQuotaEntity(Map.of("user", "alice", "client-id", "*"));
        set(alice, "producer_byte_rate", 1000.0);
        set(both, "request_percentage", 12.5);
        set(entity("user", null), "consumer_byte_rate", 2000.0);
        set(entity("ip", "2001:DB8:0::1"), "connection_creation_rate", 5.0);

        var named = List.of(ClientQuotaFilterComponent.ofEntity("user", "alice"));
        assertThat(describe(ClientQuotaFilter.containsOnly(named)))
                .isEqualTo(Map.of(alice, Map.of("producer_byte_rate", 1000.0)));
        assertThat(describe(ClientQuotaFilter.contains(named))).containsOnlyKeys(alice, both);
        assertThat(describe(ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofDefaultEntity("user")))))
                .containsOnlyKeys(entity("user", null));
        assertThat(describe(ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntityType("ip")))))
                .containsOnlyKeys(entity("ip", "2001:db8::1"));
        set(alice, "producer_byte_rate", null);
        assertThat(describe(ClientQuotaFilter.all())).hasSize(3).doesNotContainKey(alice);
    }

    @Test
    void invalidQuotasAreRejected() throws Exception {
        for (double value : new double[] {0, -1, 1.5, Double.NaN, Double.POSITIVE_INFINITY}) {
            assertThatThrownBy(() -> set(entity("user", "a"), "producer_byte_rate", value))
                    .hasCauseInstanceOf(InvalidRequestException.class);
        }
        for (ClientQuotaEntity entity : List.of(
                entity("group", "a"),
                entity("ip", "example.org"),
                entity("ip", "::1"),
                entity("user", "a\0"),
                entity("user", "a".repeat(901)),
                new ClientQuotaEntity(Map.of()),
                new ClientQuotaEntity(Map.of("ip", "::1", "user", "a")))) {
            assertThatThrownBy(() -> set(entity, "producer_byte_rate", 1.0))
                    .hasCauseInstanceOf(InvalidRequestException.class);
        }
        assertThat(describe(ClientQuotaFilter.all())).isEmpty();
    }

    @Test
    void aFilterWithAnUnknownEntityTypeIsUnsupported() {
        assertThatThrownBy(() ->
                        describe(ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntityType("group")))))
                .hasCauseInstanceOf(UnsupportedVersionException.class);
    }

    /** A record exceeds the burst by one second of the quota. */
    @Test
    void producersAndConsumersAreThrottled() throws Exception {
        admin.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all().get();
        set(entity("client-id", "slow"), "producer_byte_rate", (double) RATE);
        set(entity("client-id", "slow"), "consumer_byte_rate", (double) RATE);

        try (var producer = new KafkaProducer<>(client("slow"), new ByteArraySerializer(), new ByteArraySerializer())) {
            // After a stall of the machine, the throttle time may be over when the response is sent.
            Wait.until("the producer is throttled", () -> {
                producer.send(new ProducerRecord<>("t", new byte[RATE * 2])).get();
                return metric(producer.metrics(), "produce-throttle-time-max") > 0;
            });
        }
        try (var consumer =
                new KafkaConsumer<>(client("slow"), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            TopicPartition partition = new TopicPartition("t", 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            Wait.until(
                    "a record arrives",
                    () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            assertThat(metric(consumer.metrics(), "fetch-throttle-time-max")).isPositive();
        }
    }

    @Test
    void partitionMutationsAreLimited() throws Exception {
        set(entity("client-id", null), "controller_mutation_rate", 0.001);
        admin.createTopics(List.of(new NewTopic("first", 2, (short) 1))).all().get();
        assertExceeds(other -> other.createTopics(
                        List.of(new NewTopic("second", 1, (short) 1)),
                        new CreateTopicsOptions().retryOnQuotaViolation(false))
                .all());
        assertExceeds(other -> other.createPartitions(
                        Map.of("first", NewPartitions.increaseTo(3)),
                        new CreatePartitionsOptions().retryOnQuotaViolation(false))
                .all());
        assertExceeds(
                other -> other.deleteTopics(List.of("first"), new DeleteTopicsOptions().retryOnQuotaViolation(false))
                        .all());
        assertThat(admin.listTopics().names().get()).containsExactly("first");
    }

    /** Uses a new connection, because the rejection mutes it. */
    private void assertExceeds(Function<Admin, KafkaFuture<Void>> call) {
        try (Admin other = Admin.create(client("admin"))) {
            assertThatThrownBy(() -> call.apply(other).get())
                    .cause()
                    .isInstanceOfSatisfying(
                            ThrottlingQuotaExceededException.class,
                            e -> assertThat(e.throttleTimeMs()).isPositive());
        }
    }

    @Test
    void everyVersionWorks() throws Exception {
        try (RawClient client = new RawClient(broker.port())) {
            for (int version = 0; version <= ApiKey.ALTER_CLIENT_QUOTAS.highestStableVersion(); version++) {
                client.send(
                        ApiKey.ALTER_CLIENT_QUOTAS,
                        version,
                        1,
                        new AlterClientQuotasRequest()
                                .setEntries(List.of(new AlterClientQuotasRequest.EntryData()
                                        .setEntity(List.of(new AlterClientQuotasRequest.EntityData()
                                                .setEntityType("user")
                                                .setEntityName("u" + version)))
                                        .setOps(List.of(new AlterClientQuotasRequest.OpData()
                                                .setKey("producer_byte_rate")
                                                .setValue(1))))));
                var altered = (AlterClientQuotasResponse) client.receive(ApiKey.ALTER_CLIENT_QUOTAS, version, 1);
                assertThat(altered.entries().get(0).errorCode()).isZero();
                client.send(ApiKey.DESCRIBE_CLIENT_QUOTAS, version, 2, new DescribeClientQuotasRequest());
                assertThat(((DescribeClientQuotasResponse) client.receive(ApiKey.DESCRIBE_CLIENT_QUOTAS, version, 2))
                                .entries())
                        .hasSize(version + 1);
            }
        }
    }
}
