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
-- Name: abort_transaction(text, bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.abort_transaction(id text, number bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
BEGIN
    DELETE FROM rowlock.abort_request AS r
    WHERE NOT EXISTS (
        SELECT FROM rowlock.producer_transaction AS t
        WHERE (t.transactional_id, t.producer_id, t.transaction_number, t.state)
            = (r.transactional_id, r.producer_id, r.transaction_number, 'Ongoing'));
    INSERT INTO rowlock.abort_request
    SELECT transactional_id, producer_id, transaction_number, clock_timestamp()
    FROM rowlock.producer_transaction
    WHERE transactional_id = id AND transaction_number = number AND state = 'Ongoing'
    ON CONFLICT (transactional_id) DO UPDATE
    SET producer_id = excluded.producer_id,
        transaction_number = excluded.transaction_number,
        requested_at = excluded.requested_at;
    RETURN FOUND;
END
$$;


--
-- Name: FUNCTION abort_transaction(id text, number bigint); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.abort_transaction(id text, number bigint) IS 'Requests the abort of a transaction in v_transactions. False if that transaction is not ongoing';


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
-- Name: announce_slots(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.announce_slots() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    NOTIFY rowlock_slots;
    RETURN NULL;
END
$$;


--
-- Name: confirm_access_rights(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.confirm_access_rights() RETURNS boolean
    LANGUAGE plpgsql
    AS $$
DECLARE
    next_version bigint;
BEGIN
    SELECT metadata_version + 1 INTO next_version FROM rowlock.cluster FOR UPDATE;
    UPDATE rowlock.entry SET value[2] = value[1], changed_at = clock_timestamp()
    WHERE kind = 'restored-rights'
      AND CASE WHEN kind = 'restored-rights' THEN value[5]::boolean AND value[1]::bigint > value[2]::bigint END;
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    UPDATE rowlock.cluster SET metadata_version = next_version;
    INSERT INTO rowlock.change (version, entry_kinds) VALUES (next_version, '{restored-rights}');
    RETURN true;
END
$$;


--
-- Name: FUNCTION confirm_access_rights(); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.confirm_access_rights() IS 'Accepts the users and ACLs of a restored database, so that nodes serve all users again. False if nothing needed confirmation';


--
-- Name: consume(text, text, integer, bigint, bigint, uuid, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.consume("group" text, topic text, partition integer, "offset" bigint, expected bigint DEFAULT NULL::bigint, topic_id uuid DEFAULT NULL::uuid, leader_epoch integer DEFAULT NULL::integer) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    label text := format('group "%s" in %s-%s', "group", topic, partition);
    record_epoch integer := CASE WHEN leader_epoch >= 0 THEN leader_epoch END;
    source record;
    stored record;
    next_offset bigint;
BEGIN
    PERFORM rowlock.position_check_key("group", topic, partition);
    IF NOT EXISTS (SELECT FROM rowlock.entry WHERE kind = 'feature' AND key = '{rowlock.outbox.version}') THEN
        RAISE EXCEPTION 'rowlock.consume needs the feature level rowlock.outbox.version=1'
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Upgrade all nodes, and see rowlock.v_node_features.';
    END IF;
    IF NOT (rowlock.session_may_read('GROUP', "group") AND rowlock.session_may_read('TOPIC', topic)) THEN
        RAISE EXCEPTION 'User:% needs the operation Read on group "%" and on topic "%"', session_user, "group", topic
            USING ERRCODE = 'insufficient_privilege';
    END IF;
    SELECT t.topic_id AS id, p.leader_epoch AS epoch INTO source
    FROM rowlock.topic AS t
    JOIN rowlock.topic_partition AS p ON p.topic_id = t.topic_id AND p.partition_index = partition
    WHERE t.name = topic;
    IF NOT FOUND THEN
        RAISE EXCEPTION 'Partition %-% does not exist', topic, partition USING ERRCODE = 'undefined_object';
    ELSIF source.id <> topic_id THEN
        RAISE EXCEPTION 'Topic "%" has the id %, but the record has %', topic, source.id, topic_id
            USING ERRCODE = 'RL002', HINT = 'The topic was re-created, or this database belongs to another cluster.';
    END IF;
    LOOP
        PERFORM FROM rowlock.consumer_position AS p
        WHERE (p.group_id, p.topic_id, p.partition_index) = ("group", source.id, partition)
        FOR NO KEY UPDATE;
        EXIT WHEN FOUND;
        INSERT INTO rowlock.consumer_position VALUES ("group", source.id, partition) ON CONFLICT DO NOTHING;
    END LOOP;
    -- One snapshot provides the position and the resets that it includes.
    SELECT c.*, coalesce(r.version, 0) AS reset_version, o.committed_offset AS ordinary_offset, o.reset_at INTO stored
    FROM (SELECT "group" AS group_id, source.id AS topic_id, partition AS partition_index) AS k
    LEFT JOIN rowlock.current_position AS c ON (c.group_id, c.topic_id, c.partition_index) = (k.group_id, k.topic_id, k.partition_index)
    LEFT JOIN rowlock.position_reset AS r ON (r.group_id, r.topic_id, r.partition_index) = (k.group_id, k.topic_id, k.partition_index)
    LEFT JOIN rowlock.committed_offset AS o ON (o.group_id, o.topic_id, o.partition_index) = (k.group_id, k.topic_id, k.partition_index);
    IF record_epoch IS NOT NULL THEN
        -- The epoch tells a truncated record from the one that replaced it.
        next_offset := coalesce(stored.offset_before_truncation, stored.ordinary_offset);
    ELSIF stored.awaits_truncation THEN
        RAISE EXCEPTION 'The position of % is unknown until the leader of an unclean election reports its log end', label
            USING ERRCODE = 'serialization_failure', HINT = 'Retry the transaction, or pass the record''s leader epoch.';
    ELSE
        next_offset := coalesce(stored.committed_offset, stored.ordinary_offset);
    END IF;
    IF NOT rowlock.position_admits(
        label, CASE WHEN next_offset >= 0 THEN next_offset END, stored.leader_epoch, stored.max_epoch, "offset", record_epoch, expected)
    THEN
        RETURN false;
    END IF;
    UPDATE rowlock.consumer_position AS p
    SET next_offset = "offset" + 1, leader_epoch = record_epoch, max_epoch = coalesce(record_epoch, source.epoch),
        reset_version = stored.reset_version, ordinary_reset_at = greatest(p.ordinary_reset_at, stored.reset_at),
        updated_at = clock_timestamp()
    WHERE (p.group_id, p.topic_id, p.partition_index) = ("group", source.id, partition);
    RETURN true;
END
$$;


--
-- Name: FUNCTION consume("group" text, topic text, partition integer, "offset" bigint, expected bigint, topic_id uuid, leader_epoch integer); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.consume("group" text, topic text, partition integer, "offset" bigint, expected bigint, topic_id uuid, leader_epoch integer) IS 'Advances a group''s position past a record. False if the record was already processed';


--
-- Name: discard_parked(bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.discard_parked(id bigint) RETURNS boolean
    LANGUAGE sql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
    WITH parked AS (DELETE FROM rowlock.outbox_parked AS p WHERE p.id = $1 RETURNING 1)
    SELECT EXISTS (SELECT FROM parked)
$_$;


--
-- Name: FUNCTION discard_parked(id bigint); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.discard_parked(id bigint) IS 'Deletes a parked row';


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


--
-- Name: grant_access(name); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.grant_access(role_name name) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    signature regprocedure;
BEGIN
    EXECUTE format('GRANT USAGE ON SCHEMA rowlock TO %I', role_name);
    FOR signature IN
        SELECT oid FROM pg_proc
        WHERE pronamespace = 'rowlock'::regnamespace AND proname IN ('produce', 'consume', 'stored_position', 'reset_position')
    LOOP
        EXECUTE format('GRANT EXECUTE ON FUNCTION %s TO %I', signature, role_name);
    END LOOP;
END
$$;


--
-- Name: FUNCTION grant_access(role_name name); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.grant_access(role_name name) IS 'Lets a role call rowlock.produce and rowlock.consume';


--
-- Name: outbox_claim(text, integer, bigint, bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_claim(cluster text, node integer, new_token bigint, lease_ms bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    -- This check locks nothing, so waiting nodes cause no writes.
    IF EXISTS (SELECT FROM rowlock.outbox_relay WHERE lease_until > clock_timestamp() AND (cluster_id, node_id) <> (cluster, node)) THEN
        RETURN false;
    END IF;
    IF current_setting('synchronous_commit') = 'off' THEN
        SET LOCAL synchronous_commit = on;
    END IF;
    INSERT INTO rowlock.outbox_relay AS r
    VALUES (true, cluster, node, new_token, pg_postmaster_start_time(), clock_timestamp() + lease_ms * interval '1 ms')
    ON CONFLICT (singleton) DO UPDATE
    SET cluster_id = cluster, node_id = node, token = new_token, server_started_at = excluded.server_started_at, lease_until = excluded.lease_until
    WHERE r.lease_until <= clock_timestamp() OR (r.cluster_id, r.node_id) = (cluster, node);
    RETURN FOUND;
END
$$;


--
-- Name: outbox_headers(jsonb); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_headers(headers jsonb, OUT header_keys text[], OUT header_values bytea[]) RETURNS record
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    header jsonb;
    header_key text;
BEGIN
    IF jsonb_typeof(headers) = 'object' THEN
        FOR header_key, header IN SELECT * FROM jsonb_each(headers) LOOP
            IF jsonb_typeof(header) NOT IN ('string', 'null') THEN
                RAISE EXCEPTION 'Header "%" is a JSON %: write a string or null', header_key, jsonb_typeof(header)
                    USING ERRCODE = 'invalid_parameter_value';
            END IF;
            header_keys := array_append(header_keys, header_key);
            header_values := array_append(header_values, convert_to(header #>> '{}', 'UTF8'));
        END LOOP;
    ELSIF jsonb_typeof(headers) = 'array' THEN
        FOR header IN SELECT * FROM jsonb_array_elements(headers) LOOP
            IF (CASE WHEN jsonb_typeof(header -> 'key') = 'string' THEN
                    header - 'key' - 'value' = '{}' AND jsonb_typeof(header -> 'value') IN ('string', 'null')
                    OR header - 'key' - 'base64' = '{}' AND jsonb_typeof(header -> 'base64') = 'string'
                END) IS NOT TRUE THEN
                RAISE EXCEPTION 'Header number % is malformed: write {"key": string, "value": string or null} or {"key": string, "base64": string}',
                    coalesce(cardinality(header_keys), 0) + 1 USING ERRCODE = 'invalid_parameter_value';
            END IF;
            header_keys := array_append(header_keys, header ->> 'key');
            header_values := array_append(
                header_values, coalesce(decode(header ->> 'base64', 'base64'), convert_to(header ->> 'value', 'UTF8')));
        END LOOP;
    ELSIF jsonb_typeof(headers) <> 'null' THEN
        RAISE EXCEPTION 'The headers are a JSON %: write an object or an array', jsonb_typeof(headers)
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
END
$$;


--
-- Name: outbox_lanes(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_lanes() RETURNS TABLE(lane text, created_at timestamp with time zone)
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
    WITH RECURSIVE head AS (
        (SELECT o.lane, o.created_at FROM rowlock.outbox AS o ORDER BY o.lane, o.id LIMIT 1)
        UNION ALL
        SELECT n.* FROM head, LATERAL (SELECT o.lane, o.created_at FROM rowlock.outbox AS o WHERE o.lane > head.lane ORDER BY o.lane, o.id LIMIT 1) AS n)
    SELECT * FROM head
$$;


--
-- Name: outbox_id; Type: SEQUENCE; Schema: rowlock; Owner: -
--

CREATE SEQUENCE rowlock.outbox_id
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: outbox; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.outbox (
    id bigint DEFAULT nextval('rowlock.outbox_id'::regclass) NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    size integer NOT NULL,
    partition integer,
    lane text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    role_name text NOT NULL,
    topic text NOT NULL,
    key bytea,
    value bytea,
    header_keys text[],
    header_values bytea[]
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0', vacuum_index_cleanup='on', vacuum_truncate='false');


--
-- Name: outbox_read(text[], integer, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_read(lanes text[], rows_max integer, bytes_max integer) RETURNS SETOF rowlock.outbox
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    wanted text;
    next_row rowlock.outbox;
    bytes bigint;
BEGIN
    FOREACH wanted IN ARRAY lanes LOOP
        bytes := 0;
        FOR next_row IN SELECT * FROM rowlock.outbox WHERE lane = wanted ORDER BY id LIMIT rows_max LOOP
            RETURN NEXT next_row;
            bytes := bytes + next_row.size;
            EXIT WHEN bytes >= bytes_max;
        END LOOP;
    END LOOP;
END
$$;


--
-- Name: outbox_write(bigint, bigint, bigint[], text[], text[], text[], text[], text[], text[], bigint[], text[], text[], bigint[], integer[], integer[], bigint[], text[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_write(expected_token bigint, lease_ms bigint, park_ids bigint[], park_lanes text[], park_reasons text[], park_messages text[], finished_lanes text[], cancelled_lanes text[], released_lanes text[], hold_ids bigint[], hold_lanes text[], batch_lanes text[], producer_ids bigint[], producer_epochs integer[], leader_epochs integer[], high_watermarks bigint[], batch_rows text[]) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    finished record;
    deleted bigint;
BEGIN
    UPDATE rowlock.outbox_relay SET token = token + 1, lease_until = clock_timestamp() + lease_ms * interval '1 ms'
    WHERE singleton AND token = expected_token AND server_started_at = pg_postmaster_start_time();
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    -- A batch must be durable before it is sent. Any other lost change is simply made again.
    IF cardinality(batch_lanes) = 0 THEN
        SET LOCAL synchronous_commit = off;
    ELSIF current_setting('synchronous_commit') = 'off' THEN
        SET LOCAL synchronous_commit = on;
    END IF;
    FOR i IN 1 .. cardinality(park_ids) LOOP
        WITH parked AS (DELETE FROM rowlock.outbox WHERE lane IN ('', park_lanes[i]) AND id = park_ids[i] RETURNING *)
        INSERT INTO rowlock.outbox_parked
        SELECT id, created_at, size, partition, role_name, topic, key, value, header_keys, header_values, park_reasons[i], park_messages[i]
        FROM parked;
    END LOOP;
    -- Each row is found by its whole key. For id = ANY (...), a plan for an empty outbox would scan the whole lane.
    FOR finished IN DELETE FROM rowlock.outbox_batch WHERE lane = ANY (finished_lanes) RETURNING lane, row_ids LOOP
        DELETE FROM rowlock.outbox WHERE ctid = ANY (ARRAY(
            SELECT (SELECT ctid FROM rowlock.outbox WHERE lane = '' AND id = wanted) FROM unnest(finished.row_ids) AS wanted));
        GET DIAGNOSTICS deleted = ROW_COUNT;
        IF deleted < cardinality(finished.row_ids) THEN
            DELETE FROM rowlock.outbox WHERE ctid = ANY (ARRAY(
                SELECT (SELECT ctid FROM rowlock.outbox WHERE lane = finished.lane AND id = wanted) FROM unnest(finished.row_ids) AS wanted));
        END IF;
    END LOOP;
    IF cardinality(cancelled_lanes) > 0 THEN
        DELETE FROM rowlock.outbox_batch WHERE lane = ANY (cancelled_lanes);
    END IF;
    IF cardinality(released_lanes) > 0 THEN
        UPDATE rowlock.outbox SET lane = '' WHERE lane = ANY (released_lanes);
    END IF;
    FOR i IN 1 .. cardinality(hold_ids) LOOP
        UPDATE rowlock.outbox SET lane = hold_lanes[i] WHERE lane = '' AND id = hold_ids[i];
    END LOOP;
    INSERT INTO rowlock.outbox_batch
    SELECT b.lane, b.producer_id, b.producer_epoch, b.leader_epoch, b.high_watermark, b.row_ids::bigint[]
    FROM unnest(batch_lanes, producer_ids, producer_epochs, leader_epochs, high_watermarks, batch_rows)
        AS b (lane, producer_id, producer_epoch, leader_epoch, high_watermark, row_ids);
    RETURN true;
END
$$;


--
-- Name: poll_hints(integer, interval); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.poll_hints(caller integer, ttl interval, OUT history_id uuid, OUT version bigint, OUT change_id uuid, OUT lease_overdue boolean, OUT relay_node integer) RETURNS record
    LANGUAGE plpgsql
    SET lock_timeout TO '1ms'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
BEGIN
    SELECT
        c.history_id, c.metadata_version, (SELECT v.change_id FROM rowlock.change AS v WHERE v.version = c.metadata_version),
        -- The next 3 serving nodes in the ring of node ids. A lease is overdue if it may expire within 2 renewals of the caller.
        EXISTS (
            SELECT FROM (
                (SELECT node_id FROM rowlock.node WHERE node_id > caller AND state IN ('ACTIVE', 'STOPPING') ORDER BY node_id LIMIT 3)
                UNION ALL
                (SELECT node_id FROM rowlock.node WHERE node_id < caller AND state IN ('ACTIVE', 'STOPPING') ORDER BY node_id LIMIT 3)
                LIMIT 3) AS watched
            WHERE (
                SELECT clock_timestamp() NOT BETWEEN renewed_at AND lease_until - ttl / 2
                FROM rowlock.node_lease AS l WHERE l.node_id = watched.node_id)),
        -- A relay renews its lease of 6 s every 2 to 3 s.
        (SELECT node_id FROM rowlock.outbox_relay WHERE singleton AND lease_until > clock_timestamp() + interval '2 s')
    INTO history_id, version, change_id, lease_overdue, relay_node
    FROM rowlock.cluster AS c;
EXCEPTION WHEN lock_not_available THEN
    RETURN;
END
$$;


--
-- Name: position_admits(text, bigint, integer, integer, bigint, integer, bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.position_admits(label text, next_offset bigint, position_epoch integer, max_epoch integer, record_offset bigint, record_epoch integer, expected bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    IF record_offset IS NULL OR record_offset NOT BETWEEN 0 AND 9223372036854775806 THEN
        RAISE EXCEPTION 'Offset % is invalid: pass the offset of the record', record_offset USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF expected NOT BETWEEN 0 AND record_offset THEN
        RAISE EXCEPTION 'Expected position % is invalid: pass a value from 0 to the offset %', expected, record_offset
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF record_offset < next_offset THEN
        -- Epochs grow along a log. A newer one below the position belongs to a record that replaced a truncated one.
        RETURN coalesce(record_epoch > max_epoch, false);
    END IF;
    -- A position between the expected one and the offset is in a gap of the log, so it skips nothing.
    IF coalesce(next_offset, 0) < expected THEN
        RAISE EXCEPTION 'The position of % is %, but % was expected', label, coalesce(next_offset::text, 'not set'), expected
            USING ERRCODE = 'RL001', HINT = 'An earlier record was rolled back, or the position was reset. Seek to the position.';
    END IF;
    IF record_epoch < position_epoch THEN
        RAISE EXCEPTION 'The position of % has leader epoch %, but offset % has the older epoch %', label, position_epoch, record_offset, record_epoch
            USING ERRCODE = 'RL003', HINT = 'An unclean election removed this record from the log. Seek to the position.';
    END IF;
    RETURN true;
END
$$;


--
-- Name: position_check_key(text, text, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.position_check_key(group_id text, topic text, partition_index integer) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
BEGIN
    -- Nodes store a group id with this prefix in another form.
    IF group_id IS NULL OR octet_length(group_id) NOT BETWEEN 1 AND 2000 OR starts_with(group_id, 'rowlock-escaped:') THEN
        RAISE EXCEPTION 'Group id % is invalid: use 1 to 2000 bytes that do not start with "rowlock-escaped:"',
            quote_nullable(left(group_id, 260)) USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF topic IS NULL OR octet_length(topic) > 249 OR topic COLLATE "C" !~ '^[a-zA-Z0-9._-]+$' OR topic IN ('.', '..') THEN
        RAISE EXCEPTION 'Topic name % is invalid: use 1 to 249 ASCII letters, digits, ".", "_" and "-"', quote_nullable(left(topic, 260))
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF partition_index IS NULL OR partition_index < 0 THEN
        RAISE EXCEPTION 'Partition % is invalid: pass 0 or more', partition_index USING ERRCODE = 'invalid_parameter_value';
    END IF;
END
$_$;


--
-- Name: produce(text, bytea, bytea, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key bytea, value bytea, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    row_id bigint;
    names text[];
    contents bytea[];
    bytes bigint := coalesce(octet_length(key), 0)::bigint + coalesce(octet_length(value), 0);
    bytes_max bigint := least(coalesce(nullif(current_setting('rowlock.max_record_bytes', true), '')::bigint, 1048576), 8388608);
BEGIN
    -- Trimming the valid bytes is cheaper than a regular expression.
    IF topic IS NULL OR octet_length(topic) > 249 OR topic IN ('', '.', '..')
        OR btrim(convert_to(topic, 'UTF8'), 'abcdefghijklmnopqrstuvwxyz._-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ') <> '' THEN
        RAISE EXCEPTION 'Topic name % is invalid: use 1 to 249 ASCII letters, digits, ".", "_" and "-"', quote_nullable(left(topic, 260))
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF partition < 0 THEN
        RAISE EXCEPTION 'Partition % is negative: pass 0 or more, or NULL to partition by key', partition
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF headers IS NOT NULL THEN
        SELECT * INTO names, contents FROM rowlock.outbox_headers(headers);
        -- The 2 bytes are the smallest encoding of a header's lengths.
        bytes := bytes + coalesce((SELECT sum(2 + octet_length(n) + coalesce(octet_length(c), 0)) FROM unnest(names, contents) AS h (n, c)), 0);
    END IF;
    IF bytes > bytes_max THEN
        RAISE EXCEPTION 'The record for topic "%" has % bytes, but the limit is %', topic, bytes, bytes_max
            USING ERRCODE = 'program_limit_exceeded',
                HINT = 'SET rowlock.max_record_bytes raises the limit up to 8388608. Raise the topic''s max.message.bytes too.';
    END IF;
    -- This is cheaper than RETURNING.
    row_id := nextval('rowlock.outbox_id');
    INSERT INTO rowlock.outbox (id, size, partition, role_name, topic, key, value, header_keys, header_values)
    VALUES (row_id, bytes, partition, session_user, topic, key, value, names, contents);
    RETURN row_id;
END
$$;


--
-- Name: produce(text, bytea, text, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key bytea, value text, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$
    SELECT rowlock.produce($1, $2, pg_catalog.convert_to($3, 'UTF8'), $4, $5)
$_$;


--
-- Name: produce(text, text, bytea, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key text, value bytea, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$
    SELECT rowlock.produce($1, pg_catalog.convert_to($2, 'UTF8'), $3, $4, $5)
$_$;


--
-- Name: produce(text, text, text, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key text, value text, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$
    SELECT rowlock.produce($1, pg_catalog.convert_to($2, 'UTF8'), pg_catalog.convert_to($3, 'UTF8'), $4, $5)
$_$;


--
-- Name: record_unclean_election(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.record_unclean_election() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    INSERT INTO rowlock.unclean_election
    SELECT NEW.topic_id, NEW.partition_index, NEW.leader_epoch
    WHERE EXISTS (SELECT FROM rowlock.consumer_position WHERE topic_id = NEW.topic_id AND partition_index = NEW.partition_index)
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END
$$;


--
-- Name: require_declared_features(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.require_declared_features() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
DECLARE
    levels text := (SELECT string_agg(key[1] || '=' || value[1], ', ' ORDER BY key) FROM rowlock.entry WHERE kind = 'feature');
BEGIN
    IF levels IS NOT NULL AND NOT EXISTS (
        SELECT 1 FROM rowlock.entry
        WHERE kind = 'node-features' AND key = ARRAY[NEW.node_id::text] AND value[1] = NEW.broker_epoch::text
    ) THEN
        RAISE EXCEPTION 'Node % runs a release that does not support the cluster''s feature levels (%). Start it with the release that the other nodes run.',
            NEW.node_id, levels USING ERRCODE = '58000';
    END IF;
    RETURN NEW;
END
$$;


--
-- Name: retry_parked(bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.retry_parked(id bigint) RETURNS boolean
    LANGUAGE sql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
    WITH parked AS (DELETE FROM rowlock.outbox_parked AS p WHERE p.id = $1 RETURNING p.*),
    queued AS (
        INSERT INTO rowlock.outbox (size, partition, role_name, topic, key, value, header_keys, header_values)
        SELECT size, partition, role_name, topic, key, value, header_keys, header_values FROM parked)
    SELECT EXISTS (SELECT FROM parked)
$_$;


--
-- Name: FUNCTION retry_parked(id bigint); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.retry_parked(id bigint) IS 'Moves a parked row to the end of the outbox';


--
-- Name: session_may_read(text, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.session_may_read(resource_type text, resource_name text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    principal text := 'User:' || session_user;
    nodes record;
    acls record;
BEGIN
    SELECT count(*) > 0 AS enforce, bool_and(value[1] = 'true') AS allow_if_no_acl,
        bool_and(principal = ANY (value[2:])) FILTER (WHERE value <> '{}') AS super_user
    INTO nodes FROM rowlock.entry WHERE kind = 'authenticating-node';
    IF nodes.super_user THEN
        RETURN true;
    ELSIF EXISTS (
        SELECT FROM rowlock.entry
        WHERE kind = 'restored-rights' AND CASE WHEN kind = 'restored-rights' THEN value[5]::boolean AND value[1]::bigint > value[2]::bigint END
    ) THEN
        RETURN false;
    ELSIF NOT nodes.enforce THEN
        RETURN true;
    END IF;
    -- A NULL element sorts last, so each pattern is one range of the primary key.
    SELECT count(*) > 0 AS cover, bool_or(applies AND key[7] = 'ALLOW' AND key[5] = '*') AS allow, bool_or(applies AND key[7] = 'DENY') AS deny
    INTO acls
    FROM (VALUES
        (ARRAY[resource_type, 'LITERAL', resource_name]), (ARRAY[resource_type, 'LITERAL', '*']), (ARRAY[resource_type, 'PREFIXED'])
    ) AS pattern (prefix)
    JOIN rowlock.entry ON kind = 'acl' AND key BETWEEN prefix AND array_append(prefix, NULL)
    CROSS JOIN LATERAL (SELECT key[4] IN (principal, 'User:*') AND key[6] IN ('READ', 'ALL') AS applies) AS acl
    WHERE key[2] = 'LITERAL' OR starts_with(resource_name, key[3]);
    RETURN CASE WHEN acls.cover THEN acls.allow AND NOT acls.deny ELSE coalesce(nodes.allow_if_no_acl, false) END;
END
$$;


--
-- Name: abort_request; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.abort_request (
    transactional_id text NOT NULL,
    producer_id bigint NOT NULL,
    transaction_number bigint NOT NULL,
    requested_at timestamp with time zone NOT NULL
);


--
-- Name: TABLE abort_request; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.abort_request IS 'Calls of rowlock.abort_transaction. A row has no effect once its transaction is decided';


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
    change_id uuid DEFAULT gen_random_uuid() NOT NULL,
    entry_kinds text[] DEFAULT '{}'::text[] NOT NULL,
    packed_partitions bytea
);
ALTER TABLE ONLY rowlock.change ALTER COLUMN packed_partitions SET STORAGE EXTERNAL;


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
-- Name: COLUMN change.entry_kinds; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.change.entry_kinds IS 'The kinds in rowlock.entry that this version changed';


--
-- Name: COLUMN change.packed_partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.change.packed_partitions IS 'The new state of the changed partitions, so that nodes need not scan for them. Null if an older node made the change';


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
    expires_at timestamp with time zone,
    reset_offset bigint,
    reset_at timestamp with time zone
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
    group_type text DEFAULT 'classic'::text NOT NULL,
    assignment_epoch integer,
    topics_hash bigint,
    metadata_version bigint,
    details bytea
)
WITH (fillfactor='70');


--
-- Name: TABLE consumer_group; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.consumer_group IS 'Groups: those with members, and those that have only committed offsets';


--
-- Name: COLUMN consumer_group.slot; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_group.slot IS 'The lowest slot, plus Java''s hash code of the id modulo the number of slots';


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

COMMENT ON COLUMN rowlock.consumer_group.generation IS 'The generation of a classic group, or the group epoch';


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
-- Name: COLUMN consumer_group.group_type; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_group.group_type IS 'classic, consumer, share or streams. The columns after this one are null for a classic group';


--
-- Name: COLUMN consumer_group.assignment_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_group.assignment_epoch IS 'The group epoch that the target assignment was computed for';


--
-- Name: COLUMN consumer_group.topics_hash; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_group.topics_hash IS 'Covers the ids and partition counts of the subscribed topics';


--
-- Name: COLUMN consumer_group.metadata_version; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_group.metadata_version IS 'The metadata version that topics_hash was computed from';


--
-- Name: COLUMN consumer_group.details; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_group.details IS 'Further state, in a format of the group type';


--
-- Name: consumer_position; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.consumer_position (
    group_id text NOT NULL,
    topic_id uuid NOT NULL,
    partition_index integer NOT NULL,
    next_offset bigint,
    leader_epoch integer,
    max_epoch integer,
    reset_version bigint DEFAULT 0 NOT NULL,
    ordinary_reset_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    updated_at timestamp with time zone
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0', vacuum_truncate='false');


--
-- Name: TABLE consumer_position; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.consumer_position IS 'The offsets that rowlock.consume has written';


--
-- Name: COLUMN consumer_position.next_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_position.next_offset IS 'Null if the row only serves as a lock';


--
-- Name: COLUMN consumer_position.leader_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_position.leader_epoch IS 'Of the last record; null if it is unknown';


--
-- Name: COLUMN consumer_position.max_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_position.max_epoch IS 'The same, or else the partition''s leader epoch at that time';


--
-- Name: COLUMN consumer_position.reset_version; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_position.reset_version IS 'The latest reset that this row includes';


--
-- Name: COLUMN consumer_position.ordinary_reset_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_position.ordinary_reset_at IS 'The latest reset_at of committed_offset that this row includes';


--
-- Name: coordinator_slot; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.coordinator_slot (
    slot smallint NOT NULL,
    node_id integer,
    broker_epoch bigint,
    epoch bigint DEFAULT 0 NOT NULL,
    since_epoch bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='30');


--
-- Name: TABLE coordinator_slot; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.coordinator_slot IS 'Which node coordinates the groups of each hash slot';


--
-- Name: COLUMN coordinator_slot.slot; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.coordinator_slot.slot IS 'From 0 to 63. After a split into n slots, from n to 2n - 1';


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
-- Name: position_reset; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.position_reset (
    group_id text NOT NULL,
    topic_id uuid NOT NULL,
    partition_index integer NOT NULL,
    version bigint DEFAULT 1 NOT NULL,
    next_offset bigint,
    leader_epoch integer,
    max_epoch integer,
    metadata text,
    reset_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: TABLE position_reset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.position_reset IS 'The latest reset of a position, which applies until rowlock.consume has included it';


--
-- Name: COLUMN position_reset.next_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.position_reset.next_offset IS 'Null if the position was deleted';


--
-- Name: unclean_election; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.unclean_election (
    topic_id uuid NOT NULL,
    partition_index integer NOT NULL,
    leader_epoch integer NOT NULL,
    end_offset bigint
);


--
-- Name: TABLE unclean_election; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.unclean_election IS 'Elections from outside the ISR and ELR, in partitions that have positions';


--
-- Name: COLUMN unclean_election.end_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.unclean_election.end_offset IS 'The new leader''s log end at its election; null until it reports';


--
-- Name: current_position; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.current_position AS
 SELECT p.group_id,
    p.topic_id,
    p.partition_index,
    LEAST(s.next_offset, u.end_offset) AS committed_offset,
    s.next_offset AS offset_before_truncation,
    s.leader_epoch,
    s.max_epoch,
    COALESCE(u.pending, false) AS awaits_truncation,
    COALESCE(r.metadata, ''::text) AS metadata,
    COALESCE(r.reset_at, o.reset_at, p.updated_at) AS committed_at
   FROM ((((rowlock.consumer_position p
     LEFT JOIN rowlock.position_reset r ON ((((r.group_id = p.group_id) AND (r.topic_id = p.topic_id) AND (r.partition_index = p.partition_index)) AND (r.version > p.reset_version))))
     LEFT JOIN rowlock.committed_offset o ON ((((o.group_id = p.group_id) AND (o.topic_id = p.topic_id) AND (o.partition_index = p.partition_index)) AND (o.reset_at > p.ordinary_reset_at) AND (p.next_offset IS NOT NULL))))
     CROSS JOIN LATERAL ( SELECT
                CASE
                    WHEN (r.version IS NULL) THEN COALESCE(o.reset_offset, p.next_offset)
                    ELSE r.next_offset
                END AS next_offset,
                CASE
                    WHEN ((r.version IS NULL) AND (o.reset_at IS NULL)) THEN p.leader_epoch
                    ELSE r.leader_epoch
                END AS leader_epoch,
                CASE
                    WHEN ((r.version IS NULL) AND (o.reset_at IS NULL)) THEN p.max_epoch
                    ELSE r.max_epoch
                END AS max_epoch) s)
     CROSS JOIN LATERAL ( SELECT min(e.end_offset) AS end_offset,
            bool_or((e.end_offset IS NULL)) AS pending
           FROM rowlock.unclean_election e
          WHERE ((e.topic_id = p.topic_id) AND (e.partition_index = p.partition_index) AND (e.leader_epoch > s.max_epoch))) u)
  WHERE (s.next_offset IS NOT NULL);


--
-- Name: VIEW current_position; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.current_position IS 'Internal: the positions with their resets and truncations applied';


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
-- Name: displaced_replica; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.displaced_replica (
    topic_id uuid NOT NULL,
    partition_index integer NOT NULL,
    node_id integer NOT NULL,
    directory_id uuid NOT NULL,
    broker_epoch bigint NOT NULL,
    leader_epoch integer NOT NULL
);


--
-- Name: TABLE displaced_replica; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.displaced_replica IS 'Replicas that lead again if their data directory returns before the partition has had another leader';


--
-- Name: COLUMN displaced_replica.broker_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.displaced_replica.broker_epoch IS 'Of the last registration with that directory';


--
-- Name: COLUMN displaced_replica.leader_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.displaced_replica.leader_epoch IS 'Of the partition once the replica had left';


--
-- Name: entry; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.entry (
    kind text NOT NULL,
    key text[] NOT NULL,
    value text[] NOT NULL,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: TABLE entry; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.entry IS 'Cluster-wide metadata by kind. Written only under the lock of rowlock.cluster';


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
-- Name: flyway_schema_history_2; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.flyway_schema_history_2 (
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
    assigned_partitions jsonb,
    member_epoch integer,
    rack_id text,
    subscribed_topics text[],
    subscribed_regex text,
    matched_topics text[],
    server_assignor text,
    target_partitions jsonb,
    reconciliation jsonb,
    details bytea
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
-- Name: COLUMN group_member.member_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.group_member.member_epoch IS '-2 for a static member that has left. This column and those after it are null in a classic group';


--
-- Name: COLUMN group_member.subscribed_topics; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.group_member.subscribed_topics IS 'The topics that the member named';


--
-- Name: COLUMN group_member.matched_topics; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.group_member.matched_topics IS 'The topics that match subscribed_regex and that the member may describe';


--
-- Name: COLUMN group_member.server_assignor; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.group_member.server_assignor IS 'The assignor that the member prefers, or null';


--
-- Name: COLUMN group_member.target_partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.group_member.target_partitions IS 'The member''s target assignment, in the format of assigned_partitions';


--
-- Name: COLUMN group_member.reconciliation; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.group_member.reconciliation IS 'The previous epoch, and the assigned, revoking and target partitions with their topic ids';


--
-- Name: COLUMN group_member.details; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.group_member.details IS 'Further state, in a format of the group type';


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
-- Name: group_offset; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.group_offset AS
 SELECT p.group_id,
    p.topic_id,
    p.partition_index,
    p.committed_offset,
    COALESCE(
        CASE
            WHEN (p.committed_offset = p.offset_before_truncation) THEN p.leader_epoch
            ELSE NULL::integer
        END, '-1'::integer) AS leader_epoch,
    p.metadata,
    p.committed_at,
    NULL::timestamp with time zone AS expires_at
   FROM (rowlock.current_position p
     JOIN rowlock.topic t USING (topic_id))
UNION ALL
 SELECT o.group_id,
    o.topic_id,
    o.partition_index,
    o.committed_offset,
    o.leader_epoch,
    o.metadata,
    o.committed_at,
    o.expires_at
   FROM rowlock.committed_offset o
  WHERE (NOT (EXISTS ( SELECT
           FROM rowlock.current_position p
          WHERE ((p.group_id = o.group_id) AND (p.topic_id = o.topic_id) AND (p.partition_index = o.partition_index)))));


--
-- Name: VIEW group_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.group_offset IS 'Internal: the committed offsets as clients see them. A position hides an ordinary offset';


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
-- Name: outbox_batch; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.outbox_batch (
    lane text NOT NULL COLLATE pg_catalog."C",
    producer_id bigint NOT NULL,
    producer_epoch smallint NOT NULL,
    leader_epoch integer NOT NULL,
    high_watermark bigint NOT NULL,
    row_ids bigint[] NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0', vacuum_index_cleanup='on', vacuum_truncate='false');


--
-- Name: outbox_parked; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.outbox_parked (
    id bigint NOT NULL,
    created_at timestamp with time zone NOT NULL,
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
    parked_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: outbox_relay; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.outbox_relay (
    singleton boolean DEFAULT true NOT NULL,
    cluster_id text NOT NULL,
    node_id integer NOT NULL,
    token bigint NOT NULL,
    server_started_at timestamp with time zone NOT NULL,
    lease_until timestamp with time zone NOT NULL,
    CONSTRAINT outbox_relay_singleton_check CHECK (singleton)
)
WITH (fillfactor='30');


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
-- Name: pending_offset; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.pending_offset (
    group_id text NOT NULL,
    topic_id uuid NOT NULL,
    partition_index integer NOT NULL,
    producer_id bigint NOT NULL,
    pending_offset bigint NOT NULL,
    leader_epoch integer NOT NULL,
    metadata text NOT NULL,
    accepted_at timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0', vacuum_truncate='false');


--
-- Name: TABLE pending_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.pending_offset IS 'Offsets of undecided transactions';


--
-- Name: COLUMN pending_offset.accepted_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.pending_offset.accepted_at IS 'A commit applies the offset only if the committed one is not newer';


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
-- Name: producer_transaction; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.producer_transaction (
    transactional_id text NOT NULL,
    slot smallint NOT NULL,
    base_slot_epoch bigint NOT NULL,
    producer_id bigint NOT NULL,
    producer_epoch smallint NOT NULL,
    last_producer_id bigint NOT NULL,
    last_producer_epoch smallint NOT NULL,
    timeout_ms integer NOT NULL,
    state text NOT NULL,
    transaction_number bigint NOT NULL,
    epoch_bumped boolean NOT NULL,
    topic_ids uuid[] NOT NULL,
    partition_indexes integer[] NOT NULL,
    started_at_ms bigint NOT NULL,
    updated_at_ms bigint NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0');


--
-- Name: TABLE producer_transaction; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.producer_transaction IS 'Transactional ids, each with its latest transaction';


--
-- Name: COLUMN producer_transaction.base_slot_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.producer_transaction.base_slot_epoch IS 'Markers carry the slot''s epoch minus this value as their coordinator epoch';


--
-- Name: COLUMN producer_transaction.last_producer_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.producer_transaction.last_producer_id IS 'The producer id before the latest epoch bump';


--
-- Name: COLUMN producer_transaction.last_producer_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.producer_transaction.last_producer_epoch IS 'The epoch with which the producer may retry that bump, or -1';


--
-- Name: COLUMN producer_transaction.state; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.producer_transaction.state IS 'Kafka''s name. CompleteCommit and CompleteAbort are written about 1 s late';


--
-- Name: COLUMN producer_transaction.transaction_number; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.producer_transaction.transaction_number IS 'Counts the transactions of this id';


--
-- Name: COLUMN producer_transaction.epoch_bumped; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.producer_transaction.epoch_bumped IS 'Whether the decision bumped the epoch';


--
-- Name: COLUMN producer_transaction.topic_ids; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.producer_transaction.topic_ids IS 'With partition_indexes, the partitions of the unfinished transaction';


--
-- Name: COLUMN producer_transaction.started_at_ms; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.producer_transaction.started_at_ms IS 'By the coordinator''s clock, since 1970; -1 before the first transaction';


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
-- Name: registry_head; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.registry_head (
    single boolean DEFAULT true NOT NULL,
    revision bigint NOT NULL,
    checksum bigint NOT NULL,
    CONSTRAINT registry_head_single_check CHECK (single)
);


--
-- Name: TABLE registry_head; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.registry_head IS 'The one row that every write of the schema registry locks first';


--
-- Name: COLUMN registry_head.checksum; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.registry_head.checksum IS 'The sum of all stamps';


--
-- Name: registry_schema; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.registry_schema (
    id integer NOT NULL,
    fingerprint text NOT NULL,
    schema_type text,
    schema_text text,
    schema_references text,
    stamp bigint NOT NULL,
    revision bigint NOT NULL,
    CONSTRAINT registry_schema_id_check CHECK ((id > 0))
);


--
-- Name: TABLE registry_schema; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.registry_schema IS 'Every schema id that was ever used. A permanently deleted one retains only its fingerprint';


--
-- Name: registry_settings; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.registry_settings (
    subject text NOT NULL,
    compatibility text,
    normalizes boolean,
    mode text,
    stamp bigint NOT NULL,
    revision bigint NOT NULL
);


--
-- Name: TABLE registry_settings; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.registry_settings IS 'The config and mode of subjects. The empty subject has the global ones, and null inherits';


--
-- Name: registry_version; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.registry_version (
    subject text NOT NULL,
    version integer NOT NULL,
    schema_id integer NOT NULL,
    state text NOT NULL,
    stamp bigint NOT NULL,
    revision bigint NOT NULL,
    CONSTRAINT registry_version_state_check CHECK ((state = ANY (ARRAY['LIVE'::text, 'DELETED'::text, 'PURGED'::text]))),
    CONSTRAINT registry_version_version_check CHECK ((version > 0))
);


--
-- Name: TABLE registry_version; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.registry_version IS 'The versions of subjects. DELETED is a soft deletion, and PURGED a permanent one';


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
-- Name: restored_producer; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.restored_producer (
    producer_id bigint NOT NULL,
    transactional_id text NOT NULL,
    state text NOT NULL,
    committed_epoch smallint
);


--
-- Name: TABLE restored_producer; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.restored_producer IS 'The transactional ids that this database had when a restore was detected';


--
-- Name: COLUMN restored_producer.committed_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.restored_producer.committed_epoch IS 'The epoch of an unfinished commit in protocol V2';


--
-- Name: restored_transaction; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.restored_transaction (
    producer_id bigint NOT NULL,
    producer_epoch smallint NOT NULL,
    topic_id uuid NOT NULL,
    partition_index integer NOT NULL,
    first_offset bigint NOT NULL,
    outcome text NOT NULL,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT restored_transaction_outcome_check CHECK ((outcome = ANY (ARRAY['WAITING'::text, 'COMMITTED'::text, 'ABORTED'::text])))
);


--
-- Name: TABLE restored_transaction; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.restored_transaction IS 'Transactions that leaders found open after a restore, by partition';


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
-- Name: share_partition; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.share_partition (
    group_id text NOT NULL,
    topic_id uuid NOT NULL,
    partition_index integer NOT NULL,
    leader_epoch integer DEFAULT '-1'::integer NOT NULL,
    state_epoch bigint DEFAULT ((random() * ((2)::double precision ^ (53)::double precision)))::bigint NOT NULL,
    write_number bigint DEFAULT 0 NOT NULL,
    start_offset bigint NOT NULL,
    log_epoch integer DEFAULT '-1'::integer NOT NULL,
    ranges bigint[] DEFAULT '{}'::bigint[] NOT NULL,
    completed_count bigint DEFAULT 0 NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0');


--
-- Name: TABLE share_partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.share_partition IS 'The progress of each share group in each partition';


--
-- Name: COLUMN share_partition.leader_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.share_partition.leader_epoch IS 'The highest leader epoch that has taken the row over';


--
-- Name: COLUMN share_partition.state_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.share_partition.state_epoch IS 'Replaced at each takeover and reset. Random, so that a restored database reuses none';


--
-- Name: COLUMN share_partition.write_number; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.share_partition.write_number IS 'Orders the writes under one state epoch';


--
-- Name: COLUMN share_partition.start_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.share_partition.start_offset IS 'All earlier records are complete. -1 until the leader has applied share.auto.offset.reset';


--
-- Name: COLUMN share_partition.log_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.share_partition.log_epoch IS 'The leader epoch whose log the offsets refer to, or -1 after a reset';


--
-- Name: COLUMN share_partition.ranges; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.share_partition.ranges IS 'Rows of first offset, last offset, state and delivery count. States: 0 available, 2 acknowledged, 3 archiving, 4 archived';


--
-- Name: COLUMN share_partition.completed_count; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.share_partition.completed_count IS 'The acknowledged and archived offsets in ranges, which are not lag';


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
-- Name: transaction_writer; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.transaction_writer (
    writer_id uuid NOT NULL,
    counter bigint NOT NULL
)
WITH (fillfactor='20');


--
-- Name: TABLE transaction_writer; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.transaction_writer IS 'Counts the transaction writes of each coordinator shard and process. Nodes treat a missing row as a restore';


--
-- Name: v_acls; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_acls WITH (security_barrier='true') AS
 SELECT entry.key[1] AS resource_type,
    entry.key[2] AS pattern_type,
    entry.key[3] AS resource_name,
    entry.key[4] AS principal,
    entry.key[5] AS host,
    entry.key[6] AS operation,
    entry.key[7] AS permission,
    entry.changed_at
   FROM rowlock.entry
  WHERE (entry.kind = 'acl'::text)
  ORDER BY entry.key;


--
-- Name: VIEW v_acls; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_acls IS 'The access control lists, one row for each ACL';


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
   FROM (rowlock.group_offset o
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
-- Name: v_features; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_features WITH (security_barrier='true') AS
 SELECT entry.key[1] AS feature,
    (entry.value[1])::integer AS level,
    entry.changed_at
   FROM rowlock.entry
  WHERE (entry.kind = 'feature'::text)
  ORDER BY entry.key[1];


--
-- Name: VIEW v_features; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_features IS 'The finalized level of each feature that is on';


--
-- Name: v_fencings; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_fencings AS
 SELECT deposition.deposed_at AS fenced_at,
    deposition.node_id,
    deposition.broker_epoch,
    deposition.cause,
    deposition.deposed_by AS fenced_by,
    deposition.changed_partitions,
    deposition.version
   FROM rowlock.deposition
  ORDER BY deposition.version DESC, deposition.node_id;


--
-- Name: VIEW v_fencings; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_fencings IS 'Each time that a node was fenced in the last 30 days, newest first';


--
-- Name: v_group_configs; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_group_configs WITH (security_barrier='true') AS
 SELECT e.key[1] AS group_id,
    e.key[2] AS key,
    e.value[1] AS value,
    e.changed_at
   FROM rowlock.entry e
  WHERE (e.kind = 'group-config'::text)
  ORDER BY e.key[1], e.key[2];


--
-- Name: VIEW v_group_configs; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_group_configs IS 'Every setting that is set on a group';


--
-- Name: v_group_members; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_group_members AS
 SELECT m.group_id,
    m.member_id,
    m.instance_id,
    m.client_id,
    m.client_host,
    ((g.group_type = 'classic'::text) AND (m.member_id = g.leader)) AS leads,
        CASE
            WHEN (m.server_assignor IS NULL) THEN m.protocol_names
            ELSE ARRAY[m.server_assignor]
        END AS protocols,
    m.assigned_partitions,
    m.session_timeout_ms,
    m.rebalance_timeout_ms,
    m.member_epoch,
    m.target_partitions,
    m.subscribed_topics,
    m.subscribed_regex,
    m.rack_id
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
           FROM rowlock.group_offset o
          WHERE (o.group_id = g.group_id)) AS committed_offsets,
    g.protocol_type,
    g.protocol,
    g.generation,
    g.subscribed_topics,
    s.node_id AS coordinator,
    g.group_type,
    g.assignment_epoch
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
-- Name: v_node_features; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_node_features WITH (security_barrier='true') AS
 SELECT n.node_id,
    n.state,
    lower(COALESCE(e.value[2], 'auto'::text)) AS feature_upgrade,
    COALESCE(e.value[3:], '{}'::text[]) AS supported
   FROM (rowlock.node n
     LEFT JOIN rowlock.entry e ON (((e.kind = 'node-features'::text) AND (e.key = ARRAY[(n.node_id)::text]) AND (e.value[1] = (n.broker_epoch)::text))))
  ORDER BY n.node_id;


--
-- Name: VIEW v_node_features; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_node_features IS 'The highest feature levels that each registered node supports';


--
-- Name: v_outbox_backlog; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_outbox_backlog AS
 SELECT outbox.topic,
    count(*) AS records,
    sum(outbox.size) AS bytes,
    (clock_timestamp() - min(outbox.created_at)) AS age,
    COALESCE(array_agg(DISTINCT (NULLIF(split_part(outbox.lane, ':'::text, 2), ''::text))::integer) FILTER (WHERE (outbox.lane <> ''::text)), '{}'::integer[]) AS blocked_partitions
   FROM rowlock.outbox
  GROUP BY outbox.topic
  ORDER BY outbox.topic;


--
-- Name: VIEW v_outbox_backlog; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_outbox_backlog IS 'The committed outbox rows that are not confirmed yet, one row for each topic';


--
-- Name: v_outbox_parked; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_outbox_parked AS
 SELECT outbox_parked.id,
    outbox_parked.topic,
    outbox_parked.partition,
    outbox_parked.key,
    outbox_parked.value,
    outbox_parked.header_keys,
    outbox_parked.header_values,
    outbox_parked.role_name,
    outbox_parked.created_at,
    outbox_parked.parked_at,
    outbox_parked.reason,
    outbox_parked.message
   FROM rowlock.outbox_parked
  ORDER BY outbox_parked.id;


--
-- Name: VIEW v_outbox_parked; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_outbox_parked IS 'The outbox rows that the relay cannot write';


--
-- Name: v_outbox_relay; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_outbox_relay AS
 SELECT outbox_relay.cluster_id,
    outbox_relay.node_id,
    (outbox_relay.lease_until > clock_timestamp()) AS alive,
    outbox_relay.lease_until
   FROM rowlock.outbox_relay;


--
-- Name: VIEW v_outbox_relay; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_outbox_relay IS 'The node that relays this outbox, or did so last';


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
-- Name: v_positions; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_positions AS
 SELECT p.group_id,
    t.name AS topic,
    p.partition_index AS partition,
    p.committed_offset AS next_offset,
    p.leader_epoch,
    p.committed_at AS updated_at,
    p.topic_id
   FROM (rowlock.current_position p
     JOIN rowlock.topic t USING (topic_id))
  ORDER BY p.group_id, t.name, p.partition_index;


--
-- Name: VIEW v_positions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_positions IS 'The committed offsets that rowlock.consume controls';


--
-- Name: v_quotas; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_quotas WITH (security_barrier='true') AS
 SELECT
        CASE entry.key[1]
            WHEN ''::text THEN NULL::text
            WHEN '*'::text THEN '<default>'::text
            ELSE substr(entry.key[1], 2)
        END AS user_name,
        CASE entry.key[2]
            WHEN ''::text THEN NULL::text
            WHEN '*'::text THEN '<default>'::text
            ELSE substr(entry.key[2], 2)
        END AS client_id,
        CASE entry.key[3]
            WHEN ''::text THEN NULL::text
            WHEN '*'::text THEN '<default>'::text
            ELSE substr(entry.key[3], 2)
        END AS ip,
    entry.key[4] AS quota,
    (entry.value[1])::double precision AS value,
    entry.changed_at
   FROM rowlock.entry
  WHERE (entry.kind = 'quota'::text)
  ORDER BY
        CASE entry.key[1]
            WHEN ''::text THEN NULL::text
            WHEN '*'::text THEN '<default>'::text
            ELSE substr(entry.key[1], 2)
        END,
        CASE entry.key[2]
            WHEN ''::text THEN NULL::text
            WHEN '*'::text THEN '<default>'::text
            ELSE substr(entry.key[2], 2)
        END,
        CASE entry.key[3]
            WHEN ''::text THEN NULL::text
            WHEN '*'::text THEN '<default>'::text
            ELSE substr(entry.key[3], 2)
        END, entry.key[4];


--
-- Name: VIEW v_quotas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_quotas IS 'Every client quota';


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
-- Name: v_restored_transactions; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_restored_transactions AS
 SELECT p.transactional_id,
    r.producer_id,
    r.producer_epoch,
    t.name AS topic,
    r.partition_index AS partition,
    r.first_offset,
    r.outcome,
    (r.outcome = 'ABORTED'::text) AS possibly_partial,
    p.state AS restored_state,
    r.changed_at
   FROM ((rowlock.restored_transaction r
     JOIN rowlock.topic t USING (topic_id))
     LEFT JOIN rowlock.restored_producer p USING (producer_id))
  ORDER BY r.producer_id, t.name, r.partition_index, r.first_offset;


--
-- Name: VIEW v_restored_transactions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_restored_transactions IS 'Transactions that were open when this database was restored, and their outcomes';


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
-- Name: v_share_partitions; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_share_partitions AS
 SELECT s.group_id,
    t.name AS topic,
    s.partition_index AS partition,
    NULLIF(s.start_offset, '-1'::integer) AS start_offset,
    s.completed_count AS completed_records,
    p.high_watermark,
        CASE
            WHEN ((s.start_offset >= 0) AND (p.high_watermark IS NOT NULL)) THEN GREATEST(((p.high_watermark - s.start_offset) - s.completed_count), (0)::bigint)
            ELSE NULL::bigint
        END AS lag,
    s.updated_at,
    p.reported_at,
    s.topic_id
   FROM ((rowlock.share_partition s
     JOIN rowlock.topic t USING (topic_id))
     LEFT JOIN rowlock.partition_progress p USING (topic_id, partition_index))
  ORDER BY s.group_id, t.name, s.partition_index;


--
-- Name: VIEW v_share_partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_share_partitions IS 'The start offset and lag of each share group in each partition';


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
-- Name: v_transactions; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_transactions AS
 SELECT t.transactional_id,
    t.transaction_number,
    t.state,
    to_timestamp((((t.started_at_ms)::numeric / 1000.0))::double precision) AS started_at,
    (clock_timestamp() - to_timestamp((((t.started_at_ms)::numeric / 1000.0))::double precision)) AS age,
    ((t.timeout_ms)::double precision * '00:00:00.001'::interval) AS timeout,
    ARRAY( SELECT ((topic.name || '-'::text) || p.partition_index)
           FROM (UNNEST(t.topic_ids, t.partition_indexes) p(topic_id, partition_index)
             JOIN rowlock.topic USING (topic_id))
          ORDER BY topic.name, p.partition_index) AS partitions,
    ARRAY( SELECT DISTINCT o.group_id
           FROM rowlock.pending_offset o
          WHERE (o.producer_id = t.producer_id)
          ORDER BY o.group_id) AS groups,
    t.producer_id,
    t.producer_epoch,
    s.node_id AS coordinator,
    r.requested_at AS abort_requested_at
   FROM ((rowlock.producer_transaction t
     JOIN rowlock.coordinator_slot s USING (slot))
     LEFT JOIN rowlock.abort_request r USING (transactional_id, producer_id, transaction_number))
  WHERE (t.state = ANY (ARRAY['Ongoing'::text, 'PrepareCommit'::text, 'PrepareAbort'::text]))
  ORDER BY t.started_at_ms;


--
-- Name: VIEW v_transactions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_transactions IS 'Transactions that are open, or whose markers may be missing, oldest first';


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
-- Name: v_users; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_users WITH (security_barrier='true') AS
 SELECT entry.key[1] AS username,
    entry.key[2] AS mechanism,
    (entry.value[1])::integer AS iterations,
    entry.changed_at
   FROM rowlock.entry
  WHERE (entry.kind = 'scram-credential'::text)
  ORDER BY entry.key[1], entry.key[2];


--
-- Name: VIEW v_users; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_users IS 'One row for each SCRAM credential, without secrets';


--
-- Data for Name: abort_request; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: change; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.change VALUES (1, '{1}', '{}', '{}', false, '2026-12-27 00:21:08.181216+00', false, '{}', false, '896cdac2-e255-4783-a934-891631be7e5d', '{authenticating-node,cluster-secret,feature,node-features}', '\x01');
INSERT INTO rowlock.change VALUES (2, '{}', '{}', '{}', false, '2026-12-27 00:21:13.188524+00', false, '{}', false, '444a4e0f-4494-4253-b48f-41c3425446a8', '{scram-credential,scram-decoy-key}', '\x01');
INSERT INTO rowlock.change VALUES (3, '{}', '{}', '{}', false, '2026-12-27 00:21:17.080514+00', true, '{}', false, '644d72fa-2789-490b-8d29-a4ab735548bb', '{}', '\x01');
INSERT INTO rowlock.change VALUES (4, '{}', '{}', '{}', false, '2026-12-27 00:21:17.277337+00', true, '{}', false, 'ea0a81b6-8df7-4a0c-aab1-f967f30e301a', '{}', '\x01');
INSERT INTO rowlock.change VALUES (5, '{}', '{0b81adc4-7890-4d36-ab3e-83583d63a0e2,8eddb03e-9c7e-4819-8816-dddf7870a5e5,2f4390d7-2568-4c7a-bfd7-330efd52c3a6,4f80c790-7ca1-4cab-bd1b-2e7977fbe79d}', '{}', false, '2026-12-27 00:21:17.712457+00', false, '{}', false, 'b9b83d20-15b5-44b9-9975-ce2c66d6dfb0', '{}', '\x01');
INSERT INTO rowlock.change VALUES (6, '{}', '{}', '{}', false, '2026-12-27 00:21:19.754377+00', false, '{}', false, '8cd488f5-800f-4fdf-9554-a9e816d775e5', '{}', '\x01');
INSERT INTO rowlock.change VALUES (7, '{}', '{}', '{}', false, '2026-12-27 00:21:38.696455+00', false, '{}', false, '4c3aedcd-aab6-4cf9-b2f6-0e51a2f064e5', '{scram-credential}', '\x01');
INSERT INTO rowlock.change VALUES (8, '{}', '{}', '{}', false, '2026-12-27 00:21:39.195009+00', false, '{}', false, '8d12d66c-93f5-482a-9456-868cb52bb04f', '{scram-credential}', '\x01');
INSERT INTO rowlock.change VALUES (9, '{}', '{}', '{}', false, '2026-12-27 00:21:39.416014+00', false, '{}', false, '1d073fab-38a8-4113-9637-ef0a4ebf1622', '{acl}', '\x01');
INSERT INTO rowlock.change VALUES (10, '{}', '{}', '{}', false, '2026-12-27 00:21:39.635654+00', false, '{}', false, 'caf585ca-78e9-4dd2-9c6e-2837360c6c4c', '{quota}', '\x01');
INSERT INTO rowlock.change VALUES (11, '{}', '{20a9b162-1aff-40f7-8bc2-e0a259857b95}', '{}', false, '2026-12-27 00:21:39.751553+00', false, '{}', false, 'af072a25-b811-4108-8dad-9d905327deed', '{}', '\x01');
INSERT INTO rowlock.change VALUES (12, '{}', '{a1586800-0da9-4b7b-913a-63525a9b4428}', '{}', false, '2026-12-27 00:21:42.21706+00', false, '{}', false, 'a92c06e7-33b1-48a5-9970-0c5ed266c6c2', '{}', '\x01');
INSERT INTO rowlock.change VALUES (13, '{}', '{}', '{}', false, '2026-12-27 00:21:42.772865+00', false, '{}', false, '51840905-4fc9-4fe4-b2fa-4e26b12bb599', '{group-config}', '\x01');
INSERT INTO rowlock.change VALUES (14, '{}', '{}', '{}', false, '2026-12-27 00:21:42.884199+00', false, '{}', false, '37673a72-53ba-4b2e-a8e3-9444531d07d1', '{group-config}', '\x01');
INSERT INTO rowlock.change VALUES (15, '{}', '{}', '{}', false, '2026-12-27 00:21:43.011891+00', false, '{}', false, '58efc12b-ecc0-48c6-af3c-f828427421a3', '{group-config}', '\x01');
INSERT INTO rowlock.change VALUES (16, '{}', '{b544e7c4-7e9e-4477-9257-af4807c633d2}', '{}', false, '2026-12-27 00:22:13.987535+00', false, '{}', false, '99c00db4-863f-4d90-b9fe-298987c43438', '{}', '\x01');
INSERT INTO rowlock.change VALUES (17, '{}', '{}', '{}', false, '2026-12-27 00:22:14.120053+00', false, '{}', false, 'fbecc288-7d3a-4774-b0d2-4ec77fe7655c', '{acl}', '\x01');
INSERT INTO rowlock.change VALUES (18, '{}', '{85c0470e-ec41-41a9-b188-e4d76178c4a7}', '{}', false, '2026-12-27 00:22:15.632573+00', false, '{}', false, 'f7169e2e-21ff-4ee7-8a71-94cbbaeecb5c', '{}', '\x01');
INSERT INTO rowlock.change VALUES (19, '{}', '{}', '{}', false, '2026-12-27 00:22:15.746046+00', false, '{}', false, 'ea78ea79-691c-46f1-b53e-f653ba5109d5', '{acl}', '\x01');
INSERT INTO rowlock.change VALUES (20, '{}', '{27f61a74-602a-4703-a371-202460468f1d}', '{}', false, '2026-12-27 00:22:20.713151+00', false, '{}', false, '39b0f1af-1d54-413c-82ba-b6f082c25729', '{}', '\x01');


--
-- Data for Name: cluster; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.cluster VALUES (1, 'IZjAKGgdSXSUjY-br0DnLw', 20, 1, 'e7f2aa46-d54d-4160-91b0-2d30ff4d655c', 0);


--
-- Data for Name: committed_offset; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.committed_offset VALUES ('set-by-admin', '2f4390d7-2568-4c7a-bfd7-330efd52c3a6', 0, 6, -1, '', '2026-12-27 00:21:31.487149+00', NULL, 6, '2026-12-27 00:21:31.487149+00');
INSERT INTO rowlock.committed_offset VALUES ('billing', '8eddb03e-9c7e-4819-8816-dddf7870a5e5', 0, 7, 0, 'größe', '2026-12-27 00:21:35.670902+00', NULL, NULL, NULL);
INSERT INTO rowlock.committed_offset VALUES ('unlisted-pipeline', '8eddb03e-9c7e-4819-8816-dddf7870a5e5', 0, 3, -1, '', '2026-12-27 00:21:40.905095+00', NULL, NULL, NULL);
INSERT INTO rowlock.committed_offset VALUES ('empty-classic', 'a1586800-0da9-4b7b-913a-63525a9b4428', 0, 4, 0, '', '2026-12-27 00:21:46.466333+00', NULL, NULL, NULL);
INSERT INTO rowlock.committed_offset VALUES ('empty-consumer', 'a1586800-0da9-4b7b-913a-63525a9b4428', 0, 4, 0, '', '2026-12-27 00:21:49.199918+00', NULL, NULL, NULL);
INSERT INTO rowlock.committed_offset VALUES ('empty-streams', 'a1586800-0da9-4b7b-913a-63525a9b4428', 0, 4, 0, 'AgAAA7ssw9gA', '2026-12-27 00:21:54.351438+00', NULL, NULL, NULL);
INSERT INTO rowlock.committed_offset VALUES ('active-streams', 'a1586800-0da9-4b7b-913a-63525a9b4428', 0, 4, 0, 'AgAAA7ssw9gA', '2026-12-27 00:21:59.098632+00', NULL, NULL, NULL);


--
-- Data for Name: config; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.config VALUES ('broker', '', 'log.cleaner.backoff.ms', '100', '2026-12-27 00:21:17.072661+00');
INSERT INTO rowlock.config VALUES ('broker', '1', 'message.max.bytes', '2000000', '2026-12-27 00:21:17.272172+00');
INSERT INTO rowlock.config VALUES ('topic', 'orders', 'retention.ms', '-1', '2026-12-27 00:21:17.666373+00');
INSERT INTO rowlock.config VALUES ('topic', 'orders', 'index.interval.bytes', '128', '2026-12-27 00:21:17.666416+00');
INSERT INTO rowlock.config VALUES ('topic', 'orders', 'segment.ms', '25000', '2026-12-27 00:21:17.666423+00');
INSERT INTO rowlock.config VALUES ('topic', 'orders', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-27 00:21:17.666428+00');
INSERT INTO rowlock.config VALUES ('topic', 'stamped', 'message.timestamp.type', 'LogAppendTime', '2026-12-27 00:21:17.666433+00');
INSERT INTO rowlock.config VALUES ('topic', 'stamped', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-27 00:21:17.666438+00');
INSERT INTO rowlock.config VALUES ('topic', 'stamped', 'retention.ms', '-1', '2026-12-27 00:21:17.666443+00');
INSERT INTO rowlock.config VALUES ('topic', 'trimmed', 'retention.ms', '-1', '2026-12-27 00:21:17.666447+00');
INSERT INTO rowlock.config VALUES ('topic', 'trimmed', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-27 00:21:17.666451+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-27 00:21:17.666456+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'min.cleanable.dirty.ratio', '0.0', '2026-12-27 00:21:17.66646+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'segment.ms', '25000', '2026-12-27 00:21:17.666465+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'retention.ms', '-1', '2026-12-27 00:21:17.66647+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'delete.retention.ms', '3000000000000', '2026-12-27 00:21:17.666474+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'cleanup.policy', 'compact', '2026-12-27 00:21:17.666479+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-transactions', 'retention.ms', '-1', '2026-12-27 00:21:39.746996+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-transactions', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-27 00:21:39.747027+00');
INSERT INTO rowlock.config VALUES ('topic', 'jobs', 'retention.ms', '-1', '2026-12-27 00:21:42.21267+00');
INSERT INTO rowlock.config VALUES ('topic', 'jobs', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-27 00:21:42.212713+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-sql-shop', 'retention.ms', '-1', '2026-12-27 00:22:13.980069+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-sql-shop', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-27 00:22:13.980106+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-sql-cluster', 'retention.ms', '-1', '2026-12-27 00:22:15.629252+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-sql-cluster', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-27 00:22:15.629314+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-journaled', 'retention.ms', '-1', '2026-12-27 00:22:20.698858+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-journaled', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-27 00:22:20.6989+00');


--
-- Data for Name: consumer_group; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.consumer_group VALUES ('set-by-admin', 36, 'Empty', '2026-12-27 00:21:31.487228+00', NULL, 0, NULL, NULL, NULL, 'classic', NULL, NULL, NULL, NULL);
INSERT INTO rowlock.consumer_group VALUES ('billing', 59, 'Empty', '2026-12-27 00:21:35.741641+00', 'consumer', 2, NULL, NULL, '{}', 'classic', NULL, NULL, NULL, NULL);
INSERT INTO rowlock.consumer_group VALUES ('unlisted-pipeline', 57, 'Empty', '2026-12-27 00:21:40.90586+00', NULL, 0, NULL, NULL, NULL, 'classic', NULL, NULL, NULL, NULL);
INSERT INTO rowlock.consumer_group VALUES ('empty-classic', 18, 'Empty', '2026-12-27 00:21:46.479916+00', 'consumer', 2, NULL, NULL, '{}', 'classic', NULL, NULL, NULL, NULL);
INSERT INTO rowlock.consumer_group VALUES ('empty-consumer', 54, 'Empty', '2026-12-27 00:21:49.270609+00', 'consumer', 3, 'uniform', NULL, '{}', 'consumer', 3, 0, 15, '\x');
INSERT INTO rowlock.consumer_group VALUES ('empty-share', 31, 'Empty', '2026-12-27 00:21:51.097911+00', 'share', 3, 'simple', NULL, '{}', 'share', 3, 0, 15, '\x');
INSERT INTO rowlock.consumer_group VALUES ('empty-streams', 51, 'Empty', '2026-12-27 00:21:54.525828+00', 'streams', 3, 'sticky', NULL, '{}', 'streams', 3, 0, 15, '\x0000000000010100000000000000000000ffffffff010000000002023002056a6f62730101010101000000000000ff0000000000');
INSERT INTO rowlock.consumer_group VALUES ('active-consumer', 29, 'Stable', '2026-12-27 00:21:55.427143+00', 'consumer', 2, 'uniform', NULL, '{jobs}', 'consumer', 2, 9118892267715040409, 15, '\x');
INSERT INTO rowlock.consumer_group VALUES ('active-share', 24, 'Stable', '2026-12-27 00:21:55.672447+00', 'share', 2, 'simple', NULL, '{jobs}', 'share', 2, 9118892267715040409, 15, '\x');
INSERT INTO rowlock.consumer_group VALUES ('active-streams', 44, 'Stable', '2026-12-27 00:21:58.553403+00', 'streams', 2, 'sticky', NULL, '{jobs}', 'streams', 2, 9118892267715040409, 15, '\x0000000000010100000000000000000000ffffffff010000000002023002056a6f62730101010101000000000000ff0000000000');
INSERT INTO rowlock.consumer_group VALUES ('active-classic', 11, 'Stable', '2026-12-27 00:21:58.699805+00', 'consumer', 1, 'range', 'consumer-active-classic-7-19522ab0-a3a1-4181-951a-2ec1abfd3918', '{jobs}', 'classic', NULL, NULL, NULL, NULL);


--
-- Data for Name: consumer_position; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.consumer_position VALUES ('unlisted-sql-cluster', '8eddb03e-9c7e-4819-8816-dddf7870a5e5', 0, 5, NULL, 0, 0, '-infinity', '2026-12-27 00:22:16.169523+00');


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
-- Data for Name: displaced_replica; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: entry; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.entry VALUES ('node-features', '{1}', '{1,AUTO,group.version=1,rowlock.journal.version=1,rowlock.outbox.version=1,rowlock.security.version=1,rowlock.slot.version=1,rowlock.topic.config.version=1,share.version=2,streams.version=1,transaction.version=2}', '2026-12-27 00:21:07.405995+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.journal.version}', '{1}', '2026-12-27 00:21:07.408257+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.slot.version}', '{1}', '2026-12-27 00:21:07.408282+00');
INSERT INTO rowlock.entry VALUES ('feature', '{group.version}', '{1}', '2026-12-27 00:21:07.408308+00');
INSERT INTO rowlock.entry VALUES ('feature', '{transaction.version}', '{2}', '2026-12-27 00:21:07.408316+00');
INSERT INTO rowlock.entry VALUES ('feature', '{share.version}', '{2}', '2026-12-27 00:21:07.408321+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.topic.config.version}', '{1}', '2026-12-27 00:21:07.408326+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.security.version}', '{1}', '2026-12-27 00:21:07.408338+00');
INSERT INTO rowlock.entry VALUES ('feature', '{streams.version}', '{1}', '2026-12-27 00:21:07.408344+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.outbox.version}', '{1}', '2026-12-27 00:21:07.408349+00');
INSERT INTO rowlock.entry VALUES ('authenticating-node', '{1}', '{false,User:ANONYMOUS,User:admin}', '2026-12-27 00:21:07.414282+00');
INSERT INTO rowlock.entry VALUES ('cluster-secret', '{current}', '{JF8lH9VENfjrK5YW5WpxBEducuDKqWfubJsd1c5fjKw=}', '2026-12-27 00:21:07.420306+00');
INSERT INTO rowlock.entry VALUES ('scram-decoy-key', '{key}', '{XteowRKVjIWD3B0Api4waTZn7J68Um92oZkVGl33MrA=}', '2026-12-27 00:21:13.175759+00');
INSERT INTO rowlock.entry VALUES ('scram-credential', '{admin,SCRAM-SHA-512}', '{4096,YTg5anNkNmptczVnbDd5ZjVsNHlmZXczYw==,GaUt8Z2NKYZG8DGwU0TScyJlEKMSx1dtrJRQifNzLhf41pM3U9M9+PyDTtrDgf7ZoCliE/yNOzD7O3T2Qsujsg==,3KHTfiCZWvCugt5Fu1zipF+RCwENfgcMaAdUY9kVmd88vHn6vjbEayZJ5OnkPotZPpt4yQugFWZbLje/ik2RuA==}', '2026-12-27 00:21:13.181644+00');
INSERT INTO rowlock.entry VALUES ('scram-credential', '{admin,SCRAM-SHA-256}', '{4096,ajJzeDE0ZnhkaThjNGVkNDdsZHlqMmd5eg==,N4zGvsZcZQuO2+kslNiyQL2erKRuBSfbyi2bKTtl/3o=,kafpBroncqagunxiTMkfx1aBZ/XsEQFZ7L/SC70Q1xA=}', '2026-12-27 00:21:13.181685+00');
INSERT INTO rowlock.entry VALUES ('scram-credential', '{alice,SCRAM-SHA-256}', '{4096,Njgwd2FqazdvZzRucWh1bmpsbGpzZ2RxdA==,H7AFH46SnEmXdiubfK7uSZQi+qZBDU9cdeyNc8ulgDg=,fxlzMvSquhfWDkJViueGAqQ8g9mBRDEwOt+VyQ0/m0o=}', '2026-12-27 00:21:38.683404+00');
INSERT INTO rowlock.entry VALUES ('scram-credential', '{alice,SCRAM-SHA-512}', '{4096,MW9qNDh5MXE0c2c4ejU1bHBobmY3c2wzaG4=,KQ4RGuBYzG+xkNPMGl2lvms2sSSxbQvOhFph1C4R9J1IIs9lbjXEZdcTpnjCo8Pbx7XrclXIMon4F/5mQdwrvA==,OtRUfJf6YS+0nSYq4ck2VbraEeYnuqXZVsMh/vJt8bJKoWaAWqGEBgfbm7Dj758EtCIGUFv8/bWSOx2D1kkTyw==}', '2026-12-27 00:21:39.189121+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,prices,User:alice,*,READ,ALLOW}', '{}', '2026-12-27 00:21:39.414298+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,orders,User:alice,*,READ,ALLOW}', '{}', '2026-12-27 00:21:39.414339+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TRANSACTIONAL_ID,LITERAL,größe,User:alice,*,WRITE,ALLOW}', '{}', '2026-12-27 00:21:39.414351+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,PREFIXED,pri,User:alice,127.0.0.1,ALL,DENY}', '{}', '2026-12-27 00:21:39.414358+00');
INSERT INTO rowlock.entry VALUES ('acl', '{GROUP,LITERAL,*,User:alice,*,READ,ALLOW}', '{}', '2026-12-27 00:21:39.414365+00');
INSERT INTO rowlock.entry VALUES ('quota', '{"","",=192.0.2.1,connection_creation_rate}', '{20.0}', '2026-12-27 00:21:39.611775+00');
INSERT INTO rowlock.entry VALUES ('quota', '{"",=batch,"",request_percentage}', '{12.5}', '2026-12-27 00:21:39.611807+00');
INSERT INTO rowlock.entry VALUES ('quota', '{=alice,=reports,"",consumer_byte_rate}', '{2000000.0}', '2026-12-27 00:21:39.611818+00');
INSERT INTO rowlock.entry VALUES ('quota', '{=alice,"","",producer_byte_rate}', '{1000000.0}', '2026-12-27 00:21:39.611825+00');
INSERT INTO rowlock.entry VALUES ('group-config', '{empty-share,share.auto.offset.reset}', '{earliest}', '2026-12-27 00:21:42.769928+00');
INSERT INTO rowlock.entry VALUES ('group-config', '{empty-share,share.delivery.count.limit}', '{10}', '2026-12-27 00:21:42.874911+00');
INSERT INTO rowlock.entry VALUES ('group-config', '{empty-streams,streams.initial.rebalance.delay.ms}', '{0}', '2026-12-27 00:21:43.006786+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,unlisted-sql-shop,User:shop_app,*,WRITE,ALLOW}', '{}', '2026-12-27 00:22:14.108006+00');
INSERT INTO rowlock.entry VALUES ('acl', '{GROUP,LITERAL,unlisted-sql-shop,User:shop_app,*,READ,ALLOW}', '{}', '2026-12-27 00:22:14.10804+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,orders,User:shop_app,*,READ,ALLOW}', '{}', '2026-12-27 00:22:14.10805+00');
INSERT INTO rowlock.entry VALUES ('acl', '{GROUP,LITERAL,unlisted-sql-cluster,User:shop_app,*,READ,ALLOW}', '{}', '2026-12-27 00:22:15.740732+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,unlisted-sql-cluster,User:shop_app,*,WRITE,ALLOW}', '{}', '2026-12-27 00:22:15.740799+00');


--
-- Data for Name: flyway_schema_history; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.flyway_schema_history VALUES (0, NULL, '<< Flyway Schema Creation >>', 'SCHEMA', '"rowlock"', NULL, 'postgres', '2026-12-27 00:20:58.162828', 0, true);
INSERT INTO rowlock.flyway_schema_history VALUES (1, '1', 'cluster metadata', 'SQL', 'db/migration/V1__cluster_metadata.sql', 2114652267, 'postgres', '2026-12-27 00:20:58.582181', 563, true);
INSERT INTO rowlock.flyway_schema_history VALUES (2, '2', 'groups', 'SQL', 'db/migration/V2__groups.sql', -815659835, 'postgres', '2026-12-27 00:20:59.70219', 328, true);
INSERT INTO rowlock.flyway_schema_history VALUES (3, '3', 'progress and group views', 'SQL', 'db/migration/V3__progress_and_group_views.sql', 74420765, 'postgres', '2026-12-27 00:21:00.175241', 167, true);
INSERT INTO rowlock.flyway_schema_history VALUES (4, '4', 'slot tenure', 'SQL', 'db/migration/V4__slot_tenure.sql', -1438994166, 'postgres', '2026-12-27 00:21:00.457848', 27, true);
INSERT INTO rowlock.flyway_schema_history VALUES (5, '5', 'retention', 'SQL', 'db/migration/V5__retention.sql', -1805616666, 'postgres', '2026-12-27 00:21:00.56202', 122, true);
INSERT INTO rowlock.flyway_schema_history VALUES (6, '6', 'settings at run time', 'SQL', 'db/migration/V6__settings_at_run_time.sql', -1836622465, 'postgres', '2026-12-27 00:21:00.790692', 64, true);
INSERT INTO rowlock.flyway_schema_history VALUES (7, '7', 'several nodes', 'SQL', 'db/migration/V7__several_nodes.sql', -1062797242, 'postgres', '2026-12-27 00:21:00.990203', 324, true);
INSERT INTO rowlock.flyway_schema_history VALUES (8, '8', 'offline replicas', 'SQL', 'db/migration/V8__offline_replicas.sql', -1083029707, 'postgres', '2026-12-27 00:21:01.511936', 24, true);
INSERT INTO rowlock.flyway_schema_history VALUES (9, '9', 'reassignments', 'SQL', 'db/migration/V9__reassignments.sql', -1926636671, 'postgres', '2026-12-27 00:21:01.671549', 72, true);
INSERT INTO rowlock.flyway_schema_history VALUES (10, '10', 'drain plan', 'SQL', 'db/migration/V10__drain_plan.sql', -1861952331, 'postgres', '2026-12-27 00:21:01.829046', 20, true);
INSERT INTO rowlock.flyway_schema_history VALUES (11, '11', 'standby replicas', 'SQL', 'db/migration/V11__standby_replicas.sql', 2056853675, 'postgres', '2026-12-27 00:21:01.928667', 131, true);
INSERT INTO rowlock.flyway_schema_history VALUES (12, '12', 'older than before', 'SQL', 'db/migration/V12__older_than_before.sql', -1096109906, 'postgres', '2026-12-27 00:21:02.177176', 120, true);
INSERT INTO rowlock.flyway_schema_history VALUES (13, '13', 'moved before it was lost', 'SQL', 'db/migration/V13__moved_before_it_was_lost.sql', -1492195065, 'postgres', '2026-12-27 00:21:02.348647', 76, true);
INSERT INTO rowlock.flyway_schema_history VALUES (14, '14', 'silent leaders', 'SQL', 'db/migration/V14__silent_leaders.sql', -2143985296, 'postgres', '2026-12-27 00:21:02.524276', 32, true);
INSERT INTO rowlock.flyway_schema_history VALUES (15, '15', 'not without a living node', 'SQL', 'db/migration/V15__not_without_a_living_node.sql', 1599679939, 'postgres', '2026-12-27 00:21:02.610983', 21, true);
INSERT INTO rowlock.flyway_schema_history VALUES (16, '16', 'announce changes', 'SQL', 'db/migration/V16__announce_changes.sql', -315775220, 'postgres', '2026-12-27 00:21:02.683315', 20, true);


--
-- Data for Name: flyway_schema_history_2; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.flyway_schema_history_2 VALUES (1, '16', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'postgres', '2026-12-27 00:21:03.503163', 0, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (2, '17', 'displaced replicas', 'SQL', 'db/migration/V17__displaced_replicas.sql', -1542299992, 'postgres', '2026-12-27 00:21:03.837904', 42, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (3, '18', 'feature levels', 'SQL', 'db/migration/V18__feature_levels.sql', 697972985, 'postgres', '2026-12-27 00:21:03.966584', 77, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (4, '19', 'users', 'SQL', 'db/migration/V19__users.sql', 47580146, 'postgres', '2026-12-27 00:21:04.144292', 45, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (5, '20', 'acls', 'SQL', 'db/migration/V20__acls.sql', 1195662440, 'postgres', '2026-12-27 00:21:04.214911', 9, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (6, '21', 'quotas', 'SQL', 'db/migration/V21__quotas.sql', 29815700, 'postgres', '2026-12-27 00:21:04.312061', 46, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (7, '22', 'confirm access rights', 'SQL', 'db/migration/V22__confirm_access_rights.sql', -1099266381, 'postgres', '2026-12-27 00:21:04.406651', 46, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (8, '23', 'fencings', 'SQL', 'db/migration/V23__fencings.sql', -1698730508, 'postgres', '2026-12-27 00:21:04.509691', 50, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (9, '24', 'transactions', 'SQL', 'db/migration/V24__transactions.sql', -1315949757, 'postgres', '2026-12-27 00:21:04.582877', 123, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (10, '25', 'restored transactions', 'SQL', 'db/migration/V25__restored_transactions.sql', 657015284, 'postgres', '2026-12-27 00:21:04.784007', 71, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (11, '26', 'outbox', 'SQL', 'db/migration/V26__outbox.sql', -1236402053, 'postgres', '2026-12-27 00:21:04.909088', 167, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (12, '27', 'positions', 'SQL', 'db/migration/V27__positions.sql', 1971818725, 'postgres', '2026-12-27 00:21:05.231847', 115, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (13, '28', 'transaction operations', 'SQL', 'db/migration/V28__transaction_operations.sql', -1960579982, 'postgres', '2026-12-27 00:21:05.524713', 55, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (14, '29', 'large clusters', 'SQL', 'db/migration/V29__large_clusters.sql', -68890341, 'postgres', '2026-12-27 00:21:05.60736', 27, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (15, '30', 'epoch groups', 'SQL', 'db/migration/V30__epoch_groups.sql', 1126328548, 'postgres', '2026-12-27 00:21:05.687444', 83, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (16, '31', 'share state', 'SQL', 'db/migration/V31__share_state.sql', 1189371106, 'postgres', '2026-12-27 00:21:05.815582', 49, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (17, '32', 'group operations', 'SQL', 'db/migration/V32__group_operations.sql', -658977866, 'postgres', '2026-12-27 00:21:05.925683', 40, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (18, '33', 'schema registry', 'SQL', 'db/migration/V33__schema_registry.sql', -2144784624, 'postgres', '2026-12-27 00:21:06.034414', 81, true);


--
-- Data for Name: former_history; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: group_member; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.group_member VALUES ('active-streams', 0, '9sVajXirRvS0u9tQnDiapg', NULL, 'active-streams-fdb3eafd-a5bb-46a8-99e8-ed478b93e0b3-StreamThread-1-consumer', '/127.0.0.1', 1800000, 300000, '{}', '{}', '\x', '{"active:0": [0]}', 2, NULL, '{}', NULL, '{}', NULL, '{"active:0": [0]}', '{"target": [{"id": "00000000-0000-0000-0000-000000000000", "name": "active:0", "partitions": [0]}], "assigned": [{"id": "00000000-0000-0000-0000-000000000000", "name": "active:0", "epochs": [2], "partitions": [0]}], "revoking": [], "previous_epoch": 1, "awaits_partitions": false}', '\x010100000000000000000000ffffffff010000000001000000002566646233656166642d613562622d343661382d393965382d656434373862393365306233ff0100000000');
INSERT INTO rowlock.group_member VALUES ('active-classic', 0, 'consumer-active-classic-7-19522ab0-a3a1-4181-951a-2ec1abfd3918', NULL, 'consumer-active-classic-7', '/127.0.0.1', 1800000, 300000, '{range,cooperative-sticky}', '{"\\x00030000000100046a6f6273ffffffff00000000ffffffffffff","\\x00030000000100046a6f627300000004ffffffff00000000ffffffffffff"}', '\x00030000000100046a6f62730000000100000000ffffffff', '{"jobs": [0]}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO rowlock.group_member VALUES ('active-consumer', 0, 'gOc3A_wlRs6RoAjYsqVj7w', NULL, 'consumer-active-consumer-8', '/127.0.0.1', 1800000, 300000, '{}', '{}', '\x', '{"jobs": [0]}', 2, NULL, '{jobs}', NULL, '{}', NULL, '{"jobs": [0]}', '{"target": [{"id": "a1586800-0da9-4b7b-913a-63525a9b4428", "name": "jobs", "partitions": [0]}], "assigned": [{"id": "a1586800-0da9-4b7b-913a-63525a9b4428", "name": "jobs", "epochs": [2], "partitions": [0]}], "revoking": [], "previous_epoch": 0, "awaits_partitions": false}', '\x');
INSERT INTO rowlock.group_member VALUES ('active-share', 0, 'lwPn0QZeRoSKw9lwc3AEbw', NULL, 'consumer-active-share-9', '/127.0.0.1', 1800000, 0, '{}', '{}', '\x', '{"jobs": [0]}', 2, NULL, '{jobs}', NULL, '{}', NULL, '{"jobs": [0]}', '{"target": [{"id": "a1586800-0da9-4b7b-913a-63525a9b4428", "name": "jobs", "partitions": [0]}], "assigned": [{"id": "a1586800-0da9-4b7b-913a-63525a9b4428", "name": "jobs", "epochs": [2], "partitions": [0]}], "revoking": [], "previous_epoch": 0, "awaits_partitions": false}', '\x');


--
-- Data for Name: node; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.node VALUES (1, 1, '145b9838-bdaa-4390-bc23-565ac4c4dd58', NULL, '2026-12-27 00:21:08.017926+00', 'ACTIVE');


--
-- Data for Name: node_endpoint; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.node_endpoint VALUES (1, 'peer', '127.0.0.1', 21788, 'PLAINTEXT');
INSERT INTO rowlock.node_endpoint VALUES (1, 'client', '127.0.0.1', 27081, 'PLAINTEXT');
INSERT INTO rowlock.node_endpoint VALUES (1, 'secured', '127.0.0.1', 29172, 'SASL_PLAINTEXT');


--
-- Data for Name: node_lease; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.node_lease VALUES (1, 1, '2026-12-27 00:22:26.648231+00', '2026-12-27 00:22:20.648232+00', '2026-12-27 00:21:08.173969+00', false);


--
-- Data for Name: outbox; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox VALUES (3, '2026-12-27 00:22:20.543953+00', 27, 0, '', 'shop_app', 'unlisted-sql-cluster', '\x6b6579', '\x756e636f6e6669726d6564', '{unit}', '{"\\x6772c3b6c39f65"}');
INSERT INTO rowlock.outbox VALUES (4, '2026-12-27 00:22:22.081495+00', 23, 0, '', 'shop_app', 'unlisted-sql-cluster', '\x6b6579', '\x70656e64696e67', '{unit}', '{"\\x6772c3b6c39f65"}');


--
-- Data for Name: outbox_batch; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox_batch VALUES ('85c0470e-ec41-41a9-b188-e4d76178c4a7:0', 4617415995030896225, 1, 0, 1, '{3}');


--
-- Data for Name: outbox_parked; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox_parked VALUES (2, '2026-12-27 00:22:16.357332+00', 22, 1, 'shop_app', 'unlisted-sql-cluster', '\x6b6579', '\x7061726b6564', '{unit}', '{"\\x6772c3b6c39f65"}', 'UNKNOWN_PARTITION', 'Topic unlisted-sql-cluster has no partition 1', '2026-12-27 00:22:17.083082+00');


--
-- Data for Name: outbox_relay; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox_relay VALUES (true, 'IZjAKGgdSXSUjY-br0DnLw', 1, 4140887331414208187, '2026-12-27 00:18:58.638595+00', '2026-12-27 00:22:20.610751+00');


--
-- Data for Name: partition_progress; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.partition_progress VALUES ('8eddb03e-9c7e-4819-8816-dddf7870a5e5', 2, 0, 0, 0, '2026-12-27 00:21:18.882924+00');
INSERT INTO rowlock.partition_progress VALUES ('0b81adc4-7890-4d36-ab3e-83583d63a0e2', 0, 0, 0, 1, '2026-12-27 00:21:28.875029+00');
INSERT INTO rowlock.partition_progress VALUES ('4f80c790-7ca1-4cab-bd1b-2e7977fbe79d', 0, 0, 0, 41, '2026-12-27 00:21:28.875082+00');
INSERT INTO rowlock.partition_progress VALUES ('8eddb03e-9c7e-4819-8816-dddf7870a5e5', 0, 0, 0, 30, '2026-12-27 00:21:28.875091+00');
INSERT INTO rowlock.partition_progress VALUES ('8eddb03e-9c7e-4819-8816-dddf7870a5e5', 1, 0, 0, 30, '2026-12-27 00:21:28.875099+00');
INSERT INTO rowlock.partition_progress VALUES ('2f4390d7-2568-4c7a-bfd7-330efd52c3a6', 0, 0, 4, 10, '2026-12-27 00:21:33.87234+00');
INSERT INTO rowlock.partition_progress VALUES ('20a9b162-1aff-40f7-8bc2-e0a259857b95', 0, 0, 0, 6, '2026-12-27 00:21:43.853049+00');
INSERT INTO rowlock.partition_progress VALUES ('a1586800-0da9-4b7b-913a-63525a9b4428', 0, 0, 0, 4, '2026-12-27 00:21:43.853095+00');
INSERT INTO rowlock.partition_progress VALUES ('85c0470e-ec41-41a9-b188-e4d76178c4a7', 0, 0, 0, 1, '2026-12-27 00:22:18.859238+00');
INSERT INTO rowlock.partition_progress VALUES ('b544e7c4-7e9e-4477-9257-af4807c633d2', 0, 0, 0, 1, '2026-12-27 00:22:18.859274+00');


--
-- Data for Name: partition_retention; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.partition_retention VALUES ('0b81adc4-7890-4d36-ab3e-83583d63a0e2', 0, 0, 0, 1, 89, 0, 89, 1798330886549, true, -1, -1, '2026-12-27 00:21:40.469728+00');
INSERT INTO rowlock.partition_retention VALUES ('2f4390d7-2568-4c7a-bfd7-330efd52c3a6', 0, 0, 4, 1, 740, 0, 740, 4102444809000, true, -1, -1, '2026-12-27 00:21:40.470335+00');
INSERT INTO rowlock.partition_retention VALUES ('4f80c790-7ca1-4cab-bd1b-2e7977fbe79d', 0, 0, 0, 2, 441, 0, 349, 4102444839000, false, -1, -1, '2026-12-27 00:21:40.470344+00');
INSERT INTO rowlock.partition_retention VALUES ('8eddb03e-9c7e-4819-8816-dddf7870a5e5', 0, 0, 0, 3, 3170, 0, 1313, 4102444824000, true, -1, -1, '2026-12-27 00:21:40.470349+00');
INSERT INTO rowlock.partition_retention VALUES ('8eddb03e-9c7e-4819-8816-dddf7870a5e5', 1, 0, 0, 3, 3331, 0, 1397, 4102444825000, true, -1, -1, '2026-12-27 00:21:40.470353+00');


--
-- Data for Name: pending_offset; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.pending_offset VALUES ('unlisted-pipeline', '8eddb03e-9c7e-4819-8816-dddf7870a5e5', 0, 9, 5, -1, '', '2026-12-27 00:21:42.040439+00');


--
-- Data for Name: position_reset; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: producer_id; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.producer_id VALUES (1, 1000);


--
-- Data for Name: producer_transaction; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.producer_transaction VALUES ('open', 10, 1, 9, 0, 9, -1, 900000, 'Ongoing', 1, false, '{20a9b162-1aff-40f7-8bc2-e0a259857b95}', '{0}', 1798330901854, 1798330901854);
INSERT INTO rowlock.producer_transaction VALUES ('committed', 60, 1, 7, 1, 7, 0, 900000, 'CompleteCommit', 1, true, '{}', '{}', 1798330900433, 1798330901135);
INSERT INTO rowlock.producer_transaction VALUES ('aborted', 15, 1, 8, 1, 8, 0, 900000, 'CompleteAbort', 1, true, '{}', '{}', 1798330901395, 1798330901591);


--
-- Data for Name: recovering_partition; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: refusal; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: registry_head; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.registry_head VALUES (true, 13, 30571625823246);


--
-- Data for Name: registry_schema; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.registry_schema VALUES (1, '428a882de6ce8a9e36faaf29e022e80fb78f5d7079bc577bf7de719e637e00a0', 'AVRO', '{"type":"record","name":"Order","fields":[{"name":"id","type":"int"}]}', '[]', 1798330926998, 1);
INSERT INTO rowlock.registry_schema VALUES (2, 'f0b8dfcfe5183084ef0eb9efda10864bbc97d9e1ab8e6e4ec86930deb9412b2b', 'AVRO', '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}', '[]', 1798330927305, 2);
INSERT INTO rowlock.registry_schema VALUES (3, 'a8ce5a00559ffdf3dcd53a6267a53ecb315221e3a0b989737c403361af0949e5', 'JSON', '{"type":"object","properties":{"price":{"type":"number"}}}', '[]', 1798330928632, 3);
INSERT INTO rowlock.registry_schema VALUES (4, '17a75df7698acd60d882ea5f74ae4c9e8be5889466cbadaa962c9b0a0a3e25a4', 'PROTOBUF', 'syntax = "proto3";

message Money {
  int64 cents = 1;
}
', '[]', 1798330930886, 4);
INSERT INTO rowlock.registry_schema VALUES (5, '62fd0f8187b8f70fd58d10bd77cd035dc4f9b9acbfbb4152b00449f4fbdba2f2', 'PROTOBUF', 'syntax = "proto3";

import "money.proto";

message Invoice {
  Money total = 1;
}
', '[{"name":"money.proto","subject":"money","version":1}]', 1798330931931, 5);
INSERT INTO rowlock.registry_schema VALUES (6, '5a3231f2ecd446ee06f2cbccda521a1235e7e4beef4b6e118996d4fe06bb439a', 'AVRO', '"string"', '[]', 1798330932170, 6);
INSERT INTO rowlock.registry_schema VALUES (7, 'dc95cd7195194f0938596b08143c5733d0668d292ee92f219b0201e09873470d', NULL, NULL, NULL, 1798330933110, 10);


--
-- Data for Name: registry_settings; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.registry_settings VALUES ('', 'BACKWARD_TRANSITIVE', NULL, NULL, 1798330933305, 11);
INSERT INTO rowlock.registry_settings VALUES ('prices-value', 'FULL', NULL, NULL, 1798330933569, 12);
INSERT INTO rowlock.registry_settings VALUES ('money', NULL, NULL, 'READONLY', 1798330933793, 13);


--
-- Data for Name: registry_version; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.registry_version VALUES ('orders-value', 1, 1, 'LIVE', 1798330926998, 1);
INSERT INTO rowlock.registry_version VALUES ('orders-value', 2, 2, 'LIVE', 1798330927305, 2);
INSERT INTO rowlock.registry_version VALUES ('prices-value', 1, 3, 'LIVE', 1798330928632, 3);
INSERT INTO rowlock.registry_version VALUES ('money', 1, 4, 'LIVE', 1798330930886, 4);
INSERT INTO rowlock.registry_version VALUES ('invoices-value', 1, 5, 'LIVE', 1798330931931, 5);
INSERT INTO rowlock.registry_version VALUES ('soft-deleted', 1, 6, 'DELETED', 1798330932685, 8);
INSERT INTO rowlock.registry_version VALUES ('deleted', 1, 7, 'PURGED', 1798330933110, 10);


--
-- Data for Name: replica_report; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: restored_producer; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: restored_transaction; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: searched_node; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: share_partition; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.share_partition VALUES ('empty-share', 'a1586800-0da9-4b7b-913a-63525a9b4428', 0, 0, 5963579533754976, 2, 1, 0, '{{1,1,0,1},{2,2,4,0},{3,3,2,0}}', 2, '2026-12-27 00:21:50.95006+00');
INSERT INTO rowlock.share_partition VALUES ('active-share', 'a1586800-0da9-4b7b-913a-63525a9b4428', 0, 0, 3818466259777388, 1, 4, 0, '{}', 0, '2026-12-27 00:21:55.814916+00');


--
-- Data for Name: silence; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: topic; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.topic VALUES ('8eddb03e-9c7e-4819-8816-dddf7870a5e5', 'orders', false, '2026-12-27 00:21:17.639997+00');
INSERT INTO rowlock.topic VALUES ('2f4390d7-2568-4c7a-bfd7-330efd52c3a6', 'trimmed', false, '2026-12-27 00:21:17.64028+00');
INSERT INTO rowlock.topic VALUES ('0b81adc4-7890-4d36-ab3e-83583d63a0e2', 'stamped', false, '2026-12-27 00:21:17.64029+00');
INSERT INTO rowlock.topic VALUES ('4f80c790-7ca1-4cab-bd1b-2e7977fbe79d', 'prices', false, '2026-12-27 00:21:17.640294+00');
INSERT INTO rowlock.topic VALUES ('20a9b162-1aff-40f7-8bc2-e0a259857b95', 'unlisted-transactions', false, '2026-12-27 00:21:39.744098+00');
INSERT INTO rowlock.topic VALUES ('a1586800-0da9-4b7b-913a-63525a9b4428', 'jobs', false, '2026-12-27 00:21:42.200468+00');
INSERT INTO rowlock.topic VALUES ('b544e7c4-7e9e-4477-9257-af4807c633d2', 'unlisted-sql-shop', false, '2026-12-27 00:22:13.977754+00');
INSERT INTO rowlock.topic VALUES ('85c0470e-ec41-41a9-b188-e4d76178c4a7', 'unlisted-sql-cluster', false, '2026-12-27 00:22:15.618957+00');
INSERT INTO rowlock.topic VALUES ('27f61a74-602a-4703-a371-202460468f1d', 'unlisted-journaled', false, '2026-12-27 00:22:20.692852+00');


--
-- Data for Name: topic_partition; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.topic_partition VALUES ('8eddb03e-9c7e-4819-8816-dddf7870a5e5', 0, 1, 0, 0, '{1}', '{1}', 5, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('8eddb03e-9c7e-4819-8816-dddf7870a5e5', 1, 1, 0, 0, '{1}', '{1}', 5, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('8eddb03e-9c7e-4819-8816-dddf7870a5e5', 2, 1, 0, 0, '{1}', '{1}', 5, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('2f4390d7-2568-4c7a-bfd7-330efd52c3a6', 0, 1, 0, 0, '{1}', '{1}', 5, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('0b81adc4-7890-4d36-ab3e-83583d63a0e2', 0, 1, 0, 0, '{1}', '{1}', 5, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('4f80c790-7ca1-4cab-bd1b-2e7977fbe79d', 0, 1, 0, 0, '{1}', '{1}', 5, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('20a9b162-1aff-40f7-8bc2-e0a259857b95', 0, 1, 0, 0, '{1}', '{1}', 11, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('a1586800-0da9-4b7b-913a-63525a9b4428', 0, 1, 0, 0, '{1}', '{1}', 12, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('b544e7c4-7e9e-4477-9257-af4807c633d2', 0, 1, 0, 0, '{1}', '{1}', 16, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('85c0470e-ec41-41a9-b188-e4d76178c4a7', 0, 1, 0, 0, '{1}', '{1}', 18, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('27f61a74-602a-4703-a371-202460468f1d', 0, 1, 0, 0, '{1}', '{1}', 20, NULL, '{}', NULL, NULL, 1, NULL);


--
-- Data for Name: transaction_writer; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.transaction_writer VALUES ('0f0f55c2-a320-49ec-86bd-6440ec2998a2', 10);


--
-- Data for Name: unclean_election; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Name: outbox_id; Type: SEQUENCE SET; Schema: rowlock; Owner: -
--

SELECT pg_catalog.setval('rowlock.outbox_id', 4, true);


--
-- Name: abort_request abort_request_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.abort_request
    ADD CONSTRAINT abort_request_pkey PRIMARY KEY (transactional_id);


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
-- Name: consumer_position consumer_position_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.consumer_position
    ADD CONSTRAINT consumer_position_pkey PRIMARY KEY (group_id, topic_id, partition_index);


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
-- Name: displaced_replica displaced_replica_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.displaced_replica
    ADD CONSTRAINT displaced_replica_pkey PRIMARY KEY (topic_id, partition_index, node_id);


--
-- Name: entry entry_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.entry
    ADD CONSTRAINT entry_pkey PRIMARY KEY (kind, key);


--
-- Name: flyway_schema_history_2 flyway_schema_history_2_pk; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.flyway_schema_history_2
    ADD CONSTRAINT flyway_schema_history_2_pk PRIMARY KEY (installed_rank);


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
-- Name: outbox_batch outbox_batch_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.outbox_batch
    ADD CONSTRAINT outbox_batch_pkey PRIMARY KEY (lane);


--
-- Name: outbox_parked outbox_parked_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.outbox_parked
    ADD CONSTRAINT outbox_parked_pkey PRIMARY KEY (id);


--
-- Name: outbox outbox_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (lane, id);


--
-- Name: outbox_relay outbox_relay_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.outbox_relay
    ADD CONSTRAINT outbox_relay_pkey PRIMARY KEY (singleton);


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
-- Name: pending_offset pending_offset_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.pending_offset
    ADD CONSTRAINT pending_offset_pkey PRIMARY KEY (group_id, topic_id, partition_index, producer_id);


--
-- Name: position_reset position_reset_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.position_reset
    ADD CONSTRAINT position_reset_pkey PRIMARY KEY (group_id, topic_id, partition_index);


--
-- Name: producer_id producer_id_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.producer_id
    ADD CONSTRAINT producer_id_pkey PRIMARY KEY (id);


--
-- Name: producer_transaction producer_transaction_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.producer_transaction
    ADD CONSTRAINT producer_transaction_pkey PRIMARY KEY (transactional_id);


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
-- Name: registry_head registry_head_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.registry_head
    ADD CONSTRAINT registry_head_pkey PRIMARY KEY (single);


--
-- Name: registry_schema registry_schema_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.registry_schema
    ADD CONSTRAINT registry_schema_pkey PRIMARY KEY (id);


--
-- Name: registry_settings registry_settings_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.registry_settings
    ADD CONSTRAINT registry_settings_pkey PRIMARY KEY (subject);


--
-- Name: registry_version registry_version_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.registry_version
    ADD CONSTRAINT registry_version_pkey PRIMARY KEY (subject, version);


--
-- Name: replica_report replica_report_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.replica_report
    ADD CONSTRAINT replica_report_pkey PRIMARY KEY (topic_id, partition_index, node_id);


--
-- Name: restored_producer restored_producer_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.restored_producer
    ADD CONSTRAINT restored_producer_pkey PRIMARY KEY (producer_id);


--
-- Name: restored_transaction restored_transaction_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.restored_transaction
    ADD CONSTRAINT restored_transaction_pkey PRIMARY KEY (producer_id, topic_id, partition_index, first_offset);


--
-- Name: searched_node searched_node_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.searched_node
    ADD CONSTRAINT searched_node_pkey PRIMARY KEY (node_id);


--
-- Name: share_partition share_partition_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.share_partition
    ADD CONSTRAINT share_partition_pkey PRIMARY KEY (group_id, topic_id, partition_index);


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
-- Name: transaction_writer transaction_writer_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.transaction_writer
    ADD CONSTRAINT transaction_writer_pkey PRIMARY KEY (writer_id);


--
-- Name: unclean_election unclean_election_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.unclean_election
    ADD CONSTRAINT unclean_election_pkey PRIMARY KEY (topic_id, partition_index, leader_epoch);


--
-- Name: committed_offset_topic; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX committed_offset_topic ON rowlock.committed_offset USING btree (topic_id);


--
-- Name: consumer_group_slot; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX consumer_group_slot ON rowlock.consumer_group USING btree (slot);


--
-- Name: consumer_position_partition; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX consumer_position_partition ON rowlock.consumer_position USING btree (topic_id, partition_index);


--
-- Name: flyway_schema_history_2_s_idx; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX flyway_schema_history_2_s_idx ON rowlock.flyway_schema_history_2 USING btree (success);


--
-- Name: flyway_schema_history_s_idx; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX flyway_schema_history_s_idx ON rowlock.flyway_schema_history USING btree (success);


--
-- Name: pending_offset_producer; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX pending_offset_producer ON rowlock.pending_offset USING btree (producer_id);


--
-- Name: producer_transaction_last_producer; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX producer_transaction_last_producer ON rowlock.producer_transaction USING btree (last_producer_id);


--
-- Name: producer_transaction_producer; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX producer_transaction_producer ON rowlock.producer_transaction USING btree (producer_id);


--
-- Name: producer_transaction_slot; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX producer_transaction_slot ON rowlock.producer_transaction USING btree (slot);


--
-- Name: registry_schema_revision_idx; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX registry_schema_revision_idx ON rowlock.registry_schema USING btree (revision);


--
-- Name: registry_settings_revision_idx; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX registry_settings_revision_idx ON rowlock.registry_settings USING btree (revision);


--
-- Name: registry_version_revision_idx; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX registry_version_revision_idx ON rowlock.registry_version USING btree (revision);


--
-- Name: share_partition_topic; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX share_partition_topic ON rowlock.share_partition USING btree (topic_id);


--
-- Name: topic_collision_name; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE UNIQUE INDEX topic_collision_name ON rowlock.topic USING btree (replace(name, '.'::text, '_'::text));


--
-- Name: cluster announce_change; Type: TRIGGER; Schema: rowlock; Owner: -
--

CREATE TRIGGER announce_change AFTER UPDATE OF metadata_version ON rowlock.cluster FOR EACH STATEMENT EXECUTE FUNCTION rowlock.announce_change();


--
-- Name: coordinator_slot announce_slots; Type: TRIGGER; Schema: rowlock; Owner: -
--

CREATE TRIGGER announce_slots AFTER INSERT OR UPDATE ON rowlock.coordinator_slot FOR EACH ROW EXECUTE FUNCTION rowlock.announce_slots();


--
-- Name: topic_partition record_unclean_election; Type: TRIGGER; Schema: rowlock; Owner: -
--

CREATE TRIGGER record_unclean_election AFTER UPDATE OF leader ON rowlock.topic_partition FOR EACH ROW WHEN (((new.leader <> COALESCE(old.leader, '-1'::integer)) AND (new.leader <> ALL ((old.in_sync_replicas || old.standby_replicas))))) EXECUTE FUNCTION rowlock.record_unclean_election();


--
-- Name: node require_declared_features; Type: TRIGGER; Schema: rowlock; Owner: -
--

CREATE TRIGGER require_declared_features BEFORE INSERT OR UPDATE OF broker_epoch ON rowlock.node FOR EACH ROW EXECUTE FUNCTION rowlock.require_declared_features();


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
-- Name: displaced_replica displaced_replica_topic_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.displaced_replica
    ADD CONSTRAINT displaced_replica_topic_id_fkey FOREIGN KEY (topic_id) REFERENCES rowlock.topic(topic_id) ON DELETE CASCADE;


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
-- Name: pending_offset pending_offset_group_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.pending_offset
    ADD CONSTRAINT pending_offset_group_id_fkey FOREIGN KEY (group_id) REFERENCES rowlock.consumer_group(group_id) ON DELETE CASCADE;


--
-- Name: pending_offset pending_offset_topic_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.pending_offset
    ADD CONSTRAINT pending_offset_topic_id_fkey FOREIGN KEY (topic_id) REFERENCES rowlock.topic(topic_id) ON DELETE CASCADE;


--
-- Name: position_reset position_reset_group_id_topic_id_partition_index_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.position_reset
    ADD CONSTRAINT position_reset_group_id_topic_id_partition_index_fkey FOREIGN KEY (group_id, topic_id, partition_index) REFERENCES rowlock.consumer_position(group_id, topic_id, partition_index) ON DELETE CASCADE;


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
-- Name: share_partition share_partition_topic_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.share_partition
    ADD CONSTRAINT share_partition_topic_id_fkey FOREIGN KEY (topic_id) REFERENCES rowlock.topic(topic_id) ON DELETE CASCADE;


--
-- Name: topic_partition topic_partition_topic_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.topic_partition
    ADD CONSTRAINT topic_partition_topic_id_fkey FOREIGN KEY (topic_id) REFERENCES rowlock.topic(topic_id) ON DELETE CASCADE;


--
-- Name: unclean_election unclean_election_topic_id_partition_index_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.unclean_election
    ADD CONSTRAINT unclean_election_topic_id_partition_index_fkey FOREIGN KEY (topic_id, partition_index) REFERENCES rowlock.topic_partition(topic_id, partition_index) ON DELETE CASCADE;


--
-- Name: SCHEMA rowlock; Type: ACL; Schema: -; Owner: -
--

GRANT USAGE ON SCHEMA rowlock TO shop_app;


--
-- Name: FUNCTION consume("group" text, topic text, partition integer, "offset" bigint, expected bigint, topic_id uuid, leader_epoch integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.consume("group" text, topic text, partition integer, "offset" bigint, expected bigint, topic_id uuid, leader_epoch integer) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.consume("group" text, topic text, partition integer, "offset" bigint, expected bigint, topic_id uuid, leader_epoch integer) TO shop_app;


--
-- Name: FUNCTION discard_parked(id bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.discard_parked(id bigint) FROM PUBLIC;


--
-- Name: FUNCTION grant_access(role_name name); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.grant_access(role_name name) FROM PUBLIC;


--
-- Name: FUNCTION outbox_claim(cluster text, node integer, new_token bigint, lease_ms bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_claim(cluster text, node integer, new_token bigint, lease_ms bigint) FROM PUBLIC;


--
-- Name: FUNCTION outbox_headers(headers jsonb, OUT header_keys text[], OUT header_values bytea[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_headers(headers jsonb, OUT header_keys text[], OUT header_values bytea[]) FROM PUBLIC;


--
-- Name: FUNCTION outbox_lanes(); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_lanes() FROM PUBLIC;


--
-- Name: FUNCTION outbox_read(lanes text[], rows_max integer, bytes_max integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_read(lanes text[], rows_max integer, bytes_max integer) FROM PUBLIC;


--
-- Name: FUNCTION outbox_write(expected_token bigint, lease_ms bigint, park_ids bigint[], park_lanes text[], park_reasons text[], park_messages text[], finished_lanes text[], cancelled_lanes text[], released_lanes text[], hold_ids bigint[], hold_lanes text[], batch_lanes text[], producer_ids bigint[], producer_epochs integer[], leader_epochs integer[], high_watermarks bigint[], batch_rows text[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_write(expected_token bigint, lease_ms bigint, park_ids bigint[], park_lanes text[], park_reasons text[], park_messages text[], finished_lanes text[], cancelled_lanes text[], released_lanes text[], hold_ids bigint[], hold_lanes text[], batch_lanes text[], producer_ids bigint[], producer_epochs integer[], leader_epochs integer[], high_watermarks bigint[], batch_rows text[]) FROM PUBLIC;


--
-- Name: FUNCTION position_admits(label text, next_offset bigint, position_epoch integer, max_epoch integer, record_offset bigint, record_epoch integer, expected bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.position_admits(label text, next_offset bigint, position_epoch integer, max_epoch integer, record_offset bigint, record_epoch integer, expected bigint) FROM PUBLIC;


--
-- Name: FUNCTION position_check_key(group_id text, topic text, partition_index integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.position_check_key(group_id text, topic text, partition_index integer) FROM PUBLIC;


--
-- Name: FUNCTION produce(topic text, key bytea, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.produce(topic text, key bytea, value bytea, headers jsonb, partition integer) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.produce(topic text, key bytea, value bytea, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key bytea, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.produce(topic text, key bytea, value text, headers jsonb, partition integer) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.produce(topic text, key bytea, value text, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key text, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.produce(topic text, key text, value bytea, headers jsonb, partition integer) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.produce(topic text, key text, value bytea, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key text, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.produce(topic text, key text, value text, headers jsonb, partition integer) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.produce(topic text, key text, value text, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION retry_parked(id bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.retry_parked(id bigint) FROM PUBLIC;


--
-- Name: FUNCTION session_may_read(resource_type text, resource_name text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.session_may_read(resource_type text, resource_name text) FROM PUBLIC;


--
-- PostgreSQL database dump complete
--


-- Not part of the dump: the transactions start when this file is loaded, so that the open one has not timed out.
UPDATE rowlock.producer_transaction
SET started_at_ms = extract(epoch FROM now()) * 1000, updated_at_ms = extract(epoch FROM now()) * 1000;
