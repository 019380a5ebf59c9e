-- Functions of earlier releases that neither this release nor the previous one calls.
DROP FUNCTION IF EXISTS rowlock.grant_new_function, rowlock.sink_advance, rowlock.sink_write_intake, rowlock.sink_write_table,
    rowlock.table_prepare, rowlock.table_store;
