-- What tells a permanent group whose id contains a UUID from a group for one process.
ALTER TABLE rowlock.consumer_group
    ADD COLUMN created_at timestamptz NOT NULL DEFAULT statement_timestamp(),
    ADD COLUMN is_reused boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN rowlock.consumer_group.created_at IS 'For an older group, the time of the upgrade that added this column';
COMMENT ON COLUMN rowlock.consumer_group.is_reused IS 'Whether a member has joined it while it was empty, and had offsets or former members';
