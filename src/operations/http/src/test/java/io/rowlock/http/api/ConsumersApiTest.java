package io.rowlock.http.api;

import static io.rowlock.http.api.ApiClient.each;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rowlock.testkit.wait.Wait;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** Who reads a topic, and who writes to it. */
class ConsumersApiTest extends OnOneNode {

    @Test
    void listsFiltersAndSortsTheConsumers() {
        String topic = api.topic("orders", 1);
        String consumers = topic + "/consumers";
        assertThat(api.get(consumers).get("total").asInt()).isZero();
        api.produce(topic, numbered(5));
        api.post("/groups/audit/reset-offsets", "{'topic':'orders','to':'latest'}");
        api.post("/groups/billing/reset-offsets", "{'topic':'orders','to':'earliest'}");
        api.expect(
                204,
                "PATCH",
                topic + "/configs",
                "{'configs':{'retention.ms':'604800000','retention.consumers':'billing'}}");

        JsonNode all = api.get(consumers);

        assertThat(each(all, "/name")).containsExactly("audit", "billing");
        assertThat(each(all, "/kind")).containsOnly("group");
        assertThat(each(all, "/lag")).containsExactly("0", "5");
        assertThat(each(all, "/unreadRecords")).containsExactly("0", "5");
        assertThat(each(all, "/retentionWaits")).containsExactly("false", "true");
        assertThat(each(all, "/deadLetterTopic")).containsOnly("null");
        assertThat(all.at("/items/0/expiresAtMs").isNull()).isTrue();
        assertThat(all.at("/items/1/expiresAtMs").asLong()).isPositive();
        assertThat(each(api.get(consumers + "?filter=BILL"), "/name")).containsExactly("billing");
        JsonNode first = api.get(consumers + "?sort=lag&descending=true&limit=1");
        assertThat(each(first, "/name")).containsExactly("billing");
        assertThat(first.get("total").asInt()).isEqualTo(2);

        api.expect(204, "POST", topic + "/purge", "{}");
        assertThat(each(api.get(consumers), "/unreadRecords")).containsOnly("0");
    }

    @Test
    void listsTheWritersByTheirClientIds() throws ExecutionException, InterruptedException {
        String topic = api.topic("clicks", 1);
        assertThat(api.get(topic + "/writers").get("total").asInt()).isZero();
        try (KafkaProducer<String, String> producer = producer(Map.of("client.id", "<b>shop</b>"))) {
            producer.send(new ProducerRecord<>("clicks", "v")).get();
        }
        api.produce(topic, numbered(100));

        Wait.await("an interval ends").untilAsserted(() -> {
            JsonNode writers = api.get(topic + "/writers");
            assertThat(each(writers, "/clientId")).containsExactly("rowlock-http", "<b>shop</b>");
            assertThat(writers.at("/items/1/recordsPerSecond").asDouble()).isPositive();
        });
    }

    @Test
    void anUnknownTopicIsNotFound() {
        api.expect(404, "GET", "/topics/none/consumers", "");
        api.expect(404, "GET", "/topics/none/writers", "");
    }
}
