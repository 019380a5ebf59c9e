package io.rowlock.http.api.records;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Deadline;
import io.rowlock.admin.Topics;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.Producer;
import io.rowlock.client.TopicPartition;
import io.rowlock.http.api.records.PartitionWrite.Rejection;
import io.rowlock.http.api.records.PartitionWrite.Result;
import io.rowlock.http.api.request.Call;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceRequest.PartitionProduceData;
import io.rowlock.protocol.message.ProduceRequest.TopicProduceData;
import io.rowlock.protocol.message.ProduceResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Produces a list of records to one topic with {@code acks=all}, as an idempotent producer. Each write returns a result for each
 * record, and writes nothing if the topic or a given partition does not exist.
 */
final class RecordWriter {

    private static final short ACKS_ALL = -1;

    /** While a batch is in doubt, another period of the session's retries starts until this time has passed. */
    private static final Duration FAILOVER_TIME = Duration.ofSeconds(20);

    /** Where the result of a record is. */
    private record Place(PartitionWrite write, int position) {}

    private final Call call;
    private final AdminSession session;
    private final String topic;
    private final List<OutgoingRecord> records;
    private final List<Topics.Partition> partitions;
    private final Map<Integer, PartitionWrite> writes = new TreeMap<>();
    private boolean hasAttempted;

    RecordWriter(Call call, List<OutgoingRecord> records) {
        this.call = call;
        this.session = call.session();
        this.topic = records.get(0).topic();
        this.records = records;
        this.partitions = Topics.of(session, topic);
        Topics.select(
                topic,
                partitions,
                records.stream()
                        .map(OutgoingRecord::partition)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList());
        call.require(AclOperation.WRITE, topic);
    }

    /** Writes with one of the node's producers. */
    List<Result> write(ProducerPool producers, Rejection rejection) {
        List<Topics.Partition> led =
                partitions.stream().filter(each -> each.leader() != null).toList();
        int sticky = led.isEmpty()
                ? 0
                : led.get(ThreadLocalRandom.current().nextInt(led.size())).id().partition();
        try (ProducerPool.Loan loan = producers.borrow(() -> ProducerPool.allocate(call))) {
            List<Result> results = write(partitions.size(), sticky, loan.next(), loan::next, rejection);
            if (results.stream()
                    .map(Result::failure)
                    .anyMatch(failure -> failure != null && failure.error() == ErrorCode.INVALID_PRODUCER_EPOCH)) {
                loan.discard();
            }
            return results;
        }
    }

    /** Writes with a client's producer. Every node builds the same batches from the same arguments. */
    List<Result> write(ProducerToken token, int sequence) {
        token.check(partitions);
        BatchProducer producer = new BatchProducer(token.producerId(), (short) sequence);
        int sticky = Math.floorMod(token.producerId() + sequence, token.partitions());
        return write(token.partitions(), sticky, producer, () -> producer, Rejection.STOP);
    }

    /** @param sticky the partition that the records without a key share, like a batch of Kafka's producer */
    private List<Result> write(
            int partitionCount, int sticky, BatchProducer first, Supplier<BatchProducer> epochs, Rejection rejection) {
        List<Place> places = new ArrayList<>();
        for (OutgoingRecord record : records) {
            byte[] key = record.key();
            int partition = Objects.requireNonNullElse(
                    record.partition(), key == null ? sticky : Producer.partitionForKey(key, partitionCount));
            PartitionWrite write = writes.computeIfAbsent(
                    partition,
                    any -> new PartitionWrite(new TopicPartition(topic, partition), first, epochs, rejection));
            places.add(new Place(write, write.add(record)));
        }
        send();
        return places.stream()
                .map(place -> place.write().result(place.position()))
                .toList();
    }

    private void send() {
        Deadline failover = Deadline.after(FAILOVER_TIME);
        while (!pending().isEmpty()) {
            try {
                session.retrying(this::attempt);
            } catch (CommandException failure) {
                if (failure.reason() != CommandException.Reason.UNAVAILABLE
                        || writes.values().stream().noneMatch(PartitionWrite::isInDoubt)
                        || failover.hasPassed()
                        || call.hasEnded()) {
                    writes.values().forEach(write -> write.abandon(failure));
                }
            }
        }
    }

    private List<Integer> pending() {
        return writes.keySet().stream()
                .filter(partition -> !writeTo(partition).isDone())
                .toList();
    }

    private PartitionWrite writeTo(int partition) {
        return Objects.requireNonNull(writes.get(partition));
    }

    /** Sends to each partition until it is done or unavailable. Fails if any is unavailable. */
    private boolean attempt() {
        List<Topics.Partition> current = hasAttempted ? Topics.of(session, topic) : partitions;
        hasAttempted = true;
        Map<Integer, CommandException> blocked = new TreeMap<>();
        Topics.select(topic, current, pending()).stream()
                .filter(each -> each.leader() == null)
                .forEach(each -> blocked.put(each.id().partition(), each.noLeader()));
        while (!blocked.keySet().containsAll(pending())) {
            Map<Integer, List<TopicPartition>> byLeader = Topics.byLeader(pending().stream()
                    .filter(partition -> !blocked.containsKey(partition))
                    .map(current::get)
                    .toList());
            Map<Integer, CommandException> unreachable = session.gather(
                    byLeader.keySet(),
                    leader -> request(byLeader.getOrDefault(leader, List.of())),
                    ProduceResponse.class,
                    (leader, response) -> response.responses().stream()
                            .flatMap(each -> each.partitionResponses().stream())
                            .forEach(result -> block(
                                    blocked,
                                    result.index(),
                                    writeTo(result.index()).onResponse(result))));
            unreachable.forEach((leader, failure) -> byLeader.getOrDefault(leader, List.of())
                    .forEach(id -> block(
                            blocked, id.partition(), writeTo(id.partition()).onUnknownOutcome(failure))));
        }
        AdminSession.requireAll(blocked);
        return true;
    }

    private static void block(
            Map<Integer, CommandException> blocked, int partition, @Nullable CommandException failure) {
        if (failure != null) {
            blocked.put(partition, failure);
        }
    }

    private ProduceRequest request(List<TopicPartition> led) {
        List<PartitionProduceData> data = led.stream()
                .map(id -> new PartitionProduceData()
                        .setIndex(id.partition())
                        .setRecords(new BufferRecords(writeTo(id.partition()).encodeBatch())))
                .toList();
        return new ProduceRequest()
                .setAcks(ACKS_ALL)
                .setTimeoutMs(session.requestTimeoutMs())
                .setTopicData(List.of(new TopicProduceData().setName(topic).setPartitionData(data)));
    }
}
