package io.rowlock.node.registry;

import io.rowlock.registry.store.SchemaDefinition;
import io.rowlock.registry.store.SchemaEntry;
import io.rowlock.registry.store.SchemaReference;
import io.rowlock.schema.SchemaType;
import io.vertx.core.json.JsonArray;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The row of a {@link SchemaEntry}. */
@Entity
@Table(name = "registry_schema")
@SuppressWarnings("NullAway.Init") // Hibernate sets the fields.
public class SchemaEntity extends EntryEntity {

    @Id
    public int id;

    public String fingerprint;

    @Column(name = "schema_type")
    @Enumerated(EnumType.STRING)
    public @Nullable SchemaType type;

    @Column(name = "schema_text")
    public @Nullable String text;

    @Column(name = "schema_references")
    public @Nullable String references;

    @Column(name = "imported_guid")
    public @Nullable String importedGuid;

    static SchemaEntity of(SchemaEntry entry) {
        SchemaEntity row = new SchemaEntity();
        SchemaDefinition definition = entry.definition();
        row.id = entry.id();
        row.fingerprint = entry.fingerprint();
        row.type = definition == null ? null : definition.type();
        row.text = definition == null ? null : definition.text();
        row.references = definition == null
                ? null
                : SchemaReference.toJson(definition.references()).encode();
        row.importedGuid = Objects.toString(entry.importedGuid(), null);
        return row;
    }

    @Override
    SchemaEntry toEntry() {
        SchemaDefinition definition = type == null || text == null || references == null
                ? null
                : new SchemaDefinition(type, text, SchemaReference.fromJson(new JsonArray(references)));
        return new SchemaEntry(
                id, fingerprint, definition, importedGuid == null ? null : UUID.fromString(importedGuid), stamp);
    }
}
