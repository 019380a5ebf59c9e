-- The groups of stock clients also start at the beginning of a re-created topic.
ALTER TABLE rowlock.former_reader ADD COLUMN committed_at timestamptz;
COMMENT ON COLUMN rowlock.former_reader.committed_at IS 'The last commit of a stock client''s group, so that an abandoned one still expires';
