-- SchemaMigration inserts tables-5.sql of rowlock-sql, which applications' databases get too.
${tables-5}
COMMENT ON TABLE rowlock.position_replay IS 'The offsets that the last rowlock.rewind of a group delivers again';
COMMENT ON TABLE rowlock.position_failure IS 'The records of exactly-once consumers that wait as a retry or a dead letter';
