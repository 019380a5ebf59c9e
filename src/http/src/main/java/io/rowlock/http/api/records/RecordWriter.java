package io.rowlock.http.api.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Topics;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.Producer;
import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceRequest.PartitionProduceData;
import io.rowlock.protocol.message.ProduceRequest.TopicProduceData;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.RecordReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Produces a list of records to one topic with {@code acks=all}. It is not idempotent: a retry can write a record twice. */
final class RecordWriter {

    private static final long BATCH_BYTES = 512 << 10;
    private static final short ACKS_ALL = -1;

    /** One record, or the size of the batch, causes these errors. The halves of such a batch are sent separately. */
    static final Set<ErrorCode> RECORD_ERRORS = Set.of(
            ErrorCode.MESSAGE_TOO_LARGE,
            ErrorCode.RECORD_LIST_TOO_LARGE,
            ErrorCode.INVALID_RECORD,
            ErrorCode.INVALID_TIMESTAMP);

    /** The leader has appended the batch, so a retry would only add copies. */
    private static final Set<ErrorCode> APPENDED =
            Set.of(ErrorCode.REQUEST_TIMED_OUT, ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND);

    /** @param offset valid if there is no failure */
    record Result(int partition, long offset, @Nullable CommandException failure) {}

    private final AdminSession session;
    private final String topic;
    private final List<OutgoingRecord> records;
    private final Result[] results;

    /** Each partition's unsent batches, as indexes of records. */
    private final Map<Integer, Deque<List<Integer>>> pending = new TreeMap<>();

    private final boolean mayCompress;

    /** The indexes of the records that were too large without compression. */
    private final Set<Integer> compressed = new HashSet<>();

    private RecordWriter(AdminSession session, List<OutgoingRecord> records, boolean mayCompress) {
        this.mayCompress = mayCompress;
        this.session = session;
        this.topic = records.get(0).topic();
        this.records = records;
        this.results = new Result[records.size()];
    }

    /** Returns a result for each record. Writes nothing if the topic or a given partition does not exist. */
    static List<Result> write(AdminSession session, List<OutgoingRecord> records) {
        return write(new RecordWriter(session, records, false));
    }

    /** Like {@link #write}, but compresses a record that is too large. Its topic may have accepted the original only in that form. */
    static List<Result> writeCopies(AdminSession session, List<OutgoingRecord> records) {
        return write(new RecordWriter(session, records, true));
    }

    private static List<Result> write(RecordWriter writer) {
        writer.assign(Topics.of(writer.session, writer.topic));
        try {
            writer.session.retrying(writer::attempt);
        } catch (CommandException failure) {
            List.copyOf(writer.pending.keySet()).forEach(partition -> writer.abandon(partition, failure));
        }
        return List.of(writer.results);
    }

    /** Records without a key share one partition, like a batch of Kafka's producer. */
    private void assign(List<Topics.Partition> partitions) {
        List<Topics.Partition> led =
                partitions.stream().filter(each -> each.leader() != null).toList();
        int sticky = led.isEmpty()
                ? 0
                : led.get(ThreadLocalRandom.current().nextInt(led.size())).id().partition();
        Topics.select(
                topic,
                partitions,
                records.stream()
                        .map(OutgoingRecord::partition)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList());
        Map<Integer, Long> batchBytes = new HashMap<>();
        for (int i = 0; i < records.size(); i++) {
            OutgoingRecord record = records.get(i);
            byte[] key = record.key();
            int partition = Objects.requireNonNullElse(
                    record.partition(), key == null ? sticky : Producer.partitionForKey(key, partitions.size()));
            Deque<List<Integer>> batches = pending.computeIfAbsent(partition, any -> new ArrayDeque<>());
            long size = RecordJson.size(key, record.value(), record.headers());
            if (batchBytes.merge(partition, size, Long::sum) > BATCH_BYTES || batches.isEmpty()) {
                batches.add(new ArrayList<>());
                batchBytes.put(partition, size);
            }
            batches.getLast().add(i);
        }
    }

    /** Sends to each partition until it is done or unavailable. Fails if any is unavailable. */
    private boolean attempt() {
        List<Topics.Partition> partitions = Topics.of(session, topic);
        Map<Integer, CommandException> blocked = new TreeMap<>();
        List<Topics.Partition> ready = Topics.select(topic, partitions, List.copyOf(pending.keySet()));
        ready.stream()
                .filter(each -> each.leader() == null)
                .forEach(each -> blocked.put(each.id().partition(), each.noLeader()));
        while (!blocked.keySet().containsAll(pending.keySet())) {
            Map<Integer, List<TopicPartition>> byLeader = Topics.byLeader(pending.keySet().stream()
                    .filter(partition -> !blocked.containsKey(partition))
                    .map(partitions::get)
                    .toList());
            session.gather(
                            byLeader.keySet(),
                            leader -> request(byLeader.getOrDefault(leader, List.of())),
                            ProduceResponse.class,
                            (leader, response) -> response.responses()
                                    .forEach(each ->
                                            each.partitionResponses().forEach(result -> handle(result, blocked))))
                    .forEach((leader, failure) -> byLeader.getOrDefault(leader, List.of())
                            .forEach(id -> blocked.put(id.partition(), failure)));
        }
        AdminSession.requireAll(blocked);
        return true;
    }

    private ProduceRequest request(List<TopicPartition> led) {
        List<PartitionProduceData> data = led.stream()
                .map(id -> new PartitionProduceData()
                        .setIndex(id.partition())
                        .setRecords(
                                new BufferRecords(encode(batches(id.partition()).getFirst()))))
                .toList();
        return new ProduceRequest()
                .setAcks(ACKS_ALL)
                .setTimeoutMs(session.requestTimeoutMs())
                .setTopicData(List.of(new TopicProduceData().setName(topic).setPartitionData(data)));
    }

    private ByteBuf encode(List<Integer> batch) {
        RecordBatchBuilder builder =
                new RecordBatchBuilder(compressed.contains(batch.get(0)) ? CompressionType.GZIP : CompressionType.NONE);
        long now = System.currentTimeMillis();
        for (int index : batch) {
            OutgoingRecord record = records.get(index);
            builder.add(
                    Objects.requireNonNullElse(record.timestampMillis(), now),
                    wrap(record.key()),
                    wrap(record.value()),
                    record.headers().stream()
                            .map(header -> new RecordReader.Header(
                                    Unpooled.wrappedBuffer(header.name().getBytes(UTF_8)), wrap(header.value())))
                            .toList());
        }
        return builder.build();
    }

    private static @Nullable ByteBuf wrap(byte @Nullable [] bytes) {
        return bytes == null ? null : Unpooled.wrappedBuffer(bytes);
    }

    private void handle(PartitionProduceResponse response, Map<Integer, CommandException> blocked) {
        int partition = response.index();
        Deque<List<Integer>> batches = batches(partition);
        List<Integer> batch = batches.getFirst();
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (mayCompress && error == ErrorCode.MESSAGE_TOO_LARGE && batch.size() == 1 && compressed.add(batch.get(0))) {
            return;
        }
        String action = "produce to " + new TopicPartition(topic, partition);
        CommandException failure =
                error == ErrorCode.NONE ? null : AdminErrors.ofLeader(error, response.errorMessage(), action);
        if (failure == null || (RECORD_ERRORS.contains(error) && batch.size() == 1)) {
            batches.removeFirst();
            for (int i = 0; i < batch.size(); i++) {
                results[batch.get(i)] = new Result(partition, response.baseOffset() + i, failure);
            }
            if (batches.isEmpty()) {
                pending.remove(partition);
            }
        } else if (RECORD_ERRORS.contains(error)) {
            batches.removeFirst();
            batches.addFirst(batch.subList(batch.size() / 2, batch.size()));
            batches.addFirst(batch.subList(0, batch.size() / 2));
        } else if (error.isRetriable() && !APPENDED.contains(error)) {
            blocked.put(partition, failure);
        } else {
            abandon(partition, failure);
        }
    }

    private Deque<List<Integer>> batches(int partition) {
        return Objects.requireNonNull(pending.get(partition));
    }

    private void abandon(int partition, CommandException failure) {
        batches(partition)
                .forEach(batch -> batch.forEach(index -> results[index] = new Result(partition, -1, failure)));
        pending.remove(partition);
    }
}
