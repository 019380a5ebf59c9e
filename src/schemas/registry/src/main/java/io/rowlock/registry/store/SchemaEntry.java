package io.rowlock.registry.store;

import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A schema id and its content.
 *
 * @param definition null after the last version that used it was permanently deleted
 * @param importedGuid the GUID in the registry that the schema was imported from
 */
public record SchemaEntry(
        int id,
        String fingerprint,
        @Nullable SchemaDefinition definition,
        @Nullable UUID importedGuid,
        long stamp) implements RegistryEntry {

    private static final String SKIPPED = "skipped";

    /** An entry that keeps new schemas from getting this id or a lower one. An import may still use them. */
    public static SchemaEntry skipped(int id) {
        return new SchemaEntry(id, SKIPPED, null, null, 0);
    }

    public static SchemaEntry of(int id, SchemaDefinition definition) {
        return new SchemaEntry(id, definition.fingerprint(), definition, null, 0);
    }

    public boolean isSkipped() {
        return fingerprint.equals(SKIPPED);
    }

    public SchemaEntry purged() {
        return new SchemaEntry(id, fingerprint, null, null, 0);
    }

    public SchemaEntry withImportedGuid(UUID guid) {
        return new SchemaEntry(id, fingerprint, definition, guid, stamp);
    }

    /** The GUID in responses. A permanently deleted schema has none. */
    public UUID guid() {
        return importedGuid != null
                ? importedGuid
                : Objects.requireNonNull(definition).guid();
    }

    @Override
    public boolean isTombstone() {
        return definition == null;
    }

    @Override
    public SchemaEntry stamped(long stamp) {
        return new SchemaEntry(id, fingerprint, definition, importedGuid, stamp);
    }
}
