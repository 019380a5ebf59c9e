CREATE TABLE purchase (
    id text PRIMARY KEY, customer text NOT NULL, item text NOT NULL, count integer NOT NULL,
    placed timestamptz NOT NULL, state text NOT NULL);
CREATE TABLE sales (item text PRIMARY KEY, sold bigint NOT NULL);

SELECT rowlock.materialize('stock', 'shelf');
