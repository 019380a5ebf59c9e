package io.rowlock.broker.admin.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.api.TestCluster;
import io.rowlock.broker.api.TestContext;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.rowlock.protocol.message.AlterPartitionReassignmentsResponse;
import io.rowlock.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.rowlock.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.rowlock.protocol.message.ListPartitionReassignmentsRequest;
import io.rowlock.protocol.message.ListPartitionReassignmentsRequest.ListPartitionReassignmentsTopics;
import io.rowlock.protocol.message.ListPartitionReassignmentsResponse;
import io.rowlock.protocol.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.rowlock.protocol.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReassignmentHandlersTest {

    private final TestCluster cluster = new TestCluster();
    private final AlterPartitionReassignmentsHandler handler =
            new AlterPartitionReassignmentsHandler(cluster::image, cluster.store, cluster.metadata::awaitVersion);

    @BeforeEach
    void create() {
        cluster.join(2, "client");
        cluster.create("orders", List.of(1), List.of(2));
    }

    private static AlterPartitionReassignmentsRequest request(
            String topic, int partition, @Nullable List<Integer> replicas) {
        return new AlterPartitionReassignmentsRequest()
                .setTopics(List.of(new ReassignableTopic()
                        .setName(topic)
                        .setPartitions(List.of(new ReassignablePartition()
                                .setPartitionIndex(partition)
                                .setReplicas(replicas)))));
    }

    private void assertAnswered(
            int version, AlterPartitionReassignmentsRequest request, ErrorCode error, @Nullable String message) {
        AlterPartitionReassignmentsResponse response =
                cluster.connection(version).answer(handler, request);
        assertThat(response.errorCode()).isZero();
        assertThat(response.errorMessage()).isNull();
        assertThat(response.allowReplicationFactorChange()).isEqualTo(request.allowReplicationFactorChange());
        ReassignableTopic asked = request.topics().get(0);
        assertThat(response.responses())
                .containsExactly(new ReassignableTopicResponse()
                        .setName(asked.name())
                        .setPartitions(List.of(new ReassignablePartitionResponse()
                                .setPartitionIndex(asked.partitions().get(0).partitionIndex())
                                .setErrorCode(error.code())
                                .setErrorMessage(message))));
    }

    @Test
    void leavesAPartitionWhereItIs() {
        for (int version = 0; version <= 1; version++) {
            assertAnswered(version, request("orders", 0, List.of(1)), ErrorCode.NONE, null);
            assertAnswered(version, request("orders", 1, List.of(2)), ErrorCode.NONE, null);
        }
    }

    @Test
    void hasNothingToCancel() {
        assertAnswered(1, request("orders", 0, null), ErrorCode.NO_REASSIGNMENT_IN_PROGRESS, null);
    }

    @Test
    void eachEntryForAPartitionGetsItsOwnResultAndTheLastValidOneApplies() {
        List<ReassignablePartition> entries = Stream.of(List.of(1), List.of(2), null, List.of(1, 2))
                .map(replicas -> new ReassignablePartition().setReplicas(replicas))
                .toList();
        AlterPartitionReassignmentsRequest request = new AlterPartitionReassignmentsRequest()
                .setAllowReplicationFactorChange(false)
                .setTopics(List.of(new ReassignableTopic().setName("orders").setPartitions(entries)));

        assertThat(cluster.connection(1)
                        .answer(handler, request)
                        .responses()
                        .get(0)
                        .partitions())
                .extracting(partition -> ErrorCode.forCode(partition.errorCode()))
                .containsExactly(
                        ErrorCode.NONE,
                        ErrorCode.NONE,
                        ErrorCode.NO_REASSIGNMENT_IN_PROGRESS,
                        ErrorCode.INVALID_REPLICATION_FACTOR);
        assertThat(cluster.topic("orders").partitions().get(0).targetReplicas()).containsExactly(2);
    }

    @Test
    void rejectsUnknownTopicsAndPartitions() {
        ErrorCode unknown = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        assertAnswered(1, request("none", 0, List.of(1)), unknown, "Unable to find a topic named none.");
        assertAnswered(1, request("none", 0, null), unknown, "Unable to find a topic named none.");
        assertAnswered(1, request("orders", 2, List.of(1)), unknown, "Unable to find partition orders:2.");
        assertAnswered(1, request("orders", -1, List.of(1)), unknown, "Unable to find partition orders:-1.");
        ErrorCode invalid = ErrorCode.INVALID_REPLICA_ASSIGNMENT;
        assertAnswered(
                1,
                request("orders", 0, List.of()),
                invalid,
                "The manual partition assignment includes an empty replica list.");
        assertAnswered(
                1,
                request("orders", 0, List.of(9, 1)),
                invalid,
                "The manual partition assignment includes broker 9, but no such broker is registered.");
        assertAnswered(
                1,
                request("orders", 0, List.of(1, 1)),
                invalid,
                "The manual partition assignment includes the broker 1 more than once.");
    }

    @Test
    void movesAPartitionAndSaysSo() {
        assertAnswered(0, request("orders", 0, List.of(2)), ErrorCode.NONE, null);
        PartitionInfo moving = cluster.topic("orders").partitions().get(0);
        assertThat(moving.replicas()).containsExactly(2, 1);
        assertThat(listed(null))
                .containsExactly(new OngoingTopicReassignment()
                        .setName("orders")
                        .setPartitions(List.of(new OngoingPartitionReassignment()
                                .setPartitionIndex(0)
                                .setReplicas(List.of(2, 1))
                                .setAddingReplicas(List.of(2))
                                .setRemovingReplicas(List.of(1)))));
        assertThat(listed(List.of(named("orders", 1, 7), named("none", 0)))).isEmpty();
        assertThat(listed(List.of(named("orders", 1, 0)))).hasSize(1);
        assertAnswered(0, request("orders", 0, null), ErrorCode.NONE, null);
        assertThat(listed(null)).isEmpty();
    }

    @Test
    void anUnavailableStoreGivesARetriableError() {
        cluster.store.line = TestCluster.Store.Line.CUT;
        AlterPartitionReassignmentsResponse response =
                cluster.connection(1).answer(handler, request("orders", 0, List.of(2)));
        assertThat(response.errorCode()).isEqualTo(ErrorCode.NOT_CONTROLLER.code());
    }

    @Test
    void timesOut() {
        cluster.store.line = TestCluster.Store.Line.HELD;
        TestContext connection = cluster.connection(1);
        List<AlterPartitionReassignmentsResponse> answers = new ArrayList<>();
        handler.handle(connection, request("orders", 0, List.of(2)).setTimeoutMs(100), answers::add);
        assertThat(answers).isEmpty();
        cluster.time.advance(Duration.ofMillis(100));
        assertThat(answers).hasSize(1);
        assertThat(answers.get(0).responses().get(0).partitions().get(0).errorCode())
                .isEqualTo(ErrorCode.REQUEST_TIMED_OUT.code());
    }

    @Test
    void preservesTheReplicationFactorOnRequest() {
        AlterPartitionReassignmentsRequest request =
                request("orders", 0, List.of(1, 2)).setAllowReplicationFactorChange(false);
        assertAnswered(
                1, request, ErrorCode.INVALID_REPLICATION_FACTOR, "The replication factor is changed from 1 to 2");
    }

    private static ListPartitionReassignmentsTopics named(String topic, Integer... partitions) {
        return new ListPartitionReassignmentsTopics().setName(topic).setPartitionIndexes(List.of(partitions));
    }

    private List<OngoingTopicReassignment> listed(@Nullable List<ListPartitionReassignmentsTopics> asked) {
        ListPartitionReassignmentsResponse response = cluster.connection(0)
                .answer(
                        new ListPartitionReassignmentsHandler(cluster::image),
                        new ListPartitionReassignmentsRequest().setTopics(asked));
        assertThat(response.errorCode()).isZero();
        return response.topics();
    }
}
