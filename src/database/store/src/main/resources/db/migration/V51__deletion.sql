-- Up to when deletions are final.

-- An entry's key is 'topic', 'trim', or the id of a compacted topic. Its value begins with the final time, the erased time, and what the
-- erasure waits for.
CREATE VIEW rowlock.v_deletion WITH (security_barrier) AS
WITH scope AS (
    SELECT NULL AS topic, 'topic' AS kind, 'topic' AS key
    UNION ALL SELECT name, 'trim', 'trim' FROM rowlock.topic
    UNION ALL SELECT name, 'tombstone', topic_id::text FROM rowlock.topic
), copies AS (
    SELECT topic, string_agg(place, ', ' ORDER BY place) AS places
    FROM (
        SELECT topic, 'rowlock.v_outbox_parked' AS place FROM rowlock.outbox_parked
        UNION SELECT s.topic, 'rowlock.v_sink_parked' FROM rowlock.sink AS s
            WHERE EXISTS (SELECT FROM rowlock.sink_parked AS p WHERE p.sink_id = s.id)
        UNION SELECT topic, target_topic FROM rowlock.sink WHERE mode = 'inbox'
        UNION SELECT topic, target_table::text FROM rowlock.sink WHERE target_table IS NOT NULL
    ) AS found
    GROUP BY topic
)
SELECT
    s.topic,
    s.kind,
    to_timestamp(nullif(greatest(e.value[1]::bigint, restored.millis), restored.millis) / 1000.0) AS final_before,
    to_timestamp(nullif(greatest(e.value[2]::bigint, restored.millis), restored.millis) / 1000.0) AS erased_before,
    CASE WHEN e.key IS NULL THEN 'the first erasure' ELSE nullif(e.value[3], '') END AS waits_for,
    CASE WHEN s.topic IS NOT NULL THEN c.places
        ELSE (SELECT string_agg(places || ' (' || topic || ')', ', ' ORDER BY topic) FROM copies
            WHERE NOT EXISTS (SELECT FROM rowlock.topic AS t WHERE t.name = copies.topic)) END AS other_copies
FROM scope AS s
LEFT JOIN rowlock.entry AS e ON e.kind = 'deletion' AND e.key = ARRAY[s.key]
-- A restore can bring back deleted records, so earlier times do not apply to its topic.
CROSS JOIN LATERAL (
    SELECT coalesce(max(split_part(value, ',', 2)::bigint), -1) AS millis
    FROM rowlock.config WHERE (kind, name, key) = ('topic', s.topic, 'rowlock.link.restored')
) AS restored
LEFT JOIN copies AS c ON c.topic = s.topic
WHERE s.kind <> 'tombstone' OR e.key IS NOT NULL
ORDER BY s.topic, s.kind;
COMMENT ON VIEW rowlock.v_deletion IS 'The times before which deleted records have left all disks and the bucket';
