package io.rowlock.http.api;

import static io.rowlock.http.api.ApiClient.each;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rowlock.admin.AdminErrors;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.gateway.Caller;
import io.rowlock.client.wire.AdminRequest;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Tests that neither the node's retries nor a client's repeats write a record twice. */
@SafetyTier
class IdempotentProduceTest extends OnOneNode {

    private String producer(String topic) {
        return api.expect(201, "POST", topic + "/producers", "{}")
                .get("producer")
                .asText();
    }

    private static String body(String producer, int sequence, String... records) {
        return "{'producer':'%s','sequence':%d,'records':[%s]}"
                .formatted(producer, sequence, String.join(",", records));
    }

    private List<String> values(String topic) {
        return each(api.get(topic + "/records?limit=1000"), "/value/text");
    }

    /** Creates a topic whose batches hold only one record of {@link #large}. */
    private String smallBatches(String name) {
        api.expect(
                201,
                "POST",
                "/topics",
                "{'name':'%s','partitions':1,'configs':{'max.message.bytes':200}}".formatted(name));
        return "/topics/" + name;
    }

    private static String large(int number) {
        return "{'value':'%d','key':'%s'}".formatted(number, "k".repeat(100));
    }

    private static String tooLarge() {
        return "{'value':'%s'}".formatted("v".repeat(300));
    }

    @Test
    void theNodeRetriesABatchWhoseResponseIsLost() {
        String topic = smallBatches("lost-responses");
        AtomicInteger requests = new AtomicInteger();
        ApiClient lossy = ApiClient.intercepting(fixture, request -> {
            if (request instanceof ProduceRequest && requests.getAndIncrement() % 2 == 0) {
                Wait.result(fixture.gateway(1)
                        .send(1, new Caller(Principal.ANONYMOUS, null), request, AdminRequest.highestVersion(request)));
                throw AdminErrors.failure(ErrorCode.NETWORK_EXCEPTION, "The response is lost.");
            }
        });

        JsonNode results = lossy.expect(
                207, "POST", topic + "/records", "{'records':[%s,%s,%s]}".formatted(large(0), tooLarge(), large(1)));
        lossy.produce(topic, large(2));

        assertThat(each(results, "/offset")).containsExactly("0", "", "1");
        assertThat(values(topic)).containsExactly("0", "1", "2");
    }

    @Test
    void requestsWithoutAProducerShareOneProducerId() {
        String topic = api.topic("one-off", 1);
        IntStream.range(0, 30).forEach(i -> api.produce(topic, "{'value':'same'}"));

        assertThat(values(topic)).hasSize(30);
        TopicPartition partition = new TopicPartition("one-off", 0);
        try (Admin admin = Admin.create(clientSettings(Map.of()))) {
            assertThat(Wait.result(admin.describeProducers(List.of(partition))
                                    .partitionResult(partition)
                                    .toCompletionStage())
                            .activeProducers())
                    .hasSize(1);
        }
    }

    @Test
    void aNodeThatGetsNoProducerIdStillProduces() {
        String topic = api.topic("no-id", 1);
        AtomicInteger allocations = new AtomicInteger();
        ApiClient withoutStore = ApiClient.intercepting(fixture, request -> {
            if (request instanceof InitProducerIdRequest) {
                allocations.incrementAndGet();
                throw AdminErrors.failure(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "The store is down.");
            }
        });
        api.produce(topic, "{'value':'served'}");

        withoutStore.produce(topic, "{'value':'a'}");
        withoutStore.produce(topic, "{'value':'b'}");

        assertThat(values(topic)).containsExactly("served", "a", "b");
        assertThat(allocations).hasValue(1);
    }

    @Test
    void aRepeatReturnsTheOriginalOffsetsEvenAfterTheTopicHasGrown() {
        String topic = api.topic("repeats", 5);
        String producer = producer(topic);
        ApiClient other = ApiClient.serve(fixture, 1, Map.of());
        String request = "";
        JsonNode original = null;
        for (int sequence : List.of(0, 1, 7, 32_766)) {
            request = body(producer, sequence, "{}", "{'key':'a'}", "{'key':'b'}", "{'key':'c'}", "{'partition':4}");
            original = api.post(topic + "/records", request);
            assertThat(other.post(topic + "/records", request)).isEqualTo(original);
        }
        api.expect(204, "POST", topic + "/partitions", "{'count':11}");
        Wait.until(
                "the topic has grown",
                () -> api.get(topic + "/partitions").get("total").asInt() == 11);

        assertThat(other.post(topic + "/records", request)).isEqualTo(original);
        assertThat(values(topic)).hasSize(20);
    }

    @Test
    void aRepeatOfMoreThanFiveBatchesHasOnlyTheLastOffsets() {
        String topic = smallBatches("many-batches");
        String request = body(
                producer(topic),
                0,
                IntStream.range(0, 7).mapToObj(IdempotentProduceTest::large).toArray(String[]::new));
        api.post(topic + "/records", request);

        assertThat(each(api.post(topic + "/records", request), "/offset"))
                .containsExactly("", "", "2", "3", "4", "5", "6");
        assertThat(values(topic)).hasSize(7);
    }

    @Test
    void aRepeatContinuesWhereTheFirstAttemptStopped() {
        String topic = smallBatches("continued");
        String request = body(producer(topic), 0, large(0), tooLarge(), large(2));

        assertThat(each(api.expect(207, "POST", topic + "/records", request), "/error"))
                .containsExactly("", "MESSAGE_TOO_LARGE", "OPERATION_NOT_ATTEMPTED");
        api.expect(204, "PATCH", topic + "/configs", "{'configs':{'max.message.bytes':450}}");
        Wait.await("the new limit applies")
                .untilAsserted(() -> assertThat(each(api.post(topic + "/records", request), "/offset"))
                        .containsExactly("0", "1", "2"));

        assertThat(values(topic)).hasSize(3);
    }

    @Test
    void otherRecordsUnderAUsedSequenceAreRejected() {
        String topic = api.topic("reused", 1);
        String producer = producer(topic);
        String records = topic + "/records";
        api.post(records, body(producer, 3, numbered(2)));

        assertThat(api.problem(409, "POST", records, body(producer, 3, "{'value':'x'}", "{'value':'y'}")))
                .contains("another record, at offset 0 of reused-0");
        for (int count : List.of(1, 3)) {
            assertThat(api.problem(409, "POST", records, body(producer, 3, numbered(count))))
                    .contains("wrote other batches");
        }
        assertThat(api.problem(409, "POST", records, body(producer, 2, numbered(2))))
                .contains("higher sequence");
        assertThat(values(topic)).containsExactly("0", "1");
    }

    @Test
    void invalidProducersAndSequencesAreRejected() {
        String topic = api.topic("invalid-producers", 1);
        String producer = producer(topic);
        String records = topic + "/records";

        for (String mistyped : List.of("7", "B" + producer.substring(1), producer + "A")) {
            assertThat(api.problem(400, "POST", records, body(mistyped, 0, "{}")))
                    .contains("producer is invalid");
        }
        for (int sequence : List.of(-1, 32_767)) {
            assertThat(api.problem(400, "POST", records, body(producer, sequence, "{}")))
                    .contains("sequence");
        }
        assertThat(api.problem(400, "POST", records, "{'sequence':0,'records':[{}]}"))
                .contains("both");
        assertThat(api.problem(
                        400,
                        "POST",
                        records,
                        "{'keySubject':'s'," + body(producer, 0, "{'key':'1'}").substring(1)))
                .contains("needs a partition");
        assertThat(api.problem(409, "POST", api.topic("not-its-topic", 1) + "/records", body(producer, 0, "{}")))
                .contains("another topic");
        api.problem(404, "POST", "/topics/none/producers", "{}");
        assertThat(values(topic)).isEmpty();
    }
}
