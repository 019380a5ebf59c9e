-- The group offsets of deleted topics, for rowlock topic restore. The deleting transaction writes them, so they include the last commit.
CREATE TABLE rowlock.deleted_topic (
    topic_id uuid PRIMARY KEY,
    keep_until timestamptz NOT NULL,
    undecided_groups text[] NOT NULL,
    open_transactions text[] NOT NULL
);
COMMENT ON TABLE rowlock.deleted_topic IS 'The deleted topics whose group offsets and positions are kept';
COMMENT ON COLUMN rowlock.deleted_topic.undecided_groups IS 'Those that had pending offsets';
COMMENT ON COLUMN rowlock.deleted_topic.open_transactions IS 'The virtual ids of the transactions that had called rowlock.consume';

CREATE TABLE rowlock.deleted_offset (
    topic_id uuid NOT NULL REFERENCES rowlock.deleted_topic ON DELETE CASCADE,
    group_id text NOT NULL,
    partition_index integer NOT NULL,
    kind text NOT NULL,
    next_offset bigint,
    metadata text NOT NULL,
    position_updated_at timestamptz
);
CREATE INDEX deleted_offset_topic ON rowlock.deleted_offset (topic_id);
CREATE INDEX deleted_offset_group ON rowlock.deleted_offset (group_id);
COMMENT ON TABLE rowlock.deleted_offset IS 'The offsets, positions and share start offsets of a topic at its deletion';
COMMENT ON COLUMN rowlock.deleted_offset.next_offset IS 'Null if the position or the group was deleted';
COMMENT ON COLUMN rowlock.deleted_offset.position_updated_at IS 'Another value in consumer_position shows a commit after the deletion';

CREATE VIEW rowlock.v_topic_restores AS
SELECT t.name AS topic, t.topic_id, origin[1]::uuid AS former_topic_id, to_timestamp(origin[2]::bigint / 1000.0) AS restored_at,
    origin[5:]::bigint[] AS end_offsets
FROM rowlock.topic AS t
JOIN rowlock.config AS c ON (c.kind, c.name, c.key) = ('topic', t.name, 'rowlock.link.restored')
CROSS JOIN LATERAL string_to_array(c.value, ',') AS origin
ORDER BY t.name;
COMMENT ON VIEW rowlock.v_topic_restores IS 'The topics that rowlock topic restore has created';
