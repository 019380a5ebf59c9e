package io.rowlock.http.api;

import static io.rowlock.http.api.ApiClient.each;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rowlock.admin.CommandException;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.gateway.Caller;
import io.rowlock.protocol.message.DescribeConsumersRequest;
import io.rowlock.protocol.message.ReportFailureRequest;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** The lag of groups on all routes, what blocks it, and the changes of offsets. */
class GroupLagsTest extends OnOneNode {
    private void assertLag(String group, String topic, long lag) {
        assertThat(each(api.get("/groups?filter=" + group), "/lag")).containsExactly(Long.toString(lag));
        assertThat(api.get("/groups/" + group).get("lag").asLong()).isEqualTo(lag);
        assertThat(each(api.get("/groups/" + group + "/offsets"), "/lag").stream()
                        .mapToLong(Long::parseLong)
                        .sum())
                .isEqualTo(lag);
        assertThat(each(api.get(topic + "/consumers?filter=" + group), "/lag")).containsExactly(Long.toString(lag));
    }

    private JsonNode reset(String group, String body) {
        return api.post("/groups/" + group + "/reset-offsets", body);
    }

    @Test
    void allRoutesAgreeAfterATrimAndATransaction() {
        String topic = api.topic("trimmed", 1);
        reset("trim-reader", "{'topic':'trimmed','to':'earliest'}");
        api.produce(topic, numbered(59));
        assertLag("trim-reader", topic, 59);

        api.expect(204, "POST", topic + "/purge", "{}");
        assertLag("trim-reader", topic, 0);

        try (KafkaProducer<String, String> producer = producer(Map.of("transactional.id", "aborting"))) {
            producer.initTransactions();
            producer.beginTransaction();
            var unused = producer.send(new ProducerRecord<>("trimmed", "v"));
            producer.flush();
            producer.abortTransaction();
        }
        Wait.await("the marker").untilAsserted(() -> assertLag("trim-reader", topic, 0));
    }

    @Test
    void theHighestLagOfManyGroupsComesFirst() {
        api.produce(api.topic("popular", 1), numbered(33));
        for (int i = 0; i < 60; i++) {
            reset("many-" + (100 + i), "{'topic':'popular','to':'%s'}".formatted(i == 59 ? "earliest" : "latest"));
        }
        AtomicInteger requests = new AtomicInteger();

        JsonNode page = ApiClient.intercepting(fixture, request -> requests.incrementAndGet())
                .get("/groups?filter=many-&sort=lag&descending=true&limit=2");

        assertThat(each(page, "/id")).containsExactly("many-159", "many-100");
        assertThat(each(page, "/lag")).containsExactly("33", "0");
        assertThat(page.has("warning")).isFalse();
        assertThat(requests).hasValueLessThan(10);
    }

    @Test
    void concurrentListsEachSeeTheirOwnReset() throws Exception {
        api.produce(api.topic("contended", 1), numbered(10));
        List<Callable<Object>> users = IntStream.range(0, 4)
                .mapToObj(user -> Executors.callable(() -> {
                    for (int offset = 0; offset < 10; offset++) {
                        reset("user-" + user, "{'topic':'contended','to':'%d'}".formatted(offset));
                        assertThat(each(api.get("/groups?filter=user-" + user), "/lag"))
                                .containsExactly(Integer.toString(10 - offset));
                    }
                }))
                .toList();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Object> done : threads.invokeAll(users)) {
                done.get();
            }
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void aListWithoutASurveySaysThatTheLagIsUnknown() {
        api.topic("unsurveyed", 1);
        reset("unsurveyed", "{'topic':'unsurveyed','to':'earliest'}");

        JsonNode page = ApiClient.intercepting(fixture, request -> {
                    if (request instanceof DescribeConsumersRequest) {
                        throw CommandException.failed("PostgreSQL is down.");
                    }
                })
                .get("/groups?filter=unsurveyed");

        assertThat(each(page, "/lag")).containsExactly("null");
        assertThat(page.get("warning").asText()).contains("PostgreSQL is down.", "lag is unknown: 1");
    }

    @Test
    void aResetOfAllIncludesThePartitionsWithoutACommitAndAppliesItsPreview() {
        String topic = api.topic("partly", 2);
        api.produce(topic, "{'partition':0}", "{'partition':1}", "{'partition':1}");
        reset("partly", "{'topic':'partly','partitions':[0],'to':'latest'}");

        assertThat(each(reset("partly", "{'to':'earliest','dryRun':true}"), "/skipped"))
                .containsExactly("-1", "0");
        assertThat(each(reset("partly", "{'to':'latest','dryRun':true}"), "/skipped"))
                .containsExactly("0", "2");
        api.produce(topic, "{'partition':1}");
        reset(
                "partly",
                "{'offsets':[{'topic':'partly','partition':0,'offset':1},{'topic':'partly','partition':1,'offset':2}]}");

        assertLag("partly", topic, 1);
        String one = "{'topic':'partly','partition':%d,'offset':0}";
        api.expect(
                400,
                "POST",
                "/groups/partly/reset-offsets",
                "{'offsets':[" + one.formatted(0) + "," + one.formatted(0) + "]}");
        api.expect(404, "POST", "/groups/partly/reset-offsets", "{'offsets':[" + one.formatted(2) + "]}");
    }

    @Test
    void deletesTheOffsetsOfOneTopic() {
        for (String topic : List.of("kept", "dropped")) {
            api.topic(topic, 2);
            reset("two-topics", "{'topic':'%s','to':'earliest'}".formatted(topic));
        }

        api.expect(204, "DELETE", "/groups/two-topics/offsets/dropped", "");

        assertThat(each(api.get("/groups/two-topics/offsets"), "/topic")).containsExactly("kept", "kept");
        assertThat(api.problem(404, "DELETE", "/groups/two-topics/offsets/dropped", ""))
                .contains("no offsets in the topic dropped");
    }

    @Test
    @SafetyTier
    void namesTheTransactionThatAGroupWaitsFor() {
        String topic = api.topic("held", 1);
        reset("waiting", "{'topic':'held','to':'earliest'}");
        try (KafkaProducer<String, String> producer =
                producer(Map.of("transactional.id", "slow", "transaction.timeout.ms", 600_000))) {
            producer.initTransactions();
            producer.beginTransaction();
            var unused = producer.send(new ProducerRecord<>("held", "v"));
            producer.flush();

            Wait.await("the transaction is old enough")
                    .untilAsserted(() -> assertThat(each(api.get("/groups/waiting/blockers"), "/transactionalId"))
                            .containsExactly("slow"));
            assertThat(each(api.get(topic + "/blockers"), "/consumer")).containsExactly("waiting");

            producer.commitTransaction();
        }
        Wait.await("the marker")
                .untilAsserted(() ->
                        assertThat(api.get(topic + "/blockers").get("items")).isEmpty());
    }

    @Test
    void showsAFailureUntilTheGroupPassesItsRecord() {
        api.produce(api.topic("poisoned", 1), numbered(2));
        reset("failing", "{'topic':'poisoned','to':'earliest'}");
        ReportFailureRequest report = new ReportFailureRequest()
                .setGroupId("failing")
                .setTopic("poisoned")
                .setCause("No such account");
        Wait.result(fixture.gateway(1).send(1, new Caller(Principal.ANONYMOUS, null), report, (short) 0));

        assertThat(each(api.get("/groups/failing/blockers"), "/exception")).containsExactly("No such account");
        reset("failing", "{'shiftBy':1}");
        assertThat(api.get("/groups/failing/blockers").get("items")).isEmpty();
    }
}
