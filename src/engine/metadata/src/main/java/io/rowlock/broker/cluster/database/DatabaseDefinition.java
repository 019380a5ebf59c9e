package io.rowlock.broker.cluster.database;

import static io.rowlock.broker.cluster.image.FieldType.BOOLEAN;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/**
 * An application's database that was attached while the cluster ran. A text that is not set is empty.
 *
 * @param owner of the declaration, if {@code rowlock apply} has attached it
 * @param credentials the encrypted passwords. Empty after a restore from the bucket
 */
public record DatabaseDefinition(
        String name,
        String url,
        String username,
        String principal,
        String tableOwner,
        List<String> grantedRoles,
        String owner,
        boolean paused,
        String credentials) {

    private static final Layout<String> KEY = Layout.of("database", TEXT);
    private static final Layout<DatabaseDefinition> VALUE = Layout.of(f -> new DatabaseDefinition(
            f.key(KEY, DatabaseDefinition::name),
            f.field("url", TEXT, DatabaseDefinition::url),
            f.field("username", TEXT, DatabaseDefinition::username),
            f.field("principal", TEXT, DatabaseDefinition::principal),
            f.field("tableOwner", TEXT, DatabaseDefinition::tableOwner),
            f.counted("grantedRoles", Layout.of("role", TEXT), DatabaseDefinition::grantedRoles),
            f.field("owner", TEXT, DatabaseDefinition::owner),
            f.field("paused", BOOLEAN, DatabaseDefinition::paused),
            f.field("credentials", TEXT, DatabaseDefinition::credentials)));

    /** By name. */
    public static final EntryKind<SortedMap<String, DatabaseDefinition>> STORED =
            new EntryKind<>("database", rows -> VALUE.decodeSorted(KEY, rows));

    public DatabaseDefinition {
        grantedRoles = List.copyOf(grantedRoles);
    }

    public static SortedMap<String, DatabaseDefinition> in(MetadataImage image) {
        return image.entries().get(STORED);
    }

    /** Returns the entries as a backup has them: each database is paused, and has no password. */
    public static MetadataEntries forBackup(MetadataEntries entries) {
        List<DatabaseDefinition> databases = entries.get(STORED).values().stream()
                .map(each -> each.withPaused(true).withCredentials(""))
                .toList();
        return entries.update(STORED.name(), VALUE.encodeAll(databases), Set.of());
    }

    public DatabaseDefinition withPaused(boolean next) {
        return new DatabaseDefinition(
                name, url, username, principal, tableOwner, grantedRoles, owner, next, credentials);
    }

    public DatabaseDefinition withCredentials(String next) {
        return new DatabaseDefinition(name, url, username, principal, tableOwner, grantedRoles, owner, paused, next);
    }

    /** Adds this database, or replaces the one with its name. */
    public void storeIn(EntryEditor entries) {
        entries.update(STORED, VALUE.encodeAll(List.of(this)), Set.of());
    }

    public void removeFrom(EntryEditor entries) {
        entries.update(STORED, Map.of(), Set.of(KEY.encode(name)));
    }

    /** Shows no credentials. */
    @Override
    public String toString() {
        return "database " + name;
    }
}
