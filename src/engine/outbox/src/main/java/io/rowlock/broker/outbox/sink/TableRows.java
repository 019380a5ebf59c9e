package io.rowlock.broker.outbox.sink;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.SinkChanges;
import io.rowlock.broker.outbox.source.SinkChanges.Parked;
import io.rowlock.broker.outbox.source.SinkChanges.Reason;
import io.rowlock.broker.outbox.source.SinkRecord;
import io.rowlock.ports.schema.FramedPayload;
import io.rowlock.ports.schema.InvalidPayloadException;
import io.rowlock.ports.schema.RecordSchemas;
import io.rowlock.ports.schema.SchemaId;
import io.rowlock.protocol.acl.AclNames;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decodes the records of one write for a table. PostgreSQL parses those without a schema. Not thread-safe. */
final class TableRows implements RecordMapper {
    /** As in the registry's ACLs, a subject follows the topic whose keys or values it describes. */

    /** The reason to park a record. */
    private static final class Undecodable extends Exception {
        Undecodable(String message) {
            super(message, null, false, false);
        }
    }

    private final Sink sink;
    private final RecordSchemas schemas;
    private final Access access;
    private final Map<SchemaId, RecordSchemas.Schema> readable = new HashMap<>();
    private boolean lacksSchema;

    TableRows(Sink sink, RecordSchemas schemas, Access access) {
        this.sink = sink;
        this.schemas = schemas;
        this.access = access;
    }

    /** Whether a record was parked for a schema that a refresh of the registry may bring. */
    boolean lacksSchema() {
        return lacksSchema;
    }

    @Override
    public long add(SinkRecord record, SinkChanges changes) {
        if (record.key() == null && sink.mode() == Sink.Mode.LATEST) {
            changes.parked()
                    .add(Parked.of(record, Reason.INVALID, "The record has no key, which the mode 'latest' needs"));
            return 0;
        }
        try {
            String key = sink.target().hasBinaryKeys() ? null : decode(record, true);
            String value = decode(record, false);
            changes.rows().add(new SinkChanges.Row(record, key, value));
            return (key == null ? 0L : key.length()) + (value == null ? 0 : value.length());
        } catch (Undecodable e) {
            changes.parked().add(Parked.of(record, Reason.UNDECODABLE, String.valueOf(e.getMessage())));
            return 0;
        }
    }

    private @Nullable String decode(SinkRecord record, boolean isKey) throws Undecodable {
        byte[] bytes = isKey ? record.key() : record.value();
        byte[] header = null;
        for (OutboxRow.Header each : record.headers()) {
            header = each.key().equals(FramedPayload.headerName(isKey)) ? each.value() : header;
        }
        FramedPayload framed = bytes == null ? null : FramedPayload.of(bytes, header);
        if (framed == null) {
            return null;
        }
        String part = isKey ? "key" : "value";
        try {
            RecordSchemas.Schema schema = schema(framed.id(), part);
            return isKey ? schema.toKeyJson(framed.payload(schema)) : schema.toJson(framed.payload(schema));
        } catch (InvalidPayloadException e) {
            throw new Undecodable("The " + part + " does not match schema " + framed.id() + ". " + e.getMessage());
        }
    }

    private RecordSchemas.Schema schema(SchemaId id, String part) throws Undecodable {
        RecordSchemas.Schema schema = readable.get(id);
        if (schema != null) {
            return schema;
        }
        schema = schemas.find(id);
        if (schema == null || !schema.isReadable(this::mayRead)) {
            lacksSchema = true;
            throw new Undecodable("The " + part + " has schema " + id + ", which does not exist, or which "
                    + sink.principal() + " may not read");
        }
        readable.put(id, schema);
        return schema;
    }

    private boolean mayRead(String subject) {
        return access.permits(AclOperation.DESCRIBE, ResourceType.TOPIC, AclNames.topicOfSubject(subject));
    }
}
