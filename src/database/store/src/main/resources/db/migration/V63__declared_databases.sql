-- A database's own entry has its owner, after the number of its granted roles and those roles.
CREATE OR REPLACE VIEW rowlock.v_declarations WITH (security_barrier) AS
SELECT
    o.value[1] AS owner,
    (SELECT r.value[1]::bigint FROM rowlock.entry AS r WHERE r.kind = 'owner-revision' AND r.key = ARRAY[o.value[1]]) AS revision,
    substr(o.kind, length('owned-') + 1) AS kind,
    CASE o.kind
        WHEN 'owned-acl' THEN o.key[4]
        WHEN 'owned-quota' THEN (
            SELECT string_agg(type || CASE part WHEN '*' THEN '=<default>' ELSE part END, ',' ORDER BY type)
            FROM unnest(ARRAY['user', 'client-id', 'ip'], o.key[1:3]) AS entity (type, part)
            WHERE part <> '')
        ELSE o.key[1]
    END AS name,
    CASE o.kind
        WHEN 'owned-acl' THEN format('%s %s on %s %s %s from %s', o.key[7], o.key[6], o.key[2], o.key[1], o.key[3], o.key[5])
        WHEN 'owned-quota' THEN o.key[4]
    END AS detail,
    o.changed_at AS owned_since
FROM (
    SELECT kind, key, value, changed_at FROM rowlock.entry WHERE kind IN ('owned-user', 'owned-acl', 'owned-quota', 'owned-topic', 'owned-subject')
    UNION ALL
    SELECT 'owned-database', key, ARRAY[owner], changed_at
    FROM rowlock.entry, LATERAL (SELECT CASE WHEN kind = 'database' THEN value[6 + value[5]::integer] END AS owner) AS declared
    WHERE kind = 'database' AND owner <> ''
) AS o
ORDER BY 1, 3, 4, 5;
