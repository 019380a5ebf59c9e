-- PostgreSQL rejects deletions from a published table without a replica identity, as after CREATE PUBLICATION FOR ALL TABLES.
ALTER TABLE rowlock.deleted_offset REPLICA IDENTITY FULL;
