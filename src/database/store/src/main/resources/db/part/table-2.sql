-- A sink's last write that stored retried records, and its positions at that time. Those records are below the end of an older copy.
CREATE TABLE IF NOT EXISTS rowlock.table_retry (
    sink_id bigint PRIMARY KEY REFERENCES rowlock.sink ON DELETE CASCADE,
    stored_partitions integer[] NOT NULL,
    stored_offsets bigint[] NOT NULL,
    partitions integer[] NOT NULL,
    next_offsets bigint[] NOT NULL
);
