package io.rowlock.http.api.records;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Topics;
import io.rowlock.admin.json.Input;
import io.rowlock.admin.json.Int64;
import io.rowlock.admin.json.Schema;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Problems;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The operations that produce a client's records. */
final class ProduceRoutes {

    record NewRecords(
            @Input(required = true) List<NewRecord> records,

            @Schema("Encodes each key, which must be JSON, with this subject's latest schema.")
            @Input(notEmpty = true)
            @Nullable
            String keySubject,

            @Schema("Like keySubject, for the values.") @Input(notEmpty = true) @Nullable
            String valueSubject,

            @Schema("Rejects the request unless keySubject's latest schema has this id.") @Input(min = 1) @Nullable
            Integer keySchemaId,

            @Schema("The Protobuf message type of the keys. Default is the schema's first.")
            @Input(notEmpty = true)
            @Nullable
            String keyMessage,

            @Schema("Like keyMessage, for the values.") @Input(notEmpty = true) @Nullable
            String valueMessage,

            @Schema("From `createProducer`. With `sequence`, it makes the request safe to repeat.")
            @Input(notEmpty = true)
            @Nullable
            String producer,

            @Schema("Higher than that of the producer's previous request, or the same to repeat that request.")
            @Input(min = 0, max = BatchProducer.EPOCH_MAX)
            @Nullable
            Integer sequence) {}

    @Schema(
            "An omitted key or value is null. A line of the console's export, or of `rowlock consume --json`, is such a record.")
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record NewRecord(
            @Input byte @Nullable [] key,
            @Input byte @Nullable [] value,

            @Schema("Instead of key.") @Input(maxLength = Integer.MAX_VALUE) @Nullable
            String keyBase64,

            @Schema("Instead of value.") @Input(maxLength = Integer.MAX_VALUE) @Nullable
            String valueBase64,

            @Input List<NewHeader> headers,
            @Input(min = 0) @Nullable Integer partition,

            @Schema("Milliseconds since 1970. Default, and -1, is now.") @Input(min = -1) @Nullable
            Long timestamp,

            @Schema("The origin of an exported record, like offset. Neither is stored.") @Input @Nullable
            String topic,

            @Input(min = 0) @Nullable Long offset) {}

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record NewHeader(
            @Input(required = true) String name,
            @Input byte @Nullable [] value,

            @Schema("Instead of value.") @Input(maxLength = Integer.MAX_VALUE) @Nullable
            String valueBase64) {}

    record ProduceResults(
            @Schema("In the order of the request.") List<ProduceResult> items) {}

    @JsonInclude(NON_NULL)
    record ProduceResult(
            int partition,

            @Schema("Absent after an error, or if a repeated record's offset is no longer known.") @Int64 @Nullable
            Long offset,

            @Schema("Kafka's name of the error.") @Nullable String error,
            @Nullable String detail) {}

    record NewProducer() {}

    record CreatedProducer(
            @Schema("The value for the field `producer` of `produceRecords`.")
            String producer,

            @Schema("Milliseconds since 1970. From then on, requests and their repeats are rejected.") @Int64
            long expiresAt) {}

    private final RecordDecoder decoder;
    private final ProducerPool producers;
    private final RecentWrites recent = new RecentWrites();

    ProduceRoutes(RecordDecoder decoder, ProducerPool producers) {
        this.decoder = decoder;
        this.producers = producers;
    }

    void register(OperationGroup api) {
        api.post("/topics/{topic}/records", "produceRecords", "Produce records")
                .description("""
                        Uses `acks=all` and Kafka's default partitioner. Records for one partition keep their order.
                        The node retries through a failover, and writes no record twice. If no record is written, the response is a problem.
                        If a key or value does not match its schema, no record is written.

                        With `producer` and `sequence`, the client can repeat the request on any node, and no record is written twice.
                        After a rejected record, the later ones for its partition then fail with `OPERATION_NOT_ATTEMPTED`.
                        """)
                .writesRecords()
                .accepts(NewRecords.class)
                .returnsMultiStatus(
                        ProduceResults.class,
                        "All records are written.",
                        "Some records failed, and have an `error`.",
                        results -> results.items().stream().anyMatch(result -> result.error() != null),
                        this::produce);
        api.post("/topics/{topic}/producers", "createProducer", "Create an idempotent producer")
                .description("""
                        The producer is valid for this topic on every node, for 12 hours and 32,767 requests. Send one request at a time.
                        It spreads records over the partitions that the topic has now. It needs Write on the topic.
                        """)
                .accepts(NewProducer.class)
                .returns(201, CreatedProducer.class, "The producer.", (call, body) -> createProducer(call));
    }

    private static CreatedProducer createProducer(Call call) {
        String topic = call.name("topic");
        List<Topics.Partition> partitions = Topics.of(call.session(), topic);
        call.require(AclOperation.WRITE, topic);
        long id = call.session().retrying(() -> ProducerPool.awaitId(ProducerPool.allocate(call)));
        ProducerToken token = ProducerToken.of(id, partitions);
        return new CreatedProducer(token.text(), token.expiresAtMillis());
    }

    private ProduceResults produce(Call call, NewRecords body) {
        ProducerToken token = token(body);
        SchemaEncoding keys = new SchemaEncoding(call, decoder, "key", body.keySubject(), body.keyMessage());
        SchemaEncoding values = new SchemaEncoding(call, decoder, "value", body.valueSubject(), body.valueMessage());
        keys.requireSchema(body.keySchemaId());
        List<OutgoingRecord> given = IntStream.range(0, body.records().size())
                .mapToObj(index -> outgoing(
                        call.name("topic"),
                        "records[" + index + "].",
                        body.records().get(index)))
                .toList();
        List<OutgoingRecord> records = new ArrayList<>();
        for (OutgoingRecord record : given) {
            int index = records.size();
            records.add(new OutgoingRecord(
                    record.topic(),
                    record.partition(),
                    record.timestampMillis(),
                    keys.apply(index, record.key()),
                    values.apply(index, record.value()),
                    record.headers()));
        }
        RecordWriter writer = new RecordWriter(call, records);
        List<PartitionWrite.Result> results = token == null
                ? writer.write(producers, PartitionWrite.Rejection.SKIP)
                : writeOnce(call, body, token, writer, given, records);
        List<CommandException> failures = results.stream()
                .map(PartitionWrite.Result::failure)
                .filter(Objects::nonNull)
                .toList();
        if (failures.size() == results.size()) {
            throw failures.get(0);
        }
        return new ProduceResults(results.stream().map(ProduceRoutes::result).toList());
    }

    private List<PartitionWrite.Result> writeOnce(
            Call call,
            NewRecords body,
            ProducerToken token,
            RecordWriter writer,
            List<OutgoingRecord> given,
            List<OutgoingRecord> records) {
        int sequence = Objects.requireNonNull(body.sequence());
        RepeatCheck stored = new RepeatCheck(call, body.keySubject() != null, body.valueSubject() != null);
        List<PartitionWrite.Result> results = stored.apply(records, writer.write(token, sequence));
        return stored.isPartial(call.name("topic")) ? recent.check(call, token, sequence, given, results) : results;
    }

    private static @Nullable ProducerToken token(NewRecords body) {
        if ((body.producer() == null) != (body.sequence() == null)) {
            throw Problems.invalid("Give both of the fields producer and sequence, or neither.");
        }
        if (body.producer() == null) {
            return null;
        }
        if (body.keySubject() != null
                && body.keySchemaId() == null
                && body.records().stream()
                        .anyMatch(record ->
                                (record.key() != null || record.keyBase64() != null) && record.partition() == null)) {
            throw Problems.invalid(
                    "With the fields producer and keySubject, give keySchemaId, or each record with a key needs a partition."
                            + " A new schema changes the encoded key, so a repeat could choose another partition.");
        }
        return ProducerToken.parse(body.producer());
    }

    /** @param path names the record in a message */
    private static OutgoingRecord outgoing(String topic, String path, NewRecord record) {
        List<RecordHeader> headers = record.headers().stream()
                .map(header -> new RecordHeader(
                        header.name(), bytes(path + "headers.value", header.value(), header.valueBase64())))
                .toList();
        return new OutgoingRecord(
                topic,
                record.partition(),
                Objects.equals(record.timestamp(), -1L) ? null : record.timestamp(),
                bytes(path + "key", record.key(), record.keyBase64()),
                bytes(path + "value", record.value(), record.valueBase64()),
                headers);
    }

    private static byte @Nullable [] bytes(String field, byte @Nullable [] plain, @Nullable String base64) {
        if (base64 == null) {
            return plain;
        }
        if (plain != null) {
            throw Problems.invalid("Give only one of the fields " + field + " and " + field + "Base64.");
        }
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw Problems.invalid("The field " + field + "Base64 is not valid: " + e.getMessage() + ".");
        }
    }

    private static ProduceResult result(PartitionWrite.Result result) {
        CommandException failure = result.failure();
        if (failure == null) {
            return new ProduceResult(result.partition(), result.offset(), null, null);
        }
        ErrorCode error = Objects.requireNonNullElse(failure.error(), ErrorCode.NETWORK_EXCEPTION);
        return new ProduceResult(result.partition(), null, error.name(), failure.getMessage());
    }
}
