-- Cluster links: the group offsets that they copy, and their reports.

ALTER TABLE rowlock.committed_offset ADD COLUMN copied_at timestamptz, ADD COLUMN source_read_at_ms bigint;
COMMENT ON COLUMN rowlock.committed_offset.copied_at IS 'Equal to committed_at if a link wrote the offset. Local commits do not change it';
COMMENT ON COLUMN rowlock.committed_offset.source_read_at_ms IS 'When the link read the offset from its source';
