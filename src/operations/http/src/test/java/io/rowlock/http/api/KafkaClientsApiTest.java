package io.rowlock.http.api;

import static io.rowlock.http.api.ApiClient.each;
import static io.rowlock.http.api.ApiClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.gateway.Caller;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest;
import io.rowlock.protocol.message.StreamsGroupHeartbeatResponse;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses the API on the records, groups and transactions of Kafka's own clients. */
@LongTier
@SuppressWarnings("FutureReturnValueIgnored") // A failed send shows as a missing record.
class KafkaClientsApiTest extends OnOneNode {

    private static final Duration POLL = Duration.ofMillis(20);

    private List<String> values(String path) {
        return each(api.get(path), "/value/text");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
    void compressedTransactionsObeyTheIsolationLevel(String codec) throws IOException {
        String records = api.topic(codec, 1) + "/records";
        try (var producer = producer(Map.of("compression.type", codec, "transactional.id", codec))) {
            producer.initTransactions();
            for (String value : List.of("committed", "aborted", "open")) {
                producer.beginTransaction();
                for (int i = 0; i < (value.equals("aborted") ? 300 : 2); i++) {
                    producer.send(new ProducerRecord<>(codec, value + i));
                }
                producer.flush();
                if (value.equals("committed")) {
                    producer.commitTransaction();
                } else if (value.equals("aborted")) {
                    producer.abortTransaction();
                }
            }

            assertThat(values(records)).containsExactly("committed0", "committed1");
            assertThat(values(records + "?direction=backward&limit=1")).containsExactly("committed1");
            assertThat(values(records + "?isolation=read_uncommitted&from=1&limit=2"))
                    .containsExactly("committed1", "aborted0");
            assertThat(values(records + "?isolation=read_uncommitted&direction=backward&limit=3"))
                    .containsExactly("open1", "open0", "aborted299");
            api.expect(404, "GET", "/topics/" + codec + "/partitions/0/records/2?isolation=read_uncommitted", "");
            JsonNode open = api.get("/transactions?filter=" + codec);
            assertThat(each(open, "/state")).containsExactly("Ongoing");
            assertThat(open.at("/items/0/topics")).isEqualTo(json("[{'topic':'" + codec + "','partitions':[0]}]"));

            try (ApiClient.Events tail = api.events("/topics/" + codec + "/tail")) {
                producer.commitTransaction();
                assertThat(tail.values(2)).containsExactly("open0", "open1");
            }
        }
    }

    @Test
    void readsCrossTheGapsOfCompaction() {
        api.expect(
                201,
                "POST",
                "/topics",
                "{'name':'compact','configs':{'cleanup.policy':'compact','segment.ms':100,'min.cleanable.dirty.ratio':0}}");
        String topic = "/topics/compact";
        api.produce(topic, "{'key':'first','value':'first'}");
        api.produce(
                topic,
                IntStream.range(0, 500)
                        .mapToObj(i -> "{'key':'k','value':'" + i + "'}")
                        .toArray(String[]::new));
        Wait.await("compaction").pollInterval(Duration.ofMillis(200)).until(() -> {
            api.produce(topic, "{'key':'roll','value':'roll'}");
            return values(topic + "/records?limit=2").equals(List.of("first", "499"));
        });

        assertThat(values(topic + "/records?direction=backward&from=501")).containsExactly("499", "first");
        assertThat(values(topic + "/records?from=7&limit=1")).containsExactly("499");
        api.expect(404, "GET", topic + "/partitions/0/records/7", "");
    }

    @Test
    void aCursorBelowTheLogStartContinuesThere() throws Exception {
        String records = api.topic("trimmed", 1) + "/records";
        api.produce("/topics/trimmed", numbered(5));
        String cursor = api.get(records + "?limit=1").get("cursor").asText();
        try (Admin admin = Admin.create(clientSettings(Map.of()))) {
            admin.deleteRecords(Map.of(
                            new org.apache.kafka.common.TopicPartition("trimmed", 0), RecordsToDelete.beforeOffset(3)))
                    .all()
                    .get();
        }

        assertThat(values(records + "?cursor=" + cursor)).containsExactly("3", "4");
    }

    @Test
    void largeRecordsEndPagesEarlyAndWaitForASlowTail() throws IOException {
        String topic = api.topic("heavy", 1);
        String filler = "x".repeat(15_000);
        try (var producer = producer(Map.of())) {
            IntStream.range(0, 3000).forEach(i -> producer.send(new ProducerRecord<>("heavy", i + filler)));
        }
        for (String direction : List.of("forward", "backward")) {
            JsonNode page = api.get(topic + "/records?limit=1000&direction=" + direction);
            assertThat(page.get("items")).hasSizeBetween(1, 600);
            assertThat(page.get("more").asBoolean()).isTrue();
        }

        long sentBefore = sentBytes();
        try (ApiClient.Events unread = api.events(topic + "/tail?from=earliest")) {
            assertThat(unread.status).isEqualTo(200);
            try (ApiClient.Events tail = api.events(topic + "/tail?from=earliest")) {
                assertThat(tail.values(3000))
                        .isEqualTo(IntStream.range(0, 3000)
                                .mapToObj(i -> i + filler)
                                .toList());
            }
            assertThat(sentBytes() - sentBefore)
                    .as("the unread tail has stopped fetching")
                    .isLessThan(3000L * 15_000 * 3 / 2);
        }
    }

    private long sentBytes() {
        return api.get("/cluster/throughput").at("/nodes/0/sentBytes").asLong();
    }

    private void assertOneMember(String type) {
        String group = "/groups/" + type;
        assertThat(each(api.get("/groups?type=" + type), "/id")).contains(type);
        assertThat(api.get(group).get("members").asInt()).isOne();
        assertThat(api.problem(409, "POST", group + "/reset-offsets", "{'topic':'" + type + "','to':'0'}"))
                .contains("has 1 member");
        api.post(group + "/reset-offsets", "{'topic':'" + type + "','to':'0','dryRun':true}");
        api.expect(409, "DELETE", group, "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aConsumerShowsWithItsAssignmentAndLag(String type) {
        String topic = api.topic(type, 1);
        api.produce(topic, numbered(3));
        Map<String, Object> own = Map.of(
                "group.id",
                type,
                "group.protocol",
                type,
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                false,
                "max.poll.records",
                1);
        try (var consumer =
                new KafkaConsumer<>(clientSettings(own), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(type));
            Wait.until("a record arrives", () -> !consumer.poll(POLL).isEmpty());
            consumer.commitSync();

            assertOneMember(type);
            assertThat(api.get("/groups/" + type + "/members").at("/items/0/assignment"))
                    .isEqualTo(json("[{'topic':'" + type + "','partitions':[0]}]"));
            JsonNode offsets = api.get("/groups/" + type + "/offsets");
            assertThat(each(offsets, "/lag")).containsExactly("2");
            assertThat(each(offsets, "/members/0"))
                    .containsExactly(consumer.groupMetadata().memberId());
        }
    }

    @Test
    void aShareGroupsRejectedRecordIsRedriven() {
        String topic = api.topic("share", 1);
        api.expect(
                201, "POST", "/topics", "{'name':'dlq.share','configs':{'errors.deadletterqueue.group.enable':true}}");
        api.produce(topic, "{'value':'job'}");
        api.expect(
                204,
                "PATCH",
                "/groups/share/configs",
                "{'configs':{'share.auto.offset.reset':'earliest','errors.deadletterqueue.topic.name':'dlq.share'}}");
        Map<String, Object> own = Map.of("group.id", "share", "share.acknowledgement.mode", "explicit");
        try (var consumer =
                new KafkaShareConsumer<>(clientSettings(own), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("share"));
            Wait.until("the record is rejected", () -> {
                var records = consumer.poll(POLL);
                records.forEach(record -> consumer.acknowledge(record, AcknowledgeType.REJECT));
                return !records.isEmpty();
            });
            consumer.commitSync();
            assertOneMember("share");
        }
        Wait.until(
                "the record is archived",
                () -> each(api.get("/groups/share/offsets"), "/offset").equals(List.of("1")));

        api.post("/topics/dlq.share/redrive", "{'all':true}");

        assertThat(values(topic + "/records")).containsExactly("job", "job");
        // The lag includes the marker of the redrive's transaction.
        assertThat(api.get("/groups/share").get("lag").asInt()).isEqualTo(2);
        Wait.until(
                "the member has left",
                () -> api.get("/groups/share").get("members").asInt() == 0);
        api.post("/groups/share/reset-offsets", "{'to':'earliest'}");
        assertThat(api.get("/groups/share").get("lag").asInt()).isEqualTo(3);
    }

    @Test
    void aStreamsGroupShowsItsMember() {
        api.topic("streams", 1);
        var join = new StreamsGroupHeartbeatRequest()
                .setGroupId("streams")
                .setMemberId("m")
                .setProcessId("p")
                .setRebalanceTimeoutMs(60_000)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of())
                .setTopology(new StreamsGroupHeartbeatRequest.Topology()
                        .setSubtopologies(List.of(new StreamsGroupHeartbeatRequest.Subtopology()
                                .setSubtopologyId("0")
                                .setSourceTopics(List.of("streams")))));
        var response = (StreamsGroupHeartbeatResponse)
                Wait.result(fixture.gateway(1).send(1, new Caller(Principal.ANONYMOUS, null), join, (short) 0));
        assertThat(response.errorCode()).as("%s", response).isZero();

        assertOneMember("streams");
        assertThat(each(api.get("/groups/streams/members"), "/id")).containsExactly("m");
    }
}
