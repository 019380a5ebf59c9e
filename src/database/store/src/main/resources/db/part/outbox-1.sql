-- The outbox's tables, and the views for operators.

-- With a larger cache, a session could use an id below that of a transaction that has already committed.
CREATE SEQUENCE IF NOT EXISTS rowlock.outbox_id CACHE 1;

-- New rows are in the lane ''. The relay moves the rows of a blocked partition to the lane '<topic id>:<partition>'.
-- Vacuum does not truncate the table, because that would lock out applications.
CREATE TABLE IF NOT EXISTS rowlock.outbox (
    id bigint NOT NULL DEFAULT nextval('rowlock.outbox_id'),
    created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    size integer NOT NULL,
    partition integer,
    lane text COLLATE "C" NOT NULL DEFAULT '',
    role_name text NOT NULL,
    topic text NOT NULL,
    key bytea,
    value bytea,
    header_keys text[],
    header_values bytea[],
    PRIMARY KEY (lane, id)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_cost_delay = 0,
    vacuum_index_cleanup = on, vacuum_truncate = false);

CREATE TABLE IF NOT EXISTS rowlock.outbox_parked (
    id bigint PRIMARY KEY,
    created_at timestamptz NOT NULL,
    size integer NOT NULL,
    partition integer,
    role_name text NOT NULL,
    topic text NOT NULL,
    key bytea,
    value bytea,
    header_keys text[],
    header_values bytea[],
    reason text NOT NULL,
    message text NOT NULL,
    parked_at timestamptz NOT NULL DEFAULT clock_timestamp()
);

-- The unconfirmed batch of each partition. Its rows are in the lane '' or in the batch's lane.
CREATE TABLE IF NOT EXISTS rowlock.outbox_batch (
    lane text COLLATE "C" PRIMARY KEY,
    producer_id bigint NOT NULL,
    producer_epoch smallint NOT NULL,
    leader_epoch integer NOT NULL,
    high_watermark bigint NOT NULL,
    row_ids bigint[] NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_cost_delay = 0,
    vacuum_index_cleanup = on, vacuum_truncate = false);

-- The lease of the node that relays this outbox. Each write of the relay increments the token.
CREATE TABLE IF NOT EXISTS rowlock.outbox_relay (
    singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
    cluster_id text NOT NULL,
    node_id integer NOT NULL,
    token bigint NOT NULL,
    server_started_at timestamptz NOT NULL,
    lease_until timestamptz NOT NULL
) WITH (fillfactor = 30);

-- The body comes from InstallScript. This definition only carries the rights.
CREATE OR REPLACE FUNCTION rowlock.produce(topic text, key bytea, value bytea, headers jsonb DEFAULT NULL, partition integer DEFAULT NULL)
RETURNS bigint LANGUAGE plpgsql AS $$ BEGIN RAISE 'No node has installed this function yet'; END $$;

CREATE OR REPLACE VIEW rowlock.v_outbox_backlog AS
SELECT topic, count(*) AS records, sum(size) AS bytes, clock_timestamp() - min(created_at) AS age,
    coalesce(pg_catalog.array_agg(DISTINCT nullif(split_part(lane, ':', 2), '')::integer) FILTER (WHERE lane <> ''), '{}') AS blocked_partitions
FROM rowlock.outbox
GROUP BY topic
ORDER BY topic;
COMMENT ON VIEW rowlock.v_outbox_backlog IS 'The committed outbox rows that are not confirmed yet, one row for each topic';

CREATE OR REPLACE VIEW rowlock.v_outbox_parked AS
SELECT id, topic, partition, key, value, header_keys, header_values, role_name, created_at, parked_at, reason, message
FROM rowlock.outbox_parked
ORDER BY id;
COMMENT ON VIEW rowlock.v_outbox_parked IS 'The outbox rows that the relay cannot write';

CREATE OR REPLACE VIEW rowlock.v_outbox_relay AS
SELECT cluster_id, node_id, lease_until > clock_timestamp() AS alive, lease_until
FROM rowlock.outbox_relay;
COMMENT ON VIEW rowlock.v_outbox_relay IS 'The node that relays this outbox, or did so last';

REVOKE ALL ON FUNCTION rowlock.produce FROM PUBLIC;
