package io.rowlock.node.registry;

import io.rowlock.registry.store.RegistryEntry;
import io.rowlock.registry.store.RegistryImage;
import io.rowlock.registry.store.SchemaDefinition;
import io.rowlock.registry.store.SchemaEntry;
import io.rowlock.registry.store.SchemaReference;
import io.rowlock.registry.store.SettingsEntry;
import io.rowlock.registry.store.VersionEntry;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.metadata.SchemaIdGap;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Fills the registry's empty tables. It uses JDBC, so that it is part of the transaction that restores the cluster. */
public final class RegistryRestore {

    private static final String INSERT_SCHEMAS = """
            INSERT INTO rowlock.registry_schema (
                id, fingerprint, schema_type, schema_text, schema_references, imported_guid, stamp, revision)
            SELECT *, 1 FROM unnest(?::integer[], ?::text[], ?::text[], ?::text[], ?::text[], ?::text[], ?::bigint[])
            """;

    private static final String INSERT_VERSIONS = """
            INSERT INTO rowlock.registry_version (subject, version, schema_id, state, stamp, revision)
            SELECT *, 1 FROM unnest(?::text[], ?::integer[], ?::integer[], ?::text[], ?::bigint[])
            """;

    private static final String INSERT_SETTINGS = """
            INSERT INTO rowlock.registry_settings (subject, compatibility, normalizes, mode, stamp, revision)
            SELECT *, 1 FROM unnest(?::text[], ?::text[], ?::boolean[], ?::text[], ?::bigint[])
            """;

    private RegistryRestore() {}

    public static void write(Sql sql, RegistryImage image) {
        // Restoring the metadata may have skipped ids in the empty table.
        sql.update("DELETE FROM rowlock.registry_schema");
        List<SchemaEntry> schemas = only(SchemaEntry.class, image);
        sql.update(
                INSERT_SCHEMAS,
                Sql.ints(schemas, SchemaEntry::id),
                texts(schemas, SchemaEntry::fingerprint),
                definitions(schemas, SchemaDefinition::type),
                definitions(schemas, SchemaDefinition::text),
                definitions(
                        schemas,
                        each -> SchemaReference.toJson(each.references()).encode()),
                texts(schemas, SchemaEntry::importedGuid),
                Sql.longs(schemas, SchemaEntry::stamp));
        List<VersionEntry> versions = only(VersionEntry.class, image);
        sql.update(
                INSERT_VERSIONS,
                texts(versions, VersionEntry::subject),
                Sql.ints(versions, VersionEntry::version),
                Sql.ints(versions, VersionEntry::schemaId),
                texts(versions, VersionEntry::state),
                Sql.longs(versions, VersionEntry::stamp));
        List<SettingsEntry> settings = only(SettingsEntry.class, image);
        sql.update(
                INSERT_SETTINGS,
                texts(settings, SettingsEntry::subject),
                texts(settings, SettingsEntry::compatibility),
                texts(settings, SettingsEntry::normalize),
                texts(settings, SettingsEntry::mode),
                Sql.longs(settings, SettingsEntry::stamp));
        sql.update(
                "UPDATE rowlock.registry_head SET revision = 1, checksum = ?",
                image.entries().mapToLong(RegistryEntry::stamp).sum());
        SchemaIdGap.add(sql);
    }

    private static <T> List<T> only(Class<T> type, RegistryImage image) {
        return image.entries().filter(type::isInstance).map(type::cast).toList();
    }

    private static Sql.Column definitions(List<SchemaEntry> schemas, Function<SchemaDefinition, Object> field) {
        return texts(schemas, schema -> schema.definition() == null ? null : field.apply(schema.definition()));
    }

    private static <T> Sql.Column texts(List<T> rows, Function<T, @Nullable Object> field) {
        return Sql.column(
                "text",
                rows.stream()
                        .map(row -> Objects.toString(field.apply(row), null))
                        .toList());
    }
}
