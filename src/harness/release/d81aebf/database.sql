--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: rowlock; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA rowlock;


--
-- Name: announce_change(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.announce_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    NOTIFY rowlock_change;
    RETURN NULL;
END
$$;


--
-- Name: drain_plan(integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.drain_plan(leaving integer) RETURNS json
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    heirs integer[];
    loads bigint[];
    held record;
    heir integer;
    moves json[] := '{}';
BEGIN
    SELECT array_agg(node_id ORDER BY node_id), array_agg(replicas ORDER BY node_id)
    INTO heirs, loads
    FROM rowlock.v_leaders
    WHERE state = 'ACTIVE' AND node_id <> leaving;

    FOR held IN
        SELECT t.name, p.partition_index, wanted.replicas, ARRAY(
            SELECT n.rack FROM rowlock.node n
            WHERE n.rack IS NOT NULL AND n.node_id <> leaving AND n.node_id = ANY (wanted.replicas)
        ) AS racks
        FROM rowlock.topic_partition p
        JOIN rowlock.topic t USING (topic_id)
        CROSS JOIN LATERAL (
            SELECT ARRAY(
                SELECT id
                FROM unnest(p.replicas) WITH ORDINALITY AS r (id, preference)
                WHERE id <> ALL (coalesce(p.removing_replicas, '{}'))
                ORDER BY preference
            ) AS replicas
        ) wanted
        WHERE leaving = ANY (wanted.replicas)
        ORDER BY t.name, p.partition_index
    LOOP
        SELECT h.place
        INTO heir
        FROM unnest(heirs, loads) WITH ORDINALITY AS h (node_id, load, place)
        JOIN rowlock.node n USING (node_id)
        WHERE h.node_id <> ALL (held.replicas)
        ORDER BY coalesce(n.rack = ANY (held.racks), false), h.load, h.place
        LIMIT 1;
        CONTINUE WHEN heir IS NULL;
        loads[heir] := loads[heir] + 1;
        moves := moves || json_build_object(
            'topic', held.name,
            'partition', held.partition_index,
            'replicas', array_replace(held.replicas, leaving, heirs[heir])
        );
    END LOOP;
    RETURN json_build_object('version', 1, 'partitions', array_to_json(moves));
END
$$;


--
-- Name: FUNCTION drain_plan(leaving integer); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.drain_plan(leaving integer) IS 'Has each replica of a node taken by the active one with the fewest, in another rack than the rest where there is one; what has a replica on all nodes stays';


--
-- Name: go_on_without(integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.go_on_without(missing_node integer) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
DECLARE
    runs_until timestamptz;
    was_searched boolean;
    replicas bigint;
BEGIN
    SELECT l.lease_until INTO runs_until
    FROM rowlock.searched_node AS s
    JOIN rowlock.node AS n USING (node_id)
    JOIN rowlock.node_lease AS l USING (node_id)
    WHERE s.node_id = missing_node AND NOT s.answered AND n.state = 'ACTIVE' AND l.lease_until > clock_timestamp();
    IF FOUND THEN
        RAISE EXCEPTION 'node % may still say what it has: its lease runs until %', missing_node, runs_until
        USING HINT = 'Call this again then, unless the node is back.';
    END IF;
    UPDATE rowlock.searched_node SET answered = true WHERE node_id = missing_node AND NOT answered;
    was_searched := FOUND;
    INSERT INTO rowlock.replica_report AS r (
        topic_id, partition_index, node_id, broker_epoch, leader_epoch, last_epoch, end_offset, given_up)
    SELECT p.topic_id, p.partition_index, missing_node, 0, 0, -1, -1, true
    FROM rowlock.recovering_partition
    JOIN rowlock.topic_partition AS p USING (topic_id, partition_index)
    WHERE missing_node = ANY (p.replicas)
      AND NOT EXISTS (
          SELECT 1
          FROM rowlock.replica_report AS told
          JOIN rowlock.node AS n ON n.node_id = told.node_id AND n.broker_epoch = told.broker_epoch
          JOIN rowlock.node_lease AS l ON l.node_id = told.node_id
          WHERE told.topic_id = p.topic_id
            AND told.partition_index = p.partition_index
            AND told.node_id = missing_node
            AND told.leader_epoch = p.leader_epoch
            AND NOT told.given_up
            AND n.state = 'ACTIVE'
            AND l.lease_until > clock_timestamp()
            AND missing_node <> ALL (p.offline_replicas)
      )
    ON CONFLICT (topic_id, partition_index, node_id) DO UPDATE SET given_up = true;
    GET DIAGNOSTICS replicas = ROW_COUNT;
    RETURN CASE WHEN was_searched THEN (SELECT count(*) FROM rowlock.recovering_partition) ELSE replicas END;
END
$$;


--
-- Name: FUNCTION go_on_without(missing_node integer); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.go_on_without(missing_node integer) IS 'Has recovering partitions wait no longer for this node: what only it has is given up. Returns how many that are';


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: change; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.change (
    version bigint NOT NULL,
    nodes integer[] DEFAULT '{}'::integer[] NOT NULL,
    topics uuid[] DEFAULT '{}'::uuid[] NOT NULL,
    deleted_topics uuid[] DEFAULT '{}'::uuid[] NOT NULL,
    everything boolean DEFAULT false NOT NULL,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    broker_configs boolean DEFAULT false NOT NULL,
    partition_topics uuid[] DEFAULT '{}'::uuid[] NOT NULL,
    many_partitions boolean DEFAULT false NOT NULL,
    change_id uuid DEFAULT gen_random_uuid() NOT NULL
);


--
-- Name: TABLE change; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.change IS 'What each version changed, for nodes that follow; the last thousand versions are kept';


--
-- Name: COLUMN change.everything; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.change.everything IS 'More changed than is listed: followers read all';


--
-- Name: COLUMN change.broker_configs; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.change.broker_configs IS 'Whether settings of brokers changed: followers read all of them';


--
-- Name: COLUMN change.partition_topics; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.change.partition_topics IS 'Topics of which partitions changed, and nothing else: those of this version';


--
-- Name: COLUMN change.many_partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.change.many_partitions IS 'Partitions of more topics than are listed: followers look for all of this version';


--
-- Name: COLUMN change.change_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.change.change_id IS 'Tells this version from another one with the same number';


--
-- Name: cluster; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.cluster (
    id smallint DEFAULT 1 NOT NULL,
    cluster_id text NOT NULL,
    metadata_version bigint DEFAULT 0 NOT NULL,
    last_broker_epoch bigint DEFAULT 0 NOT NULL,
    history_id uuid DEFAULT gen_random_uuid() NOT NULL,
    places_known_until bigint DEFAULT 0 NOT NULL,
    CONSTRAINT cluster_id_check CHECK ((id = 1))
)
WITH (fillfactor='30');


--
-- Name: TABLE cluster; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.cluster IS 'The one row that every change of metadata locks first';


--
-- Name: COLUMN cluster.cluster_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.cluster.cluster_id IS 'Kafka''s cluster id: 16 random bytes in URL-safe base64';


--
-- Name: COLUMN cluster.metadata_version; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.cluster.metadata_version IS 'Grows by one with every change; see rowlock.change';


--
-- Name: COLUMN cluster.last_broker_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.cluster.last_broker_epoch IS 'The largest broker epoch given to a registration';


--
-- Name: COLUMN cluster.history_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.cluster.history_id IS 'Changes whenever a node finds that this database is older than what it saw';


--
-- Name: COLUMN cluster.places_known_until; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.cluster.places_known_until IS 'Nodes that saw a later version than this in a former history may know of replicas that this database does not have';


--
-- Name: committed_offset; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.committed_offset (
    group_id text NOT NULL,
    topic_id uuid NOT NULL,
    partition_index integer NOT NULL,
    committed_offset bigint NOT NULL,
    leader_epoch integer NOT NULL,
    metadata text NOT NULL,
    committed_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0');


--
-- Name: TABLE committed_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.committed_offset IS 'The offset of the next record that a group consumes of a partition';


--
-- Name: COLUMN committed_offset.leader_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.committed_offset.leader_epoch IS 'Of the last record consumed; -1 if the client did not say';


--
-- Name: COLUMN committed_offset.metadata; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.committed_offset.metadata IS 'As the client gave it';


--
-- Name: COLUMN committed_offset.expires_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.committed_offset.expires_at IS 'Where the commit asked for a time of its own; else null';


--
-- Name: config; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.config (
    kind text NOT NULL,
    name text NOT NULL,
    key text NOT NULL,
    value text NOT NULL,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT config_kind_check CHECK ((kind = ANY (ARRAY['topic'::text, 'broker'::text])))
);


--
-- Name: TABLE config; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.config IS 'Settings of topics and those that were set for brokers at run time, under Kafka''s names. To be changed by Kafka''s tools: nodes do not hear of what SQL changes here';


--
-- Name: COLUMN config.name; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.config.name IS 'Of a topic, or the node id of a broker; empty for all brokers';


--
-- Name: COLUMN config.changed_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.config.changed_at IS 'When the value was last written';


--
-- Name: consumer_group; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.consumer_group (
    group_id text NOT NULL,
    slot smallint NOT NULL,
    phase text DEFAULT 'Empty'::text NOT NULL,
    phase_since timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    protocol_type text,
    generation integer DEFAULT 0 NOT NULL,
    protocol text,
    leader text,
    subscribed_topics text[],
    CONSTRAINT consumer_group_phase_check CHECK ((phase = ANY (ARRAY['Empty'::text, 'PreparingRebalance'::text, 'CompletingRebalance'::text, 'Stable'::text, 'Dead'::text]))),
    CONSTRAINT consumer_group_slot_check CHECK (((slot >= 0) AND (slot <= 63)))
)
WITH (fillfactor='70');


--
-- Name: TABLE consumer_group; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.consumer_group IS 'Groups: those with members, and those that have only committed offsets';


--
-- Name: COLUMN consumer_group.slot; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_group.slot IS 'Java''s hash code of the id, modulo 64';


--
-- Name: COLUMN consumer_group.phase; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_group.phase IS 'As Kafka names it';


--
-- Name: COLUMN consumer_group.phase_since; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_group.phase_since IS 'Since when it is in this phase';


--
-- Name: COLUMN consumer_group.protocol_type; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_group.protocol_type IS '"consumer" for consumers; null if it never had members';


--
-- Name: COLUMN consumer_group.generation; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_group.generation IS 'Grows with each completed rebalance';


--
-- Name: COLUMN consumer_group.protocol; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_group.protocol IS 'The assignor of this generation';


--
-- Name: COLUMN consumer_group.leader; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_group.leader IS 'The member that assigns';


--
-- Name: COLUMN consumer_group.subscribed_topics; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_group.subscribed_topics IS 'What its consumers subscribe to; null where that cannot be told';


--
-- Name: coordinator_slot; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.coordinator_slot (
    slot smallint NOT NULL,
    node_id integer,
    broker_epoch bigint,
    epoch bigint DEFAULT 0 NOT NULL,
    since_epoch bigint DEFAULT 0 NOT NULL,
    CONSTRAINT coordinator_slot_slot_check CHECK (((slot >= 0) AND (slot <= 63)))
)
WITH (fillfactor='30');


--
-- Name: TABLE coordinator_slot; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.coordinator_slot IS 'Which node coordinates the groups of each hash slot';


--
-- Name: COLUMN coordinator_slot.node_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.coordinator_slot.node_id IS 'Null as long as nobody took it';


--
-- Name: COLUMN coordinator_slot.broker_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.coordinator_slot.broker_epoch IS 'Of the node''s registration that took it';


--
-- Name: COLUMN coordinator_slot.epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.coordinator_slot.epoch IS 'Grows each time that it is taken: writes under an older one are void';


--
-- Name: COLUMN coordinator_slot.since_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.coordinator_slot.since_epoch IS 'The first epoch of this broker epoch''s uninterrupted hold';


--
-- Name: deposition; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.deposition (
    version bigint NOT NULL,
    node_id integer NOT NULL,
    broker_epoch bigint NOT NULL,
    deposed_by integer NOT NULL,
    cause text NOT NULL,
    changed_partitions bigint NOT NULL,
    deposed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT deposition_cause_check CHECK ((cause = ANY (ARRAY['LEASE'::text, 'REFUSED'::text])))
);


--
-- Name: TABLE deposition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.deposition IS 'Elections of the last thirty days; nothing is decided by it';


--
-- Name: COLUMN deposition.version; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.deposition.version IS 'Of the metadata that it made';


--
-- Name: COLUMN deposition.cause; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.deposition.cause IS 'LEASE: it ran out; REFUSED: two nodes found nobody listening';


--
-- Name: COLUMN deposition.changed_partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.deposition.changed_partitions IS 'Of all that were deposed at once';


--
-- Name: flyway_schema_history; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);


--
-- Name: former_history; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.former_history (
    history_id uuid NOT NULL,
    last_version bigint NOT NULL,
    ended_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    state_of timestamp with time zone
);


--
-- Name: TABLE former_history; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.former_history IS 'Histories that ended because this database was put back to an older state';


--
-- Name: COLUMN former_history.last_version; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.former_history.last_version IS 'The last one that this database or the first node that noticed had seen';


--
-- Name: COLUMN former_history.state_of; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.former_history.state_of IS 'When the state was current that the database came back with, as far as it shows';


--
-- Name: group_member; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.group_member (
    group_id text NOT NULL,
    place integer NOT NULL,
    member_id text NOT NULL,
    instance_id text,
    client_id text NOT NULL,
    client_host text NOT NULL,
    session_timeout_ms integer NOT NULL,
    rebalance_timeout_ms integer NOT NULL,
    protocol_names text[] NOT NULL,
    protocol_metadata bytea[] NOT NULL,
    assignment bytea NOT NULL,
    assigned_partitions jsonb
)
WITH (fillfactor='70');


--
-- Name: TABLE group_member; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.group_member IS 'Members of groups';


--
-- Name: COLUMN group_member.place; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.group_member.place IS 'In the order in which the coordinator keeps them';


--
-- Name: COLUMN group_member.instance_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.group_member.instance_id IS 'Of a static member; null for others';


--
-- Name: COLUMN group_member.protocol_names; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.group_member.protocol_names IS 'Assignors, in the member''s order of preference';


--
-- Name: COLUMN group_member.protocol_metadata; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.group_member.protocol_metadata IS 'For each assignor what the member told it, such as its subscription';


--
-- Name: COLUMN group_member.assignment; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.group_member.assignment IS 'As the leader gave it';


--
-- Name: COLUMN group_member.assigned_partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.group_member.assigned_partitions IS 'What the assignment says, where it is a consumer''s: arrays of partitions by topic';


--
-- Name: node; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.node (
    node_id integer NOT NULL,
    broker_epoch bigint NOT NULL,
    directory_id uuid NOT NULL,
    rack text,
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    state text DEFAULT 'ACTIVE'::text NOT NULL,
    CONSTRAINT node_node_id_check CHECK ((node_id >= 0)),
    CONSTRAINT node_state_check CHECK ((state = ANY (ARRAY['ACTIVE'::text, 'STOPPING'::text, 'STOPPED'::text, 'FENCED'::text])))
);


--
-- Name: TABLE node; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.node IS 'Registered nodes, as of their latest registration';


--
-- Name: COLUMN node.broker_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.node.broker_epoch IS 'Of the latest registration: what carries an older one is from the past';


--
-- Name: COLUMN node.directory_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.node.directory_id IS 'Persistent identity of the data directory that holds the node''s replicas';


--
-- Name: COLUMN node.state; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.node.state IS 'ACTIVE; STOPPING: has handed over, still answers; STOPPED: gave its lease back; FENCED: deposed by an election';


--
-- Name: node_endpoint; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.node_endpoint (
    node_id integer NOT NULL,
    listener text NOT NULL,
    host text NOT NULL,
    port integer NOT NULL,
    protocol text NOT NULL,
    CONSTRAINT node_endpoint_port_check CHECK (((port >= 1) AND (port <= 65535)))
);


--
-- Name: TABLE node_endpoint; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.node_endpoint IS 'Advertised address of every listener of a node';


--
-- Name: node_lease; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.node_lease (
    node_id integer NOT NULL,
    broker_epoch bigint NOT NULL,
    lease_until timestamp with time zone NOT NULL,
    renewed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    steady_since timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ended boolean DEFAULT false NOT NULL
)
WITH (fillfactor='30', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='200', autovacuum_vacuum_cost_delay='0');


--
-- Name: TABLE node_lease; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.node_lease IS 'Until when a node id belongs to its broker epoch and nobody else may take it';


--
-- Name: COLUMN node_lease.renewed_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.node_lease.renewed_at IS 'The last sign of life: what others said of the node before is void';


--
-- Name: COLUMN node_lease.steady_since; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.node_lease.steady_since IS 'Each renewal since then came within half the time to live after the one before: only who has a whole one of this deposes';


--
-- Name: COLUMN node_lease.ended; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.node_lease.ended IS 'Deposed or given back: only a registration starts it again';


--
-- Name: partition_progress; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.partition_progress (
    topic_id uuid NOT NULL,
    partition_index integer NOT NULL,
    leader_epoch integer NOT NULL,
    log_start_offset bigint NOT NULL,
    high_watermark bigint NOT NULL,
    reported_at timestamp with time zone NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0');


--
-- Name: TABLE partition_progress; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.partition_progress IS 'What a partition''s leader last reported of it';


--
-- Name: COLUMN partition_progress.leader_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.partition_progress.leader_epoch IS 'Under which it was reported';


--
-- Name: COLUMN partition_progress.log_start_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.partition_progress.log_start_offset IS 'The first offset that is there';


--
-- Name: COLUMN partition_progress.high_watermark; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.partition_progress.high_watermark IS 'Consumers see offsets below it';


--
-- Name: COLUMN partition_progress.reported_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.partition_progress.reported_at IS 'Since then it has not changed, or its leader could not report';


--
-- Name: partition_retention; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.partition_retention (
    topic_id uuid NOT NULL,
    partition_index integer NOT NULL,
    leader_epoch integer NOT NULL,
    log_start_offset bigint NOT NULL,
    segments integer NOT NULL,
    bytes bigint NOT NULL,
    oldest_offset bigint NOT NULL,
    oldest_bytes integer NOT NULL,
    oldest_timestamp bigint NOT NULL,
    by_age_and_size boolean NOT NULL,
    retention_ms bigint NOT NULL,
    retention_bytes bigint NOT NULL,
    reported_at timestamp with time zone NOT NULL
)
WITH (fillfactor='50');


--
-- Name: TABLE partition_retention; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.partition_retention IS 'What a partition''s leader last reported of its segments';


--
-- Name: COLUMN partition_retention.leader_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.partition_retention.leader_epoch IS 'Under which it was reported';


--
-- Name: COLUMN partition_retention.oldest_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.partition_retention.oldest_offset IS 'Where the oldest segment begins';


--
-- Name: COLUMN partition_retention.oldest_timestamp; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.partition_retention.oldest_timestamp IS 'The newest timestamp in the oldest segment, in milliseconds; -1 if no record has one';


--
-- Name: COLUMN partition_retention.by_age_and_size; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.partition_retention.by_age_and_size IS 'Whether cleanup.policy has delete';


--
-- Name: COLUMN partition_retention.retention_ms; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.partition_retention.retention_ms IS 'In force at the leader; -1 is no limit';


--
-- Name: COLUMN partition_retention.retention_bytes; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.partition_retention.retention_bytes IS 'In force at the leader; -1 is no limit';


--
-- Name: producer_id; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.producer_id (
    id smallint DEFAULT 1 NOT NULL,
    next_id bigint DEFAULT 0 NOT NULL,
    CONSTRAINT producer_id_id_check CHECK ((id = 1))
)
WITH (fillfactor='30');


--
-- Name: TABLE producer_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.producer_id IS 'The next producer id that nobody had; nodes take them in blocks';


--
-- Name: recovering_partition; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.recovering_partition (
    topic_id uuid NOT NULL,
    partition_index integer NOT NULL
);


--
-- Name: TABLE recovering_partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.recovering_partition IS 'Partitions that lost their leaders because this database was put back: they have one again once all replicas have reported';


--
-- Name: refusal; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.refusal (
    accused integer NOT NULL,
    witness integer NOT NULL,
    accused_epoch bigint NOT NULL,
    witness_epoch bigint NOT NULL,
    said_at timestamp with time zone NOT NULL
)
WITH (fillfactor='50');


--
-- Name: TABLE refusal; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.refusal IS 'Nodes that lately found nobody listening where another one should: two of them depose it';


--
-- Name: COLUMN refusal.accused_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.refusal.accused_epoch IS 'Broker epoch that this is said about';


--
-- Name: COLUMN refusal.witness_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.refusal.witness_epoch IS 'Broker epoch that says it';


--
-- Name: replica_report; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.replica_report (
    topic_id uuid NOT NULL,
    partition_index integer NOT NULL,
    node_id integer NOT NULL,
    broker_epoch bigint NOT NULL,
    leader_epoch integer NOT NULL,
    last_epoch integer NOT NULL,
    end_offset bigint NOT NULL,
    given_up boolean DEFAULT false NOT NULL
);


--
-- Name: TABLE replica_report; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.replica_report IS 'What replicas have of recovering partitions';


--
-- Name: COLUMN replica_report.broker_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.replica_report.broker_epoch IS 'Of the registration that said so: void under a later one';


--
-- Name: COLUMN replica_report.leader_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.replica_report.leader_epoch IS 'Of the partition when this was said: void under a later one';


--
-- Name: COLUMN replica_report.last_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.replica_report.last_epoch IS 'Leader epoch of the last record; -1 if there was never one';


--
-- Name: COLUMN replica_report.given_up; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.replica_report.given_up IS 'An operator said to go on without this replica';


--
-- Name: searched_node; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.searched_node (
    node_id integer NOT NULL,
    answered boolean DEFAULT false NOT NULL
);


--
-- Name: TABLE searched_node; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.searched_node IS 'Nodes that may have directories of recovering partitions: none has a leader before all of them have said so';


--
-- Name: COLUMN searched_node.answered; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.searched_node.answered IS 'Or an operator said to go on without it';


--
-- Name: silence; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.silence (
    silent integer NOT NULL,
    witness integer NOT NULL,
    silent_epoch bigint NOT NULL,
    witness_epoch bigint NOT NULL,
    heard integer[] NOT NULL,
    said_at timestamp with time zone NOT NULL
)
WITH (fillfactor='50');


--
-- Name: TABLE silence; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.silence IS 'Nodes that lately did not hear a leader, though it renews its lease: those who hear each other lead what it cannot';


--
-- Name: COLUMN silence.silent_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.silence.silent_epoch IS 'Broker epoch that this is said about';


--
-- Name: COLUMN silence.witness_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.silence.witness_epoch IS 'Broker epoch that says it';


--
-- Name: COLUMN silence.heard; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.silence.heard IS 'Whom the witness does hear';


--
-- Name: topic; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.topic (
    topic_id uuid NOT NULL,
    name text NOT NULL,
    internal boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT topic_name_check CHECK (((length(name) >= 1) AND (length(name) <= 249)))
);


--
-- Name: TABLE topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.topic IS 'Topics';


--
-- Name: COLUMN topic.internal; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.topic.internal IS 'Whether clients see it as the cluster''s own';


--
-- Name: topic_partition; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.topic_partition (
    topic_id uuid NOT NULL,
    partition_index integer NOT NULL,
    leader integer,
    leader_epoch integer DEFAULT 0 NOT NULL,
    partition_epoch integer DEFAULT 0 NOT NULL,
    replicas integer[] NOT NULL,
    in_sync_replicas integer[] NOT NULL,
    version bigint DEFAULT 0 NOT NULL,
    last_in_sync integer,
    offline_replicas integer[] DEFAULT '{}'::integer[] NOT NULL,
    adding_replicas integer[],
    removing_replicas integer[],
    min_in_sync integer DEFAULT 1 NOT NULL,
    standby_replicas integer[],
    CONSTRAINT topic_partition_check CHECK ((in_sync_replicas <@ replicas)),
    CONSTRAINT topic_partition_check1 CHECK ((adding_replicas <@ replicas)),
    CONSTRAINT topic_partition_check2 CHECK ((removing_replicas <@ replicas)),
    CONSTRAINT topic_partition_check3 CHECK ((standby_replicas <@ replicas)),
    CONSTRAINT topic_partition_partition_index_check CHECK ((partition_index >= 0)),
    CONSTRAINT topic_partition_replicas_check CHECK ((cardinality(replicas) > 0))
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0');


--
-- Name: TABLE topic_partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.topic_partition IS 'Partitions: who leads, who holds a replica, who is in sync';


--
-- Name: COLUMN topic_partition.leader; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.topic_partition.leader IS 'Node id; null while nobody can lead';


--
-- Name: COLUMN topic_partition.leader_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.topic_partition.leader_epoch IS 'Grows with every new leadership, also of the same node';


--
-- Name: COLUMN topic_partition.partition_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.topic_partition.partition_epoch IS 'Grows with every change of the row';


--
-- Name: COLUMN topic_partition.replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.topic_partition.replicas IS 'Node ids in order of preference; while the partition moves the wanted ones, then those to go';


--
-- Name: COLUMN topic_partition.version; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.topic_partition.version IS 'Of the metadata, when the row was last changed: followers read by it';


--
-- Name: COLUMN topic_partition.last_in_sync; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.topic_partition.last_in_sync IS 'Where no replica is in sync: the one that was last, and may lack the end of what it acknowledged; null if its data is lost';


--
-- Name: COLUMN topic_partition.offline_replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.topic_partition.offline_replicas IS 'Replicas whose disk or log failed, as their nodes say: none of them leads until its node has opened it anew';


--
-- Name: COLUMN topic_partition.adding_replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.topic_partition.adding_replicas IS 'Those that came with the reassignment under way; without them the replicas are what they were before it';


--
-- Name: COLUMN topic_partition.removing_replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.topic_partition.removing_replicas IS 'Those that go once all others are in sync';


--
-- Name: COLUMN topic_partition.min_in_sync; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.topic_partition.min_in_sync IS 'With fewer in-sync replicas the leader moves no high watermark: min.insync.replicas as it last promised';


--
-- Name: COLUMN topic_partition.standby_replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.topic_partition.standby_replicas IS 'Not in sync, and yet with everything below the high watermark: one of them leads where no in-sync replica can; null if none';


--
-- Name: v_committed_offsets; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_committed_offsets AS
 SELECT o.group_id,
    t.name AS topic,
    o.partition_index AS partition,
    o.committed_offset,
    o.leader_epoch,
    o.metadata,
    o.committed_at,
    o.expires_at,
    o.topic_id
   FROM (rowlock.committed_offset o
     JOIN rowlock.topic t USING (topic_id))
  ORDER BY o.group_id, t.name, o.partition_index;


--
-- Name: VIEW v_committed_offsets; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_committed_offsets IS 'Every committed offset with the name of its topic';


--
-- Name: v_configs; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_configs AS
 SELECT
        CASE
            WHEN (config.kind = 'topic'::text) THEN 'topic'::text
            WHEN (config.name = ''::text) THEN 'all nodes'::text
            ELSE 'node'::text
        END AS scope,
    NULLIF(config.name, ''::text) AS name,
    config.key,
    config.value,
    config.changed_at
   FROM rowlock.config
  ORDER BY config.kind, NULLIF(config.name, ''::text), config.key;


--
-- Name: VIEW v_configs; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_configs IS 'What is set where: for a topic, for one node, or for all nodes; what is set at a node''s start is known to that node alone';


--
-- Name: v_coordinators; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_coordinators AS
 SELECT s.slot,
    s.node_id,
    s.broker_epoch,
    s.epoch,
    COALESCE((l.lease_until > clock_timestamp()), false) AS alive,
    ( SELECT count(*) AS count
           FROM rowlock.consumer_group g
          WHERE (g.slot = s.slot)) AS groups
   FROM (rowlock.coordinator_slot s
     LEFT JOIN rowlock.node_lease l USING (node_id))
  ORDER BY s.slot;


--
-- Name: VIEW v_coordinators; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_coordinators IS 'Which node coordinates the groups of each hash slot, and whether it is alive';


--
-- Name: v_depositions; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_depositions AS
 SELECT deposition.deposed_at,
    deposition.node_id,
    deposition.broker_epoch,
    deposition.cause,
    deposition.deposed_by,
    deposition.changed_partitions,
    deposition.version
   FROM rowlock.deposition
  ORDER BY deposition.version DESC, deposition.node_id;


--
-- Name: VIEW v_depositions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_depositions IS 'Who was deposed when, why, by whom, and how many partitions changed with it; the latest first';


--
-- Name: v_group_members; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_group_members AS
 SELECT m.group_id,
    m.member_id,
    m.instance_id,
    m.client_id,
    m.client_host,
    (m.member_id = g.leader) AS leads,
    m.protocol_names AS protocols,
    m.assigned_partitions,
    m.session_timeout_ms,
    m.rebalance_timeout_ms
   FROM (rowlock.group_member m
     JOIN rowlock.consumer_group g USING (group_id))
  ORDER BY m.group_id, m.place;


--
-- Name: VIEW v_group_members; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_group_members IS 'Every member of a group with what is assigned to it';


--
-- Name: v_groups; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_groups AS
 SELECT g.group_id,
    g.phase,
    g.phase_since,
    ( SELECT count(*) AS count
           FROM rowlock.group_member m
          WHERE (m.group_id = g.group_id)) AS members,
    ( SELECT count(*) AS count
           FROM rowlock.committed_offset o
          WHERE (o.group_id = g.group_id)) AS committed_offsets,
    g.protocol_type,
    g.protocol,
    g.generation,
    g.subscribed_topics,
    s.node_id AS coordinator
   FROM (rowlock.consumer_group g
     JOIN rowlock.coordinator_slot s USING (slot))
  ORDER BY g.group_id;


--
-- Name: VIEW v_groups; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_groups IS 'Every group with its size, its phase and its coordinator';


--
-- Name: v_lag; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_lag AS
 SELECT o.group_id,
    o.topic,
    o.partition,
    o.committed_offset,
    p.high_watermark,
        CASE
            WHEN ((o.committed_offset >= 0) AND (p.high_watermark IS NOT NULL)) THEN GREATEST((p.high_watermark - o.committed_offset), (0)::bigint)
            ELSE NULL::bigint
        END AS lag,
    p.reported_at
   FROM (rowlock.v_committed_offsets o
     LEFT JOIN rowlock.partition_progress p ON (((p.topic_id = o.topic_id) AND (p.partition_index = o.partition))))
  ORDER BY o.group_id, o.topic, o.partition;


--
-- Name: VIEW v_lag; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_lag IS 'How many records lie between each committed offset and the high watermark last reported; null where none was';


--
-- Name: v_leaderless; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_leaderless AS
 SELECT t.name AS topic,
    p.partition_index AS partition,
    p.leader_epoch,
    p.replicas,
    (p.in_sync_replicas || p.standby_replicas) AS waits_for,
    p.last_in_sync,
    p.topic_id,
    p.offline_replicas
   FROM (rowlock.topic_partition p
     JOIN rowlock.topic t USING (topic_id))
  WHERE (p.leader IS NULL)
  ORDER BY t.name, p.partition_index;


--
-- Name: VIEW v_leaderless; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_leaderless IS 'Partitions that nobody leads: any node of waits_for will when it starts; where that is empty, an operator has to elect';


--
-- Name: v_leaders; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_leaders AS
 SELECT n.node_id,
    n.state,
    count(*) FILTER (WHERE (p.leader = n.node_id)) AS partitions_led,
    count(*) FILTER (WHERE ((p.leader = n.node_id) AND (p.replicas[1] = n.node_id))) AS preferred,
    count(*) FILTER (WHERE (p.replicas[1] = n.node_id)) AS preferred_by,
    count(p.topic_id) AS replicas,
    count(*) FILTER (WHERE (n.node_id = ANY (p.in_sync_replicas))) AS in_sync
   FROM (rowlock.node n
     LEFT JOIN rowlock.topic_partition p ON ((n.node_id = ANY (p.replicas))))
  GROUP BY n.node_id, n.state
  ORDER BY n.node_id;


--
-- Name: VIEW v_leaders; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_leaders IS 'How leadership and replicas are spread over the nodes';


--
-- Name: COLUMN v_leaders.preferred; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaders.preferred IS 'Of those that it leads, those whose first replica it is';


--
-- Name: COLUMN v_leaders.preferred_by; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaders.preferred_by IS 'Partitions whose first replica it is: it should lead these';


--
-- Name: v_leases; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_leases AS
 SELECT n.node_id,
    n.rack,
    n.state,
    n.broker_epoch,
    (l.lease_until > clock_timestamp()) AS alive,
    (l.lease_until - clock_timestamp()) AS remaining,
    n.registered_at
   FROM (rowlock.node n
     JOIN rowlock.node_lease l USING (node_id))
  ORDER BY n.node_id;


--
-- Name: VIEW v_leases; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_leases IS 'Every node with its state and its lease: alive or not, and for how long';


--
-- Name: v_partitions; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_partitions AS
 SELECT t.name AS topic,
    p.partition_index AS partition,
    p.leader,
    p.leader_epoch,
    p.partition_epoch,
    p.replicas,
    p.in_sync_replicas,
    p.topic_id,
    p.offline_replicas
   FROM (rowlock.topic_partition p
     JOIN rowlock.topic t USING (topic_id))
  ORDER BY t.name, p.partition_index;


--
-- Name: VIEW v_partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_partitions IS 'Every partition with the name of its topic';


--
-- Name: v_reassignments; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_reassignments AS
 SELECT t.name AS topic,
    p.partition_index AS partition,
    p.leader,
    p.replicas,
    p.in_sync_replicas,
    p.adding_replicas AS adding,
    p.removing_replicas AS removing,
    ARRAY( SELECT r.replica
           FROM unnest(p.replicas) WITH ORDINALITY r(replica, preference)
          WHERE ((r.replica <> ALL (COALESCE(p.removing_replicas, '{}'::integer[]))) AND (r.replica <> ALL (p.in_sync_replicas)))
          ORDER BY r.preference) AS waits_for,
    p.topic_id
   FROM (rowlock.topic_partition p
     JOIN rowlock.topic t USING (topic_id))
  WHERE ((p.adding_replicas IS NOT NULL) OR (p.removing_replicas IS NOT NULL))
  ORDER BY t.name, p.partition_index;


--
-- Name: VIEW v_reassignments; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_reassignments IS 'Partitions that move to other nodes: done once every node of waits_for is in sync';


--
-- Name: v_recovering; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_recovering AS
 SELECT t.name AS topic,
    p.partition_index AS partition,
    p.replicas,
    heard.reported,
    heard.given_up,
    ARRAY( SELECT awaited.id
           FROM ( SELECT replica.id,
                    replica.preference
                   FROM unnest(p.replicas) WITH ORDINALITY replica(id, preference)
                  WHERE ((replica.id <> ALL (heard.reported)) AND (replica.id <> ALL (heard.given_up)))
                UNION ALL
                 SELECT searched_node.node_id,
                    NULL::bigint
                   FROM rowlock.searched_node
                  WHERE (NOT searched_node.answered)) awaited
          GROUP BY awaited.id
          ORDER BY (min(awaited.preference)), awaited.id) AS waits_for,
    p.topic_id
   FROM (((rowlock.recovering_partition
     JOIN rowlock.topic_partition p USING (topic_id, partition_index))
     JOIN rowlock.topic t USING (topic_id))
     CROSS JOIN LATERAL ( SELECT COALESCE(array_agg(r.node_id ORDER BY r.node_id) FILTER (WHERE (NOT r.given_up)), '{}'::integer[]) AS reported,
            COALESCE(array_agg(r.node_id ORDER BY r.node_id) FILTER (WHERE r.given_up), '{}'::integer[]) AS given_up
           FROM (rowlock.replica_report r
             LEFT JOIN rowlock.node n USING (node_id))
          WHERE ((r.topic_id = p.topic_id) AND (r.partition_index = p.partition_index) AND (r.given_up OR ((r.leader_epoch = p.leader_epoch) AND (r.broker_epoch = n.broker_epoch))))) heard)
  ORDER BY t.name, p.partition_index;


--
-- Name: VIEW v_recovering; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_recovering IS 'Partitions without a leader since this database was put back, and the nodes that have not said what they have';


--
-- Name: v_retention; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_retention AS
 SELECT t.name AS topic,
    r.partition_index AS partition,
    r.log_start_offset,
    r.segments,
    r.bytes,
    r.oldest_offset,
    r.oldest_bytes,
        CASE
            WHEN ((r.oldest_timestamp >= 0) AND (r.oldest_timestamp <= '253402300799999'::bigint)) THEN to_timestamp((((r.oldest_timestamp)::numeric / 1000.0))::double precision)
            ELSE NULL::timestamp with time zone
        END AS oldest_until,
    r.retention_ms,
    r.retention_bytes,
        CASE
            WHEN ((NOT r.by_age_and_size) OR (r.retention_ms < 0) OR (r.oldest_timestamp < 0) OR (r.oldest_bytes = 0)) THEN NULL::timestamp with time zone
            WHEN (((r.oldest_timestamp)::numeric + (r.retention_ms)::numeric) > ('253402300799999'::bigint)::numeric) THEN 'infinity'::timestamp with time zone
            ELSE to_timestamp(((((r.oldest_timestamp + r.retention_ms))::numeric / 1000.0))::double precision)
        END AS due_at,
        CASE
            WHEN (r.by_age_and_size AND (r.retention_bytes >= 0)) THEN GREATEST((r.bytes - r.retention_bytes), (0)::bigint)
            ELSE NULL::bigint
        END AS bytes_over,
    r.reported_at
   FROM (rowlock.partition_retention r
     JOIN rowlock.topic t USING (topic_id))
  ORDER BY t.name, r.partition_index;


--
-- Name: VIEW v_retention; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_retention IS 'When the oldest segment of each partition is due to go by its age, and by how many bytes the partition is over its size';


--
-- Name: v_topics; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_topics AS
 SELECT t.name AS topic,
    t.topic_id,
    t.internal,
    p.partitions,
    p.replication_factor,
    p.leaderless,
    p.under_replicated,
    COALESCE(c.settings, '{}'::jsonb) AS settings,
    t.created_at
   FROM ((rowlock.topic t
     CROSS JOIN LATERAL ( SELECT count(*) AS partitions,
            max((cardinality(topic_partition.replicas) - COALESCE(cardinality(topic_partition.adding_replicas), 0))) AS replication_factor,
            count(*) FILTER (WHERE (topic_partition.leader IS NULL)) AS leaderless,
            count(*) FILTER (WHERE ((cardinality(topic_partition.replicas) - COALESCE(cardinality(topic_partition.adding_replicas), 0)) > cardinality(topic_partition.in_sync_replicas))) AS under_replicated
           FROM rowlock.topic_partition
          WHERE (topic_partition.topic_id = t.topic_id)) p)
     CROSS JOIN LATERAL ( SELECT jsonb_object_agg(config.key, config.value) AS settings
           FROM rowlock.config
          WHERE ((config.kind = 'topic'::text) AND (config.name = t.name))) c)
  ORDER BY t.name;


--
-- Name: VIEW v_topics; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_topics IS 'Every topic with its size, its health and its settings';


--
-- Name: v_under_replicated; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_under_replicated AS
 SELECT t.name AS topic,
    p.partition_index AS partition,
    p.leader,
    p.replicas,
    p.in_sync_replicas,
    ((cardinality(p.replicas) - COALESCE(cardinality(p.adding_replicas), 0)) - cardinality(p.in_sync_replicas)) AS missing,
    p.min_in_sync,
    COALESCE(p.standby_replicas, '{}'::integer[]) AS standby_replicas
   FROM (rowlock.topic_partition p
     JOIN rowlock.topic t USING (topic_id))
  WHERE (((cardinality(p.replicas) - COALESCE(cardinality(p.adding_replicas), 0)) > cardinality(p.in_sync_replicas)) OR (p.leader IS NULL))
  ORDER BY t.name, p.partition_index;


--
-- Name: VIEW v_under_replicated; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_under_replicated IS 'Partitions that lack an in-sync replica or a leader';


--
-- Data for Name: change; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.change VALUES (1, '{1}', '{}', '{}', false, '2026-12-26 01:26:38.684019+00', false, '{}', false, '263d7ec7-45de-41a1-9467-55200b283674');
INSERT INTO rowlock.change VALUES (2, '{}', '{}', '{}', false, '2026-12-26 01:26:40.614925+00', true, '{}', false, '2b5270d6-cb38-4865-9dda-3d1e3c11a8d8');
INSERT INTO rowlock.change VALUES (3, '{}', '{}', '{}', false, '2026-12-26 01:26:40.891513+00', true, '{}', false, '2ee1f552-39eb-40d4-858f-bcdc4e98c9d1');
INSERT INTO rowlock.change VALUES (4, '{}', '{d07ae2f0-b638-4cea-af6d-0eb3d0ab5d5f,c2b94010-5251-4574-ae6e-943a480698ab,20b83219-6b22-45d7-b526-532d247c9cad,425548b8-c6a9-42a3-8e58-2c99bed953b0}', '{}', false, '2026-12-26 01:26:41.585087+00', false, '{}', false, 'ddd33f27-ebc6-42e8-9bc2-73ad2a59a561');
INSERT INTO rowlock.change VALUES (5, '{}', '{}', '{}', false, '2026-12-26 01:26:41.83645+00', false, '{}', false, '6b447db7-389d-489c-914f-f6d86644713a');
INSERT INTO rowlock.change VALUES (6, '{1}', '{}', '{}', false, '2026-12-26 01:26:50.840363+00', false, '{d07ae2f0-b638-4cea-af6d-0eb3d0ab5d5f,c2b94010-5251-4574-ae6e-943a480698ab,20b83219-6b22-45d7-b526-532d247c9cad,425548b8-c6a9-42a3-8e58-2c99bed953b0}', false, '0dc7f7c3-d4cc-4184-b338-3d459b3d05fe');


--
-- Data for Name: cluster; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.cluster VALUES (1, 'ozneBdcbTpWYY6N-kF3wFw', 6, 1, '5c075646-b935-4edd-89db-1999a9a3e1ba', 0);


--
-- Data for Name: committed_offset; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.committed_offset VALUES ('set-by-admin', '20b83219-6b22-45d7-b526-532d247c9cad', 0, 6, -1, '', '2026-12-26 01:26:44.067806+00', NULL);
INSERT INTO rowlock.committed_offset VALUES ('billing', '425548b8-c6a9-42a3-8e58-2c99bed953b0', 0, 7, 0, 'größe', '2026-12-26 01:26:47.33318+00', NULL);


--
-- Data for Name: config; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.config VALUES ('broker', '', 'log.cleaner.backoff.ms', '100', '2026-12-26 01:26:40.611517+00');
INSERT INTO rowlock.config VALUES ('broker', '1', 'message.max.bytes', '2000000', '2026-12-26 01:26:40.884205+00');
INSERT INTO rowlock.config VALUES ('topic', 'orders', 'index.interval.bytes', '128', '2026-12-26 01:26:41.542946+00');
INSERT INTO rowlock.config VALUES ('topic', 'orders', 'retention.ms', '-1', '2026-12-26 01:26:41.543034+00');
INSERT INTO rowlock.config VALUES ('topic', 'orders', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-26 01:26:41.543076+00');
INSERT INTO rowlock.config VALUES ('topic', 'orders', 'segment.ms', '25000', '2026-12-26 01:26:41.543112+00');
INSERT INTO rowlock.config VALUES ('topic', 'trimmed', 'retention.ms', '-1', '2026-12-26 01:26:41.559495+00');
INSERT INTO rowlock.config VALUES ('topic', 'trimmed', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-26 01:26:41.559581+00');
INSERT INTO rowlock.config VALUES ('topic', 'stamped', 'message.timestamp.type', 'LogAppendTime', '2026-12-26 01:26:41.570401+00');
INSERT INTO rowlock.config VALUES ('topic', 'stamped', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-26 01:26:41.570488+00');
INSERT INTO rowlock.config VALUES ('topic', 'stamped', 'retention.ms', '-1', '2026-12-26 01:26:41.570518+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'cleanup.policy', 'compact', '2026-12-26 01:26:41.582622+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-26 01:26:41.582682+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'min.cleanable.dirty.ratio', '0.0', '2026-12-26 01:26:41.582705+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'delete.retention.ms', '3000000000000', '2026-12-26 01:26:41.582723+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'retention.ms', '-1', '2026-12-26 01:26:41.582741+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'segment.ms', '25000', '2026-12-26 01:26:41.582781+00');


--
-- Data for Name: consumer_group; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.consumer_group VALUES ('set-by-admin', 36, 'Empty', '2026-12-26 01:26:44.067912+00', NULL, 0, NULL, NULL, NULL);
INSERT INTO rowlock.consumer_group VALUES ('billing', 59, 'Empty', '2026-12-26 01:26:47.354543+00', 'consumer', 2, NULL, NULL, '{}');


--
-- Data for Name: coordinator_slot; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.coordinator_slot VALUES (0, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (1, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (2, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (3, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (4, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (5, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (6, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (7, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (8, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (9, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (10, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (11, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (12, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (13, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (14, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (15, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (16, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (17, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (18, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (19, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (20, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (21, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (22, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (23, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (24, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (25, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (26, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (27, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (28, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (29, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (30, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (31, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (32, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (33, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (34, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (35, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (36, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (37, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (38, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (39, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (40, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (41, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (42, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (43, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (44, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (45, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (46, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (47, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (48, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (49, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (50, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (51, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (52, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (53, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (54, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (55, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (56, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (57, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (58, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (59, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (60, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (61, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (62, 1, 1, 1, 1);
INSERT INTO rowlock.coordinator_slot VALUES (63, 1, 1, 1, 1);


--
-- Data for Name: deposition; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: flyway_schema_history; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.flyway_schema_history VALUES (0, NULL, '<< Flyway Schema Creation >>', 'SCHEMA', '"rowlock"', NULL, 'postgres', '2026-12-26 01:26:37.557587', 0, true);
INSERT INTO rowlock.flyway_schema_history VALUES (1, '1', 'cluster metadata', 'SQL', 'db/migration/V1__cluster_metadata.sql', 2114652267, 'postgres', '2026-12-26 01:26:37.673455', 68, true);
INSERT INTO rowlock.flyway_schema_history VALUES (2, '2', 'groups', 'SQL', 'db/migration/V2__groups.sql', -815659835, 'postgres', '2026-12-26 01:26:37.840817', 36, true);
INSERT INTO rowlock.flyway_schema_history VALUES (3, '3', 'progress and group views', 'SQL', 'db/migration/V3__progress_and_group_views.sql', 74420765, 'postgres', '2026-12-26 01:26:37.909144', 17, true);
INSERT INTO rowlock.flyway_schema_history VALUES (4, '4', 'slot tenure', 'SQL', 'db/migration/V4__slot_tenure.sql', -1438994166, 'postgres', '2026-12-26 01:26:37.943722', 7, true);
INSERT INTO rowlock.flyway_schema_history VALUES (5, '5', 'retention', 'SQL', 'db/migration/V5__retention.sql', -1805616666, 'postgres', '2026-12-26 01:26:37.966086', 21, true);
INSERT INTO rowlock.flyway_schema_history VALUES (6, '6', 'settings at run time', 'SQL', 'db/migration/V6__settings_at_run_time.sql', -1836622465, 'postgres', '2026-12-26 01:26:38.004363', 19, true);
INSERT INTO rowlock.flyway_schema_history VALUES (7, '7', 'several nodes', 'SQL', 'db/migration/V7__several_nodes.sql', -1062797242, 'postgres', '2026-12-26 01:26:38.042529', 40, true);
INSERT INTO rowlock.flyway_schema_history VALUES (8, '8', 'offline replicas', 'SQL', 'db/migration/V8__offline_replicas.sql', -1083029707, 'postgres', '2026-12-26 01:26:38.107774', 8, true);
INSERT INTO rowlock.flyway_schema_history VALUES (9, '9', 'reassignments', 'SQL', 'db/migration/V9__reassignments.sql', -1926636671, 'postgres', '2026-12-26 01:26:38.127099', 14, true);
INSERT INTO rowlock.flyway_schema_history VALUES (10, '10', 'drain plan', 'SQL', 'db/migration/V10__drain_plan.sql', -1861952331, 'postgres', '2026-12-26 01:26:38.159975', 7, true);
INSERT INTO rowlock.flyway_schema_history VALUES (11, '11', 'standby replicas', 'SQL', 'db/migration/V11__standby_replicas.sql', 2056853675, 'postgres', '2026-12-26 01:26:38.179714', 10, true);
INSERT INTO rowlock.flyway_schema_history VALUES (12, '12', 'older than before', 'SQL', 'db/migration/V12__older_than_before.sql', -1096109906, 'postgres', '2026-12-26 01:26:38.201786', 23, true);
INSERT INTO rowlock.flyway_schema_history VALUES (13, '13', 'moved before it was lost', 'SQL', 'db/migration/V13__moved_before_it_was_lost.sql', -1492195065, 'postgres', '2026-12-26 01:26:38.25139', 10, true);
INSERT INTO rowlock.flyway_schema_history VALUES (14, '14', 'silent leaders', 'SQL', 'db/migration/V14__silent_leaders.sql', -2143985296, 'postgres', '2026-12-26 01:26:38.274257', 5, true);
INSERT INTO rowlock.flyway_schema_history VALUES (15, '15', 'not without a living node', 'SQL', 'db/migration/V15__not_without_a_living_node.sql', 1599679939, 'postgres', '2026-12-26 01:26:38.287278', 4, true);
INSERT INTO rowlock.flyway_schema_history VALUES (16, '16', 'announce changes', 'SQL', 'db/migration/V16__announce_changes.sql', -315775220, 'postgres', '2026-12-26 01:26:38.30074', 7, true);


--
-- Data for Name: former_history; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: group_member; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: node; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.node VALUES (1, 1, '0be40d56-fa95-49c0-a162-5f285d2f0d49', NULL, '2026-12-26 01:26:38.629882+00', 'STOPPED');


--
-- Data for Name: node_endpoint; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.node_endpoint VALUES (1, 'peer', '127.0.0.1', 19193, 'PLAINTEXT');
INSERT INTO rowlock.node_endpoint VALUES (1, 'client', '127.0.0.1', 19192, 'PLAINTEXT');


--
-- Data for Name: node_lease; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.node_lease VALUES (1, 1, '2026-12-26 01:26:50.835436+00', '2026-12-26 01:26:50.381102+00', '2026-12-26 01:26:38.641812+00', true);


--
-- Data for Name: partition_progress; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.partition_progress VALUES ('20b83219-6b22-45d7-b526-532d247c9cad', 0, 0, 4, 10, '2026-12-26 01:26:46.213194+00');
INSERT INTO rowlock.partition_progress VALUES ('425548b8-c6a9-42a3-8e58-2c99bed953b0', 0, 0, 0, 30, '2026-12-26 01:26:46.213519+00');
INSERT INTO rowlock.partition_progress VALUES ('425548b8-c6a9-42a3-8e58-2c99bed953b0', 1, 0, 0, 30, '2026-12-26 01:26:46.213533+00');
INSERT INTO rowlock.partition_progress VALUES ('425548b8-c6a9-42a3-8e58-2c99bed953b0', 2, 0, 0, 0, '2026-12-26 01:26:46.21354+00');
INSERT INTO rowlock.partition_progress VALUES ('c2b94010-5251-4574-ae6e-943a480698ab', 0, 0, 0, 1, '2026-12-26 01:26:46.213548+00');
INSERT INTO rowlock.partition_progress VALUES ('d07ae2f0-b638-4cea-af6d-0eb3d0ab5d5f', 0, 0, 0, 41, '2026-12-26 01:26:46.213555+00');


--
-- Data for Name: partition_retention; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: producer_id; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.producer_id VALUES (1, 1000);


--
-- Data for Name: recovering_partition; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: refusal; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: replica_report; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: searched_node; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: silence; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: topic; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.topic VALUES ('425548b8-c6a9-42a3-8e58-2c99bed953b0', 'orders', false, '2026-12-26 01:26:41.540908+00');
INSERT INTO rowlock.topic VALUES ('20b83219-6b22-45d7-b526-532d247c9cad', 'trimmed', false, '2026-12-26 01:26:41.557005+00');
INSERT INTO rowlock.topic VALUES ('c2b94010-5251-4574-ae6e-943a480698ab', 'stamped', false, '2026-12-26 01:26:41.567985+00');
INSERT INTO rowlock.topic VALUES ('d07ae2f0-b638-4cea-af6d-0eb3d0ab5d5f', 'prices', false, '2026-12-26 01:26:41.581448+00');


--
-- Data for Name: topic_partition; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.topic_partition VALUES ('425548b8-c6a9-42a3-8e58-2c99bed953b0', 0, NULL, 1, 1, '{1}', '{1}', 6, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('425548b8-c6a9-42a3-8e58-2c99bed953b0', 1, NULL, 1, 1, '{1}', '{1}', 6, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('425548b8-c6a9-42a3-8e58-2c99bed953b0', 2, NULL, 1, 1, '{1}', '{1}', 6, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('20b83219-6b22-45d7-b526-532d247c9cad', 0, NULL, 1, 1, '{1}', '{1}', 6, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('c2b94010-5251-4574-ae6e-943a480698ab', 0, NULL, 1, 1, '{1}', '{1}', 6, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('d07ae2f0-b638-4cea-af6d-0eb3d0ab5d5f', 0, NULL, 1, 1, '{1}', '{1}', 6, NULL, '{}', NULL, NULL, 1, NULL);


--
-- Name: change change_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.change
    ADD CONSTRAINT change_pkey PRIMARY KEY (version);


--
-- Name: cluster cluster_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.cluster
    ADD CONSTRAINT cluster_pkey PRIMARY KEY (id);


--
-- Name: committed_offset committed_offset_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.committed_offset
    ADD CONSTRAINT committed_offset_pkey PRIMARY KEY (group_id, topic_id, partition_index);


--
-- Name: config config_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.config
    ADD CONSTRAINT config_pkey PRIMARY KEY (kind, name, key);


--
-- Name: consumer_group consumer_group_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.consumer_group
    ADD CONSTRAINT consumer_group_pkey PRIMARY KEY (group_id);


--
-- Name: coordinator_slot coordinator_slot_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.coordinator_slot
    ADD CONSTRAINT coordinator_slot_pkey PRIMARY KEY (slot);


--
-- Name: deposition deposition_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.deposition
    ADD CONSTRAINT deposition_pkey PRIMARY KEY (version, node_id);


--
-- Name: flyway_schema_history flyway_schema_history_pk; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);


--
-- Name: former_history former_history_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.former_history
    ADD CONSTRAINT former_history_pkey PRIMARY KEY (history_id);


--
-- Name: group_member group_member_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.group_member
    ADD CONSTRAINT group_member_pkey PRIMARY KEY (group_id, place);


--
-- Name: node_endpoint node_endpoint_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.node_endpoint
    ADD CONSTRAINT node_endpoint_pkey PRIMARY KEY (node_id, listener);


--
-- Name: node_lease node_lease_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.node_lease
    ADD CONSTRAINT node_lease_pkey PRIMARY KEY (node_id);


--
-- Name: node node_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.node
    ADD CONSTRAINT node_pkey PRIMARY KEY (node_id);


--
-- Name: partition_progress partition_progress_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.partition_progress
    ADD CONSTRAINT partition_progress_pkey PRIMARY KEY (topic_id, partition_index);


--
-- Name: partition_retention partition_retention_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.partition_retention
    ADD CONSTRAINT partition_retention_pkey PRIMARY KEY (topic_id, partition_index);


--
-- Name: producer_id producer_id_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.producer_id
    ADD CONSTRAINT producer_id_pkey PRIMARY KEY (id);


--
-- Name: recovering_partition recovering_partition_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.recovering_partition
    ADD CONSTRAINT recovering_partition_pkey PRIMARY KEY (topic_id, partition_index);


--
-- Name: refusal refusal_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.refusal
    ADD CONSTRAINT refusal_pkey PRIMARY KEY (accused, witness);


--
-- Name: replica_report replica_report_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.replica_report
    ADD CONSTRAINT replica_report_pkey PRIMARY KEY (topic_id, partition_index, node_id);


--
-- Name: searched_node searched_node_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.searched_node
    ADD CONSTRAINT searched_node_pkey PRIMARY KEY (node_id);


--
-- Name: silence silence_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.silence
    ADD CONSTRAINT silence_pkey PRIMARY KEY (silent, witness);


--
-- Name: topic topic_name_key; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.topic
    ADD CONSTRAINT topic_name_key UNIQUE (name);


--
-- Name: topic_partition topic_partition_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.topic_partition
    ADD CONSTRAINT topic_partition_pkey PRIMARY KEY (topic_id, partition_index);


--
-- Name: topic topic_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.topic
    ADD CONSTRAINT topic_pkey PRIMARY KEY (topic_id);


--
-- Name: committed_offset_topic; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX committed_offset_topic ON rowlock.committed_offset USING btree (topic_id);


--
-- Name: consumer_group_slot; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX consumer_group_slot ON rowlock.consumer_group USING btree (slot);


--
-- Name: flyway_schema_history_s_idx; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX flyway_schema_history_s_idx ON rowlock.flyway_schema_history USING btree (success);


--
-- Name: topic_collision_name; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE UNIQUE INDEX topic_collision_name ON rowlock.topic USING btree (replace(name, '.'::text, '_'::text));


--
-- Name: cluster announce_change; Type: TRIGGER; Schema: rowlock; Owner: -
--

CREATE TRIGGER announce_change AFTER UPDATE OF metadata_version ON rowlock.cluster FOR EACH STATEMENT EXECUTE FUNCTION rowlock.announce_change();


--
-- Name: committed_offset committed_offset_group_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.committed_offset
    ADD CONSTRAINT committed_offset_group_id_fkey FOREIGN KEY (group_id) REFERENCES rowlock.consumer_group(group_id) ON DELETE CASCADE;


--
-- Name: committed_offset committed_offset_topic_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.committed_offset
    ADD CONSTRAINT committed_offset_topic_id_fkey FOREIGN KEY (topic_id) REFERENCES rowlock.topic(topic_id) ON DELETE CASCADE;


--
-- Name: group_member group_member_group_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.group_member
    ADD CONSTRAINT group_member_group_id_fkey FOREIGN KEY (group_id) REFERENCES rowlock.consumer_group(group_id) ON DELETE CASCADE;


--
-- Name: node_endpoint node_endpoint_node_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.node_endpoint
    ADD CONSTRAINT node_endpoint_node_id_fkey FOREIGN KEY (node_id) REFERENCES rowlock.node(node_id) ON DELETE CASCADE;


--
-- Name: node_lease node_lease_node_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.node_lease
    ADD CONSTRAINT node_lease_node_id_fkey FOREIGN KEY (node_id) REFERENCES rowlock.node(node_id) ON DELETE CASCADE;


--
-- Name: partition_progress partition_progress_topic_id_partition_index_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.partition_progress
    ADD CONSTRAINT partition_progress_topic_id_partition_index_fkey FOREIGN KEY (topic_id, partition_index) REFERENCES rowlock.topic_partition(topic_id, partition_index) ON DELETE CASCADE;


--
-- Name: partition_retention partition_retention_topic_id_partition_index_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.partition_retention
    ADD CONSTRAINT partition_retention_topic_id_partition_index_fkey FOREIGN KEY (topic_id, partition_index) REFERENCES rowlock.topic_partition(topic_id, partition_index) ON DELETE CASCADE;


--
-- Name: recovering_partition recovering_partition_topic_id_partition_index_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.recovering_partition
    ADD CONSTRAINT recovering_partition_topic_id_partition_index_fkey FOREIGN KEY (topic_id, partition_index) REFERENCES rowlock.topic_partition(topic_id, partition_index) ON DELETE CASCADE;


--
-- Name: replica_report replica_report_topic_id_partition_index_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.replica_report
    ADD CONSTRAINT replica_report_topic_id_partition_index_fkey FOREIGN KEY (topic_id, partition_index) REFERENCES rowlock.recovering_partition(topic_id, partition_index) ON DELETE CASCADE;


--
-- Name: topic_partition topic_partition_topic_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.topic_partition
    ADD CONSTRAINT topic_partition_topic_id_fkey FOREIGN KEY (topic_id) REFERENCES rowlock.topic(topic_id) ON DELETE CASCADE;


--
-- PostgreSQL database dump complete
--


