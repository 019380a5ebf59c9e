-- The groups of Rowlock's libraries that read a deleted topic. The transaction that re-creates it gives them its first offsets.
CREATE TABLE rowlock.former_reader (
    topic text NOT NULL,
    group_id text NOT NULL REFERENCES rowlock.consumer_group ON DELETE CASCADE,
    metadata text NOT NULL,
    deleted_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    PRIMARY KEY (topic, group_id)
);
CREATE INDEX former_reader_group ON rowlock.former_reader (group_id);
COMMENT ON TABLE rowlock.former_reader IS 'The groups that start at the beginning of a topic if it is re-created';
COMMENT ON COLUMN rowlock.former_reader.metadata IS 'For their new offsets';
