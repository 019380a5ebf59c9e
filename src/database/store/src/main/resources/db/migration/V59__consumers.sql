-- The consumers of each topic, of all kinds. The first active node surveys them, and writes the rows that have changed.

-- It has no foreign key, so that a survey and a topic's deletion never wait for each other. Times are in milliseconds, and -1 for none.
CREATE TABLE rowlock.consumer_status (
    topic_id uuid NOT NULL,
    name text NOT NULL,
    kind text NOT NULL,
    database text NOT NULL,
    group_id text NOT NULL,
    is_named boolean NOT NULL,
    dead_letter_topic text NOT NULL,
    is_active boolean NOT NULL,
    running_until bigint NOT NULL,
    progress_at bigint NOT NULL,
    records_per_second double precision NOT NULL,
    lag bigint NOT NULL,
    inbox_records bigint NOT NULL,
    lag_since bigint NOT NULL,
    expires_at bigint NOT NULL,
    retention_percent integer NOT NULL,
    partitions_beyond_end integer NOT NULL,
    lost_records bigint NOT NULL,
    marks bigint[] NOT NULL,
    PRIMARY KEY (topic_id, name, kind, database)
) WITH (fillfactor = 50, vacuum_truncate = false);
COMMENT ON TABLE rowlock.consumer_status IS 'Internal: what the last survey has found. See v_consumers';
COMMENT ON COLUMN rowlock.consumer_status.marks IS 'For each partition: its index, and the five fields of ConsumerStatus.Mark';

CREATE VIEW rowlock.v_consumers AS
SELECT
    t.name AS topic, c.name, c.kind, nullif(c.lag, -1) AS lag,
    CASE WHEN c.lag_since >= 0 THEN greatest(floor(extract(epoch FROM statement_timestamp()) - c.lag_since / 1000.0), 0)::bigint
        WHEN c.lag = 0 THEN 0
    END AS lag_seconds,
    nullif(c.database, '') AS database,
    c.is_active OR statement_timestamp() < to_timestamp(c.running_until / 1000.0) AS is_running,
    c.records_per_second,
    to_timestamp(nullif(c.progress_at, -1) / 1000.0) AS last_progress_at,
    c.is_named AS holds_retention,
    to_timestamp(nullif(c.expires_at, -1) / 1000.0) AS overtaken_at,
    c.lost_records, c.partitions_beyond_end,
    nullif(c.dead_letter_topic, '') AS dead_letter_topic
FROM rowlock.consumer_status AS c
JOIN rowlock.topic AS t USING (topic_id)
ORDER BY t.name, c.name, c.kind, c.database;
COMMENT ON VIEW rowlock.v_consumers IS 'The groups, queues, SQL positions, inboxes, tables and intakes that consume each topic';

-- As before, with the last two columns.
CREATE OR REPLACE VIEW rowlock.v_deletion WITH (security_barrier) AS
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
), holders AS (
    SELECT topic, string_agg(DISTINCT name, ', ' ORDER BY name) AS names, min(millis) AS millis
    FROM (
        SELECT t.name AS topic, c.name, nullif(c.lag_since, -1) AS millis
        FROM rowlock.consumer_status AS c JOIN rowlock.topic AS t USING (topic_id)
        WHERE c.is_named AND c.lag <> c.inbox_records
        UNION ALL
        -- A name that matches no consumer holds all records, unless it is a prefix.
        SELECT t.name, listed.name, NULL
        FROM rowlock.topic AS t
        JOIN rowlock.config AS s ON (s.kind, s.name, s.key) = ('topic', t.name, 'retention.consumers')
        CROSS JOIN LATERAL unnest(string_to_array(s.value, ',')) AS listed (name)
        WHERE listed.name NOT LIKE '%*'
            AND NOT EXISTS (SELECT FROM rowlock.consumer_status AS c WHERE c.topic_id = t.topic_id AND listed.name IN (c.name, c.group_id))
    ) AS holder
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
            WHERE NOT EXISTS (SELECT FROM rowlock.topic AS t WHERE t.name = copies.topic)) END AS other_copies,
    h.names AS held_by,
    to_timestamp(h.millis / 1000.0) AS held_from
FROM scope AS s
LEFT JOIN rowlock.entry AS e ON e.kind = 'deletion' AND e.key = ARRAY[s.key]
-- A restore can bring back deleted records, so earlier times do not apply to its topic.
CROSS JOIN LATERAL (
    SELECT coalesce(max(split_part(value, ',', 2)::bigint), -1) AS millis
    FROM rowlock.config WHERE (kind, name, key) = ('topic', s.topic, 'rowlock.link.restored')
) AS restored
LEFT JOIN copies AS c ON c.topic = s.topic
LEFT JOIN holders AS h ON h.topic = s.topic
WHERE s.kind <> 'tombstone' OR e.key IS NOT NULL
ORDER BY s.topic, s.kind;
