package io.rowlock.broker.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.rowlock.broker.config.topic.SchemaRule;
import io.rowlock.ports.schema.FramedPayload;
import io.rowlock.ports.schema.InvalidPayloadException;
import io.rowlock.ports.schema.RecordSchemas;
import io.rowlock.ports.schema.SchemaId;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.BatchValidation.Invalid;
import io.rowlock.protocol.record.BatchValidation.RecordError;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordReader;
import io.rowlock.protocol.record.SchemaCheck;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Checks the keys and values of one topic against the schemas that this node has in memory. Null keys and values are valid. Thread-safe. */
public final class TopicSchemaCheck implements SchemaCheck {
    private static final int RECORD_ERRORS_MAX = 100;

    /** Unlike the other checks, this one holds a whole record in memory. */
    private static final long DECOMPRESSED_BYTES_MAX = 64 << 20;

    private static final int PART_BYTES_MAX = 16 << 20;

    /** @param lacksSchema see {@link Invalid#lacksSchema} */
    private record Problem(String message, boolean lacksSchema) {}

    private final String topic;
    private final SchemaRule keys;
    private final SchemaRule values;
    private final String keySubject;
    private final String valueSubject;
    private final RecordSchemas schemas;

    private TopicSchemaCheck(String topic, SchemaRule keys, SchemaRule values, RecordSchemas schemas) {
        this.topic = topic;
        this.keys = keys;
        this.values = values;
        this.keySubject = topic + "-key";
        this.valueSubject = topic + "-value";
        this.schemas = schemas;
    }

    /** Returns null if the topic has no rule. */
    public static @Nullable SchemaCheck of(String topic, SchemaRule keys, SchemaRule values, RecordSchemas schemas) {
        return keys.level() == SchemaRule.Level.NONE && values.level() == SchemaRule.Level.NONE
                ? null
                : new TopicSchemaCheck(topic, keys, values, schemas);
    }

    private SchemaRule rule(boolean isKey) {
        return isKey ? keys : values;
    }

    @Override
    public boolean covers(boolean isKey) {
        return rule(isKey).level() != SchemaRule.Level.NONE;
    }

    /** The other strategies search all subjects of a schema, which can be too many for an event loop. */
    @Override
    public boolean acceptsId(boolean isKey, int id) {
        return rule(isKey).level() == SchemaRule.Level.ID
                && rule(isKey).strategy() == SchemaRule.Strategy.TOPIC_NAME
                && findAllowed(isKey, new SchemaId.Numeric(id)) != null;
    }

    private RecordSchemas.@Nullable Schema findAllowed(boolean isKey, SchemaId id) {
        RecordSchemas.Schema schema = schemas.find(id);
        if (schema == null) {
            return null;
        }
        boolean allowed = switch (rule(isKey).strategy()) {
            case TOPIC_NAME -> schema.isVersionOf(isKey ? keySubject : valueSubject);
            case TOPIC_RECORD_NAME ->
                schema.isVersionOfAny(subject ->
                        subject.startsWith(topic + "-") && isRecordName(subject.substring(topic.length() + 1)));
            case RECORD_NAME -> schema.isVersionOfAny(TopicSchemaCheck::isRecordName);
        };
        return allowed ? schema : null;
    }

    /** The name of an Avro record or a Protobuf message has no hyphen, unlike the subjects of the other strategies. */
    private static boolean isRecordName(String name) {
        return name.indexOf('-') < 0 && !name.equals("key") && !name.equals("value");
    }

    private String subjects(boolean isKey) {
        return switch (rule(isKey).strategy()) {
            case TOPIC_NAME -> "the subject " + (isKey ? keySubject : valueSubject);
            case TOPIC_RECORD_NAME -> "a subject " + topic + "-<record name>";
            case RECORD_NAME -> "a subject that is named after a record";
        };
    }

    @Override
    public @Nullable Invalid check(RecordBatch batch, long maxPlainBytes) throws InvalidRecordsException {
        Map<SchemaId, RecordSchemas.Schema> keySchemas = new HashMap<>();
        Map<SchemaId, RecordSchemas.Schema> valueSchemas = new HashMap<>();
        List<RecordError> errors = new ArrayList<>();
        boolean lacksSchema = true;
        try (RecordReader reader = RecordReader.open(batch, Math.min(maxPlainBytes, DECOMPRESSED_BYTES_MAX))) {
            reader.limitHeaders();
            for (int index = 0; errors.size() < RECORD_ERRORS_MAX && reader.next(); index++) {
                Problem problem = problem(reader, true, keySchemas);
                if (problem == null) {
                    problem = problem(reader, false, valueSchemas);
                }
                if (problem != null) {
                    errors.add(new RecordError(index, problem.message()));
                    lacksSchema &= problem.lacksSchema();
                }
            }
        }
        if (errors.isEmpty()) {
            return null;
        }
        RecordError first = errors.get(0);
        return new Invalid(
                ErrorCode.INVALID_RECORD,
                "the batch was rejected; record " + first.batchIndex() + ": " + first.message(),
                errors,
                lacksSchema);
    }

    /** @param allowed the schemas that earlier records of the batch have used */
    private @Nullable Problem problem(RecordReader record, boolean isKey, Map<SchemaId, RecordSchemas.Schema> allowed) {
        ByteBuf bytes = isKey ? record.key() : record.value();
        if (bytes == null || !covers(isKey)) {
            return null;
        }
        String part = isKey ? "the key" : "the value";
        if (bytes.readableBytes() > PART_BYTES_MAX) {
            return new Problem(
                    part + " has " + bytes.readableBytes() + " bytes, but the limit for validation is "
                            + PART_BYTES_MAX,
                    false);
        }
        FramedPayload framed = FramedPayload.of(bytes.nioBuffer(), header(record, FramedPayload.headerName(isKey)));
        if (framed == null) {
            return new Problem(part + " has no schema id: serialize it with a schema of " + subjects(isKey), false);
        }
        RecordSchemas.Schema schema = allowed.computeIfAbsent(framed.id(), id -> findAllowed(isKey, id));
        if (schema == null) {
            return new Problem(
                    part + " has schema " + framed.id() + ", which is no version of " + subjects(isKey), true);
        }
        try {
            if (rule(isKey).level() == SchemaRule.Level.PAYLOAD) {
                schema.validate(framed.payload(schema));
            }
            return null;
        } catch (InvalidPayloadException e) {
            return new Problem(part + " does not match schema " + framed.id() + ": " + e.getMessage(), false);
        }
    }

    private static byte @Nullable [] header(RecordReader record, String name) {
        ByteBuf last = null;
        for (RecordReader.Header header : record.headers()) {
            if (header.key().readableBytes() == name.length()
                    && header.key().toString(UTF_8).equals(name)) {
                last = header.value();
            }
        }
        return last == null ? null : ByteBufUtil.getBytes(last);
    }

    @Override
    public CompletionStage<Boolean> refresh() {
        return schemas.refresh();
    }
}
