package io.rowlock.admin;

import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeProducersRequest;
import io.rowlock.protocol.message.DescribeProducersRequest.TopicRequest;
import io.rowlock.protocol.message.DescribeProducersResponse;
import io.rowlock.protocol.message.DescribeProducersResponse.ProducerState;
import io.rowlock.protocol.message.WriteTxnMarkersRequest;
import io.rowlock.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.rowlock.protocol.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.rowlock.protocol.message.WriteTxnMarkersResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The idempotent and transactional producers that the leaders of partitions know. */
public final class Producers {

    private Producers() {}

    /** One producer in one partition. */
    public record Producer(Topics.Partition partition, ProducerState state) {

        public boolean hasOpenTransaction() {
            return state.currentTxnStartOffset() >= 0;
        }
    }

    /** Omits the partitions without a leader. */
    public static List<Producer> of(AdminSession session, List<Topics.Partition> partitions) {
        return session.retrying(() -> {
            Map<TopicPartition, Topics.Partition> current = Topics.current(
                            session,
                            partitions.stream().map(Topics.Partition::id).collect(Collectors.toSet()))
                    .stream()
                    .collect(Collectors.toMap(Topics.Partition::id, each -> each));
            Map<Integer, List<TopicPartition>> byLeader = Topics.byLeader(current.values());
            List<Producer> found = new ArrayList<>();
            AdminSession.requireAll(session.gather(
                    byLeader.keySet(),
                    leader -> new DescribeProducersRequest()
                            .setTopics(Topics.byTopic(
                                    Objects.requireNonNull(byLeader.get(leader)),
                                    (topic, indexes) ->
                                            new TopicRequest().setName(topic).setPartitionIndexes(indexes))),
                    DescribeProducersResponse.class,
                    (leader, response) -> response.topics()
                            .forEach(topic -> topic.partitions().forEach(each -> {
                                TopicPartition id = new TopicPartition(topic.name(), each.partitionIndex());
                                AdminErrors.checkLeader(
                                        each.errorCode(), each.errorMessage(), "list the producers of " + id);
                                each.activeProducers()
                                        .forEach(state -> found.add(
                                                new Producer(Objects.requireNonNull(current.get(id)), state)));
                            }))));
            found.sort(Comparator.comparing((Producer each) -> each.partition().id(), Topics.ORDER)
                    .thenComparingLong(each -> each.state().producerId()));
            return found;
        });
    }

    /** Aborts an open transaction in one partition. The leader rejects that while a coordinator can still end the transaction. */
    public static void abort(AdminSession session, Producer producer) {
        TopicPartition id = producer.partition().id();
        WritableTxnMarker marker = new WritableTxnMarker()
                .setProducerId(producer.state().producerId())
                .setProducerEpoch((short) producer.state().producerEpoch())
                .setCoordinatorEpoch(producer.state().coordinatorEpoch())
                .setTopics(List.of(
                        new WritableTxnMarkerTopic().setName(id.topic()).setPartitionIndexes(List.of(id.partition()))));
        WriteTxnMarkersResponse response = session.send(
                Objects.requireNonNull(producer.partition().leader()),
                new WriteTxnMarkersRequest().setMarkers(List.of(marker)),
                WriteTxnMarkersResponse.class);
        short error =
                response.markers().get(0).topics().get(0).partitions().get(0).errorCode();
        AdminErrors.checkLeader(
                error,
                error == ErrorCode.INVALID_TXN_STATE.code()
                        ? "it is not hanging, or it has another outcome. See rowlock transaction list"
                        : null,
                "abort the transaction in " + id);
    }
}
