-- The file of each partition that has had rows. A partitioned table has no file of its own.
CREATE TABLE IF NOT EXISTS rowlock.table_file (
    sink_id bigint REFERENCES rowlock.sink ON DELETE CASCADE,
    relation oid,
    file_node oid NOT NULL,
    table_space oid NOT NULL,
    PRIMARY KEY (sink_id, relation)
);
