package io.rowlock.store.metadata;

import io.rowlock.store.jdbc.Sql;

/**
 * Skips schema ids in a database that may have lost registrations. Records contain the lost ids, and the only node that remembers
 * them may be down or gone. A new schema with such an id would decode those records wrongly.
 */
public final class SchemaIdGap {

    /** More than clients register between two backups. */
    private static final int IDS = 10_000;

    /** The row is the registry's entry for a skipped id. Its stamp is the id, so that different gaps have different checksums. */
    private static final String SKIP = """
            WITH gap AS (
                INSERT INTO rowlock.registry_schema (id, fingerprint, stamp, revision)
                SELECT target.id, 'skipped', target.id, head.revision + 1
                FROM (SELECT coalesce(max(id), 0)::bigint + %d AS id FROM rowlock.registry_schema) AS target,
                    rowlock.registry_head AS head
                WHERE target.id < %d
                RETURNING stamp, revision
            )
            UPDATE rowlock.registry_head AS head SET revision = gap.revision, checksum = head.checksum + gap.stamp FROM gap
            """.formatted(IDS, Integer.MAX_VALUE - IDS);

    private SchemaIdGap() {}

    /** To be called in a transaction. */
    public static void add(Sql sql) {
        // The lock needs its own statement, so that the next one sees a registration that has just committed.
        sql.single("SELECT revision FROM rowlock.registry_head FOR UPDATE", row -> row.getLong(1));
        sql.update(SKIP);
    }
}
