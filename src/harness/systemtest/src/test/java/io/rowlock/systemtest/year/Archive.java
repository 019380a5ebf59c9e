package io.rowlock.systemtest.year;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.RawRequests;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AlterConfigsRequest;
import org.apache.kafka.common.requests.AlterConfigsResponse;
import org.apache.kafka.common.requests.ApiError;

/** An auto-created topic whose records have old timestamps and no keys. Only stock clients use it. */
record Archive(Site site) {

    private static final String TOPIC = "archive";
    private static final int RECORDS = 100;
    private static final byte[] KEY = {1};

    /** Also writes two values of one key, which show when compaction has run. */
    void copyMonthOldRecords() {
        long then = System.currentTimeMillis() - Duration.ofDays(30).toMillis();
        try (Producer<byte[], byte[]> producer = Clients.producer(site.cluster, Map.of())) {
            for (int i = -2; i < RECORDS; i++) {
                Clients.done(producer.send(new ProducerRecord<>(TOPIC, 0, then, i < 0 ? KEY : null, new byte[1])));
            }
        }
    }

    /** A record expires on the leader of that topic, which shows that it has applied retention. */
    void awaitRetentionBeside(String topic) {
        int leader = site.cluster
                .query("SELECT leader FROM rowlock.v_partitions WHERE topic = '" + topic + "'")
                .get(0);
        String brief = Clients.topic(site.cluster, "brief", List.of(List.of(leader)), Map.of("retention.ms", "2000"));
        Clients.fill(site.cluster, Clients.partitions(brief, 1), 1);
        Wait.until("a record has expired", () -> read(brief).isEmpty());
        Clients.done(site.admin.deleteTopics(List.of(brief)).all());
    }

    void assertCompleteAfterCompaction() {
        try (Producer<byte[], byte[]> producer = Clients.producer(site.cluster, Map.of())) {
            Wait.await("the key's first value is gone")
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> {
                        Clients.done(producer.send(new ProducerRecord<>(TOPIC, KEY, new byte[1])));
                        return read(TOPIC).get(0).offset() > 0;
                    });
        }
        assertComplete();
    }

    void assertComplete() {
        assertThat(read(TOPIC)).filteredOn(record -> record.key() == null).hasSize(RECORDS);
    }

    /** Sends the request of Python's {@code alter_configs}, which names all settings that the topic should have. */
    void replaceSettings(String name, String value) {
        AlterConfigsRequest request = new AlterConfigsRequest.Builder(
                        Map.of(
                                new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
                                new AlterConfigsRequest.Config(
                                        List.of(new AlterConfigsRequest.ConfigEntry(name, value)))),
                        false)
                .build();
        try (RawRequests requests = new RawRequests(site.cluster.node(1))) {
            assertThat(requests.ask(ApiKeys.ALTER_CONFIGS, request, AlterConfigsResponse.class)
                            .errors()
                            .values())
                    .allMatch(ApiError::isSuccess);
        }
    }

    private List<ConsumerRecord<byte[], byte[]>> read(String topic) {
        return Clients.readAll(site.cluster, Clients.partitions(topic, 1), Map.of());
    }
}
