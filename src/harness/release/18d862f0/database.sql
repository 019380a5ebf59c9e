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
-- Name: cancel(text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.cancel(id text) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    creator text;
BEGIN
    DELETE FROM rowlock.scheduled AS s WHERE s.id = cancel.id COLLATE "C" RETURNING s.role_name INTO creator;
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    PERFORM rowlock.check_creator(creator, format('The scheduled record "%s"', id));
    RETURN true;
END
$$;


--
-- Name: FUNCTION cancel(id text); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.cancel(id text) IS 'Removes a scheduled record. False if none with this id is pending';


--
-- Name: check_creator(text, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.check_creator(creator text, subject text) RETURNS void
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    IF creator <> session_user AND to_regclass('rowlock.cluster') IS NOT NULL AND NOT pg_has_role(session_user, current_user, 'MEMBER')
        AND NOT EXISTS (SELECT FROM pg_roles WHERE rolname = creator AND pg_has_role(session_user, oid, 'MEMBER')) THEN
        RAISE EXCEPTION '% belongs to another role than "%"', subject, session_user
            USING ERRCODE = 'insufficient_privilege', HINT = 'Log in as the role that created it, or as a member of that role.';
    END IF;
END
$$;


--
-- Name: check_sink_count(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.check_sink_count() RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    IF (SELECT count(*) FROM rowlock.sink WHERE active) > 100 THEN
        RAISE EXCEPTION 'This database already has 100 sinks, which is the limit: remove one that rowlock.v_sinks lists'
            USING ERRCODE = 'program_limit_exceeded';
    END IF;
END
$$;


--
-- Name: check_topic_name(text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.check_topic_name(topic text) RETURNS void
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    IF topic IS NULL OR octet_length(topic) > 249 OR topic IN ('', '.', '..')
        OR btrim(convert_to(topic, 'UTF8'), 'abcdefghijklmnopqrstuvwxyz._-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ') <> '' THEN
        RAISE EXCEPTION 'Topic name % is invalid: use 1 to 249 ASCII letters, digits, ".", "_" and "-"', quote_nullable(left(topic, 260))
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
END
$$;


--
-- Name: close_intake(text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.close_intake(topic text) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    closed rowlock.sink;
BEGIN
    UPDATE rowlock.sink AS s SET active = false, problem = NULL WHERE s.target_topic = close_intake.topic AND s.active RETURNING * INTO closed;
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    PERFORM rowlock.check_creator(closed.role_name, format('The intake "%s"', closed.topic));
    RETURN true;
END
$$;


--
-- Name: FUNCTION close_intake(topic text); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.close_intake(topic text) IS 'Stops reading the intake of a topic. False if it is not open';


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
-- Name: consume_or_raise(text, text, integer, bigint, bigint, uuid, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.consume_or_raise("group" text, topic text, partition integer, "offset" bigint, expected bigint DEFAULT NULL::bigint, topic_id uuid DEFAULT NULL::uuid, leader_epoch integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    IF NOT rowlock.consume("group", topic, partition, "offset", expected, topic_id, leader_epoch) THEN
        RAISE EXCEPTION 'Group "%" has already processed offset % of %-%', "group", "offset", topic, partition
            USING ERRCODE = 'RL004', HINT = 'Roll back, and continue with the next record.';
    END IF;
END
$$;


--
-- Name: FUNCTION consume_or_raise("group" text, topic text, partition integer, "offset" bigint, expected bigint, topic_id uuid, leader_epoch integer); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.consume_or_raise("group" text, topic text, partition integer, "offset" bigint, expected bigint, topic_id uuid, leader_epoch integer) IS 'Advances a group''s position past a record. Raises RL004 if the record was already processed';


--
-- Name: dematerialize(text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.dematerialize(table_name text) RETURNS boolean
    LANGUAGE sql
    AS $_$
    SELECT rowlock.table_unregister(found_table) FROM rowlock.table_resolve($1, pg_catalog.current_schemas(false))
$_$;


--
-- Name: FUNCTION dematerialize(table_name text); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.dematerialize(table_name text) IS 'Stops the writes to a table, which keeps its rows. False if it holds no topic';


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
-- Name: discard_sink_parked(bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.discard_sink_parked(id bigint) RETURNS boolean
    LANGUAGE sql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
    WITH parked AS (DELETE FROM rowlock.sink_parked AS p WHERE p.id = $1 RETURNING 1)
    SELECT EXISTS (SELECT FROM parked)
$_$;


--
-- Name: FUNCTION discard_sink_parked(id bigint); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.discard_sink_parked(id bigint) IS 'Deletes a record that a sink has parked';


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
        WHERE pronamespace = 'rowlock'::regnamespace AND proname IN (
            'produce', 'produce_many', 'consume', 'stored_position', 'reset_position', 'schedule', 'cancel', 'open_intake', 'close_intake',
            'table_register', 'table_unregister')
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
-- Name: grant_new_function(regprocedure, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.grant_new_function(signature regprocedure, description text) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    grantee text;
BEGIN
    IF obj_description(signature, 'pg_proc') IS NULL THEN
        EXECUTE format('REVOKE ALL ON FUNCTION %s FROM PUBLIC', signature);
        FOR grantee IN
            SELECT CASE acl.grantee WHEN 0 THEN 'PUBLIC' ELSE acl.grantee::regrole::text END
            FROM pg_proc AS p, aclexplode(p.proacl) AS acl
            WHERE p.oid = 'rowlock.produce(text, bytea, bytea, jsonb, integer)'::regprocedure
        LOOP
            EXECUTE format('GRANT EXECUTE ON FUNCTION %s TO %s', signature, grantee);
        END LOOP;
    END IF;
    EXECUTE format('COMMENT ON FUNCTION %s IS %L', signature, description);
END
$$;


--
-- Name: materialize(text, text, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.materialize(topic text, table_name text, mode text DEFAULT 'latest'::text) RETURNS void
    LANGUAGE sql
    AS $_$
    SELECT rowlock.table_prepare($1, $2, $3, pg_catalog.current_schemas(false))
$_$;


--
-- Name: FUNCTION materialize(topic text, table_name text, mode text); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.materialize(topic text, table_name text, mode text) IS 'Keeps a table equal to a topic: the latest value of each key, or all records';


--
-- Name: open_intake(text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.open_intake(topic text) RETURNS text
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    intake text := topic || '.scheduled';
BEGIN
    PERFORM rowlock.check_topic_name(topic);
    PERFORM rowlock.check_topic_name(intake);
    INSERT INTO rowlock.sink (mode, topic, role_name, target_topic) VALUES ('intake', intake, session_user, open_intake.topic)
    ON CONFLICT (target_topic) DO NOTHING;
    PERFORM rowlock.check_creator(s.role_name, format('The intake "%s"', intake))
    FROM rowlock.sink AS s WHERE s.target_topic = open_intake.topic AND s.active;
    -- A node may have read records with the rights of the previous role. The new token rejects that write.
    UPDATE rowlock.sink AS s SET active = true, role_name = session_user, problem = NULL, token = (random() * 4e18)::bigint
    WHERE s.target_topic = open_intake.topic AND NOT s.active;
    PERFORM rowlock.check_sink_count();
    RETURN intake;
END
$$;


--
-- Name: FUNCTION open_intake(topic text); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.open_intake(topic text) IS 'Lets producers schedule records for a topic, and returns the topic that they write to';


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
-- Name: outbox_poll(integer, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_poll(rows_max integer, bytes_max integer, OUT has_rows boolean, OUT next_due_ms bigint, OUT has_sinks boolean) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    polled_at timestamptz := clock_timestamp();
    next_due timestamptz := (SELECT due FROM rowlock.scheduled ORDER BY due LIMIT 1);
    more boolean;
BEGIN
    IF next_due <= polled_at THEN
        -- The relay must not read a row that a crash can put back. Behind a pooler, it would not notice that a backend has crashed.
        IF current_setting('synchronous_commit') = 'off' THEN
            SET LOCAL synchronous_commit = on;
        END IF;
        WITH locked AS MATERIALIZED (
            SELECT ctid AS place, due, number, size FROM rowlock.scheduled WHERE due <= polled_at
            ORDER BY due, number LIMIT rows_max FOR UPDATE SKIP LOCKED
        ), moved AS (
            DELETE FROM rowlock.scheduled WHERE ctid = ANY (ARRAY(
                SELECT place FROM (SELECT place, sum(size) OVER (ORDER BY due, number) - size AS bytes_before FROM locked) AS l
                WHERE bytes_before < bytes_max))
            RETURNING *
        ), queued AS (
            INSERT INTO rowlock.outbox (size, partition, role_name, topic, key, value, header_keys, header_values)
            SELECT size, partition, role_name, topic, key, value, header_keys, header_values
            FROM (SELECT * FROM moved ORDER BY due, number) AS m
        )
        SELECT count(*) >= rows_max OR sum(size) >= bytes_max INTO more FROM moved;
        -- A locked row does not count, or the relay would poll without a pause until its transaction ends.
        next_due := CASE WHEN more THEN polled_at ELSE (SELECT due FROM rowlock.scheduled WHERE due > polled_at ORDER BY due LIMIT 1) END;
    END IF;
    next_due_ms := CASE WHEN next_due IS NOT NULL
        THEN ceil(1000 * date_part('epoch', least(next_due, polled_at + interval '1 hour') - polled_at)) END;
    has_rows := (SELECT true FROM rowlock.outbox ORDER BY lane, id LIMIT 1) IS NOT NULL;
    has_sinks := EXISTS (SELECT FROM rowlock.sink WHERE active);
END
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
-- Name: outbox_varint_bytes(bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_varint_bytes(length bigint) RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $_$
    SELECT CASE WHEN $1 >= 134217728 THEN 5 WHEN $1 >= 1048576 THEN 4 WHEN $1 >= 8192 THEN 3 WHEN $1 >= 64 THEN 2 ELSE 1 END
$_$;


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
    finished_ids bigint[];
    first_id bigint;
    last_id bigint;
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
    IF cardinality(finished_lanes) > 0 THEN
        SELECT array_agg(r.id), min(r.id), max(r.id) INTO finished_ids, first_id, last_id
        FROM (SELECT unnest(row_ids) AS id FROM rowlock.outbox_batch WHERE lane = ANY (finished_lanes)) AS r;
        -- The batches of a round come from one read, so one scan of their range is cheaper than a lookup for each row.
        -- IS TRUE makes PostgreSQL hash the ids instead of joining them.
        DELETE FROM rowlock.outbox
        WHERE lane = '' AND id BETWEEN first_id AND last_id AND (id IN (SELECT unnest(finished_ids))) IS TRUE;
        GET DIAGNOSTICS deleted = ROW_COUNT;
        -- Each held row is found by its whole key. For id = ANY (...), a plan for an empty outbox would scan the whole lane.
        IF deleted < cardinality(finished_ids) THEN
            FOR finished IN SELECT lane, row_ids FROM rowlock.outbox_batch WHERE lane = ANY (finished_lanes) LOOP
                DELETE FROM rowlock.outbox WHERE ctid = ANY (ARRAY(
                    SELECT (SELECT ctid FROM rowlock.outbox WHERE lane = finished.lane AND id = wanted) FROM unnest(finished.row_ids) AS wanted));
            END LOOP;
        END IF;
        DELETE FROM rowlock.outbox_batch WHERE lane = ANY (finished_lanes);
    END IF;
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
    header_count bigint := 0;
    header_bytes bigint;
    encoded_headers bigint;
    encoded bigint;
    bytes_max bigint := nullif(current_setting('rowlock.max_record_bytes', true), '')::bigint;
    -- The default is that of max.message.bytes. A limit on the content replaces this one.
    encoded_max bigint := CASE WHEN bytes_max IS NULL
        THEN coalesce(nullif(current_setting('rowlock.max_batch_bytes', true), '')::bigint, 1048588) END;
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
        IF jsonb_typeof(headers) = 'array' THEN
            header_count := jsonb_array_length(headers);
        ELSIF jsonb_typeof(headers) = 'object' THEN
            header_count := (SELECT count(*) FROM jsonb_object_keys(headers));
        END IF;
        IF header_count > 100000 THEN
            RAISE EXCEPTION 'The record for topic "%" has % headers, but the limit is 100000', topic, header_count
                USING ERRCODE = 'program_limit_exceeded';
        END IF;
        SELECT * INTO names, contents FROM rowlock.outbox_headers(headers);
        -- The 2 bytes are the smallest encoding of a header's lengths.
        SELECT sum(2 + n + c), sum(rowlock.outbox_varint_bytes(n) + n + rowlock.outbox_varint_bytes(c) + c)
        INTO header_bytes, encoded_headers
        FROM unnest(names, contents) AS h (header_key, header_value),
            LATERAL (SELECT octet_length(convert_to(header_key, 'UTF8')) AS n, coalesce(octet_length(header_value), 0) AS c) AS lengths;
    END IF;
    -- A record starts with 3 bytes of attributes and deltas. Its batch adds the record's length and a header of 61 bytes.
    encoded := 3 + bytes + rowlock.outbox_varint_bytes(octet_length(key)) + rowlock.outbox_varint_bytes(octet_length(value))
        + rowlock.outbox_varint_bytes(header_count) + coalesce(encoded_headers, 0);
    encoded := 61 + rowlock.outbox_varint_bytes(encoded) + encoded;
    bytes := bytes + coalesce(header_bytes, 0);
    IF bytes > least(bytes_max, 8388608) THEN
        RAISE EXCEPTION 'The record for topic "%" has % bytes, but the limit is %', topic, bytes, least(bytes_max, 8388608)
            USING ERRCODE = 'program_limit_exceeded';
    ELSIF encoded > encoded_max THEN
        RAISE EXCEPTION 'The record for topic "%" needs a batch of % bytes, but the limit is %', topic, encoded, encoded_max
            USING ERRCODE = 'program_limit_exceeded',
                HINT = 'Raise the topic''s max.message.bytes, and SET rowlock.max_batch_bytes to the same value.';
    END IF;
    -- This is cheaper than RETURNING.
    row_id := nextval('rowlock.outbox_id');
    INSERT INTO rowlock.outbox (id, size, partition, role_name, topic, key, value, header_keys, header_values)
    VALUES (row_id, bytes, partition, session_user, topic, key, value, names, contents);
    RETURN row_id;
END
$$;


--
-- Name: produce(text, bytea, json, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key bytea, value json, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$SELECT rowlock.produce($1, $2, $3::pg_catalog.text, $4, $5)$_$;


--
-- Name: produce(text, bytea, jsonb, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key bytea, value jsonb, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$SELECT rowlock.produce($1, $2, $3::pg_catalog.text, $4, $5)$_$;


--
-- Name: produce(text, bytea, text, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key bytea, value text, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$
    SELECT rowlock.produce($1, $2, pg_catalog.convert_to($3, 'UTF8'), $4, $5)
$_$;


--
-- Name: produce(text, bigint, bytea, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key bigint, value bytea, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$SELECT rowlock.produce($1, $2::pg_catalog.text, $3, $4, $5)$_$;


--
-- Name: produce(text, bigint, json, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key bigint, value json, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$SELECT rowlock.produce($1, $2::pg_catalog.text, $3::pg_catalog.text, $4, $5)$_$;


--
-- Name: produce(text, bigint, jsonb, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key bigint, value jsonb, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$SELECT rowlock.produce($1, $2::pg_catalog.text, $3::pg_catalog.text, $4, $5)$_$;


--
-- Name: produce(text, bigint, text, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key bigint, value text, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$SELECT rowlock.produce($1, $2::pg_catalog.text, $3::pg_catalog.text, $4, $5)$_$;


--
-- Name: produce(text, text, bytea, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key text, value bytea, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$
    SELECT rowlock.produce($1, pg_catalog.convert_to($2, 'UTF8'), $3, $4, $5)
$_$;


--
-- Name: produce(text, text, json, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key text, value json, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$SELECT rowlock.produce($1, $2::pg_catalog.text, $3::pg_catalog.text, $4, $5)$_$;


--
-- Name: produce(text, text, jsonb, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key text, value jsonb, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$SELECT rowlock.produce($1, $2::pg_catalog.text, $3::pg_catalog.text, $4, $5)$_$;


--
-- Name: produce(text, text, text, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key text, value text, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$
    SELECT rowlock.produce($1, pg_catalog.convert_to($2, 'UTF8'), pg_catalog.convert_to($3, 'UTF8'), $4, $5)
$_$;


--
-- Name: produce(text, uuid, bytea, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key uuid, value bytea, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$SELECT rowlock.produce($1, $2::pg_catalog.text, $3, $4, $5)$_$;


--
-- Name: produce(text, uuid, json, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key uuid, value json, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$SELECT rowlock.produce($1, $2::pg_catalog.text, $3::pg_catalog.text, $4, $5)$_$;


--
-- Name: produce(text, uuid, jsonb, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key uuid, value jsonb, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$SELECT rowlock.produce($1, $2::pg_catalog.text, $3::pg_catalog.text, $4, $5)$_$;


--
-- Name: produce(text, uuid, text, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce(topic text, key uuid, value text, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS bigint
    LANGUAGE sql
    AS $_$SELECT rowlock.produce($1, $2::pg_catalog.text, $3::pg_catalog.text, $4, $5)$_$;


--
-- Name: produce_many(text, bytea[], bytea[], jsonb[], integer[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce_many(topic text, record_keys bytea[], record_values bytea[], headers jsonb[] DEFAULT NULL::jsonb[], partitions integer[] DEFAULT NULL::integer[]) RETURNS bigint[]
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
    DECLARE
        records integer := coalesce(cardinality(record_values), 0);
        row_ids bigint[] := '{}';
        next_record record;
        -- A batch adds at most 80 bytes to the key and value of a record without headers.
        bytes_max bigint := least(8388608, coalesce(
            nullif(current_setting('rowlock.max_record_bytes', true), '')::bigint,
            coalesce(nullif(current_setting('rowlock.max_batch_bytes', true), '')::bigint, 1048588) - 80));
    BEGIN
        IF greatest(array_ndims(record_keys), array_ndims(record_values), array_ndims(headers), array_ndims(partitions)) > 1 THEN
            RAISE EXCEPTION 'An array has several dimensions: pass one element for each record' USING ERRCODE = 'invalid_parameter_value';
        END IF;
        IF records <> ANY (ARRAY[cardinality(record_keys), cardinality(headers), cardinality(partitions)]) THEN
            RAISE EXCEPTION 'The call has % values, but % keys, % headers and % partitions: pass NULL or one element for each value',
                records, coalesce(cardinality(record_keys), 0), coalesce(cardinality(headers), 0), coalesce(cardinality(partitions), 0)
                USING ERRCODE = 'invalid_parameter_value';
        END IF;
        IF records > 100000 THEN
            RAISE EXCEPTION 'The call has % records, but the limit is 100000: split it', records USING ERRCODE = 'program_limit_exceeded';
        END IF;
        IF topic IS NULL OR octet_length(topic) > 249 OR topic IN ('', '.', '..')
            OR btrim(convert_to(topic, 'UTF8'), 'abcdefghijklmnopqrstuvwxyz._-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ') <> ''
            OR 0 > ANY (partitions) OR cardinality(array_remove(headers, NULL)) > 0
            OR EXISTS (
                SELECT FROM (SELECT unnest(record_keys) AS key, unnest(record_values) AS value) AS r
                WHERE coalesce(octet_length(r.key), 0)::bigint + coalesce(octet_length(r.value), 0) > bytes_max)
        THEN
            FOR next_record IN SELECT * FROM unnest(record_keys, record_values, headers, partitions) AS r (k, v, h, p) LOOP
                row_ids := array_append(row_ids, rowlock.produce(topic, next_record.k, next_record.v, next_record.h, next_record.p));
            END LOOP;
            RETURN row_ids;
        END IF;
        row_ids := ARRAY(SELECT nextval('rowlock.outbox_id') FROM generate_series(1, records));
        -- In a select list, unnest streams its arrays side by side. In a FROM clause it would copy each one first.
        INSERT INTO rowlock.outbox (id, size, partition, role_name, topic, key, value)
        SELECT r.id, coalesce(octet_length(r.key), 0) + coalesce(octet_length(r.value), 0), r.partition, session_user, produce_many.topic,
            r.key, r.value
        FROM (
            SELECT unnest(row_ids) AS id, unnest(record_keys) AS key, unnest(record_values) AS value, unnest(partitions) AS partition) AS r;
        RETURN row_ids;
    END
    $$;


--
-- Name: produce_many(text, bytea[], text[], jsonb[], integer[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce_many(topic text, record_keys bytea[], record_values text[], headers jsonb[] DEFAULT NULL::jsonb[], partitions integer[] DEFAULT NULL::integer[]) RETURNS bigint[]
    LANGUAGE sql
    AS $_$SELECT rowlock.produce_many($1, $2, rowlock.utf8_bytes($3), $4, $5)$_$;


--
-- Name: produce_many(text, text[], bytea[], jsonb[], integer[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce_many(topic text, record_keys text[], record_values bytea[], headers jsonb[] DEFAULT NULL::jsonb[], partitions integer[] DEFAULT NULL::integer[]) RETURNS bigint[]
    LANGUAGE sql
    AS $_$SELECT rowlock.produce_many($1, rowlock.utf8_bytes($2), $3, $4, $5)$_$;


--
-- Name: produce_many(text, text[], text[], jsonb[], integer[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.produce_many(topic text, record_keys text[], record_values text[], headers jsonb[] DEFAULT NULL::jsonb[], partitions integer[] DEFAULT NULL::integer[]) RETURNS bigint[]
    LANGUAGE sql
    AS $_$SELECT rowlock.produce_many($1, rowlock.utf8_bytes($2), rowlock.utf8_bytes($3), $4, $5)$_$;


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
-- Name: schedule(text, timestamp with time zone, text, bytea, bytea, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value bytea, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    names text[];
    contents bytea[];
    bytes bigint := coalesce(octet_length(key), 0)::bigint + coalesce(octet_length(value), 0);
    -- A header's JSON is longer than its encoding in a batch, and a character grows to at most 4 bytes in UTF-8.
    header_bytes_max bigint := 4 * coalesce(octet_length(headers::text), 0)::bigint;
    bytes_max bigint := least(8388608, coalesce(
        nullif(current_setting('rowlock.max_record_bytes', true), '')::bigint,
        coalesce(nullif(current_setting('rowlock.max_batch_bytes', true), '')::bigint, 1048588) - 80));
    row_id bigint;
BEGIN
    IF id IS NULL OR octet_length(id) NOT BETWEEN 1 AND 500 THEN
        RAISE EXCEPTION 'The id % is invalid: use 1 to 500 bytes', quote_nullable(left(id, 100)) USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF strpos(id, '.scheduled/') > 0 THEN
        RAISE EXCEPTION 'The id "%" is invalid: ".scheduled/" is reserved for the records of intakes', id USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF (due BETWEEN '0001-01-01Z' AND '9999-12-31 23:59:59.999Z') IS NOT TRUE THEN
        RAISE EXCEPTION 'The due time % of record "%" is invalid: pass a time in the years 1 to 9999', quote_nullable(due), id
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
    PERFORM rowlock.check_topic_name(topic);
    -- rowlock.produce decides about each record that may exceed one of its limits. No other transaction ever sees that row.
    IF partition < 0 OR bytes + header_bytes_max > bytes_max OR header_bytes_max > 1000000 THEN
        row_id := rowlock.produce(topic, key, value, headers, partition);
        DELETE FROM rowlock.outbox AS o WHERE o.lane = '' AND o.id = row_id;
    END IF;
    IF headers IS NOT NULL THEN
        SELECT * INTO names, contents FROM rowlock.outbox_headers(headers);
        bytes := bytes + coalesce((SELECT sum(2 + octet_length(n) + coalesce(octet_length(c), 0)) FROM unnest(names, contents) AS h (n, c)), 0);
    END IF;
    INSERT INTO rowlock.scheduled (id, due, size, partition, role_name, topic, key, value, header_keys, header_values)
    VALUES (id, due, bytes, partition, session_user, topic, key, value, names, contents)
    ON CONFLICT ON CONSTRAINT scheduled_pkey DO NOTHING;
    IF NOT FOUND THEN
        RAISE EXCEPTION 'A record with the id "%" is already scheduled', id
            USING ERRCODE = 'unique_violation', HINT = 'Choose another id, or call rowlock.cancel first.';
    END IF;
END
$$;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bytea, value bytea, headers jsonb, partition integer); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value bytea, headers jsonb, partition integer) IS 'Adds a record that reaches its topic at its due time';


--
-- Name: schedule(text, timestamp with time zone, text, bytea, json, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value json, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, $4, pg_catalog.convert_to($5::pg_catalog.text, 'UTF8'), $6, $7)$_$;


--
-- Name: schedule(text, timestamp with time zone, text, bytea, jsonb, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value jsonb, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, $4, pg_catalog.convert_to($5::pg_catalog.text, 'UTF8'), $6, $7)$_$;


--
-- Name: schedule(text, timestamp with time zone, text, bytea, text, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value text, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, $4, pg_catalog.convert_to($5::pg_catalog.text, 'UTF8'), $6, $7)$_$;


--
-- Name: schedule(text, timestamp with time zone, text, bigint, bytea, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bigint, value bytea, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, pg_catalog.convert_to($4::pg_catalog.text, 'UTF8'), $5, $6, $7)$_$;


--
-- Name: schedule(text, timestamp with time zone, text, bigint, json, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bigint, value json, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, pg_catalog.convert_to($4::pg_catalog.text, 'UTF8'), pg_catalog.convert_to($5::pg_catalog.text, 'UTF8'), $6, $7)$_$;


--
-- Name: schedule(text, timestamp with time zone, text, bigint, jsonb, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bigint, value jsonb, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, pg_catalog.convert_to($4::pg_catalog.text, 'UTF8'), pg_catalog.convert_to($5::pg_catalog.text, 'UTF8'), $6, $7)$_$;


--
-- Name: schedule(text, timestamp with time zone, text, bigint, text, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bigint, value text, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, pg_catalog.convert_to($4::pg_catalog.text, 'UTF8'), pg_catalog.convert_to($5::pg_catalog.text, 'UTF8'), $6, $7)$_$;


--
-- Name: schedule(text, timestamp with time zone, text, text, bytea, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key text, value bytea, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, pg_catalog.convert_to($4::pg_catalog.text, 'UTF8'), $5, $6, $7)$_$;


--
-- Name: schedule(text, timestamp with time zone, text, text, json, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key text, value json, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, pg_catalog.convert_to($4::pg_catalog.text, 'UTF8'), pg_catalog.convert_to($5::pg_catalog.text, 'UTF8'), $6, $7)$_$;


--
-- Name: schedule(text, timestamp with time zone, text, text, jsonb, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key text, value jsonb, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, pg_catalog.convert_to($4::pg_catalog.text, 'UTF8'), pg_catalog.convert_to($5::pg_catalog.text, 'UTF8'), $6, $7)$_$;


--
-- Name: schedule(text, timestamp with time zone, text, text, text, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key text, value text, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, pg_catalog.convert_to($4::pg_catalog.text, 'UTF8'), pg_catalog.convert_to($5::pg_catalog.text, 'UTF8'), $6, $7)$_$;


--
-- Name: schedule(text, timestamp with time zone, text, uuid, bytea, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key uuid, value bytea, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, pg_catalog.convert_to($4::pg_catalog.text, 'UTF8'), $5, $6, $7)$_$;


--
-- Name: schedule(text, timestamp with time zone, text, uuid, json, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key uuid, value json, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, pg_catalog.convert_to($4::pg_catalog.text, 'UTF8'), pg_catalog.convert_to($5::pg_catalog.text, 'UTF8'), $6, $7)$_$;


--
-- Name: schedule(text, timestamp with time zone, text, uuid, jsonb, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key uuid, value jsonb, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, pg_catalog.convert_to($4::pg_catalog.text, 'UTF8'), pg_catalog.convert_to($5::pg_catalog.text, 'UTF8'), $6, $7)$_$;


--
-- Name: schedule(text, timestamp with time zone, text, uuid, text, jsonb, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key uuid, value text, headers jsonb DEFAULT NULL::jsonb, partition integer DEFAULT NULL::integer) RETURNS void
    LANGUAGE sql
    AS $_$SELECT rowlock.schedule($1, $2, $3, pg_catalog.convert_to($4::pg_catalog.text, 'UTF8'), pg_catalog.convert_to($5::pg_catalog.text, 'UTF8'), $6, $7)$_$;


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
-- Name: sink; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.sink (
    id bigint DEFAULT nextval('rowlock.outbox_id'::regclass) NOT NULL,
    token bigint DEFAULT 0 NOT NULL,
    topic_id uuid,
    active boolean DEFAULT true NOT NULL,
    mode text NOT NULL,
    topic text NOT NULL,
    role_name text NOT NULL,
    target_topic text,
    target_table regclass,
    problem text
)
WITH (fillfactor='30', vacuum_truncate='false');


--
-- Name: sink_advance(bigint, bigint, bigint, uuid, integer[], integer[], bigint[], bigint[], integer[], bigint[], bytea[], bytea[], text[], text[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.sink_advance(wanted_id bigint, expected_token bigint, next_token bigint, read_topic_id uuid, partitions integer[], leader_epochs integer[], next_offsets bigint[], end_offsets bigint[], park_partitions integer[], park_offsets bigint[], park_keys bytea[], park_values bytea[], park_reasons text[], park_messages text[]) RETURNS rowlock.sink
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '200ms'
    AS $$
DECLARE
    advanced rowlock.sink;
BEGIN
    SELECT * INTO advanced FROM rowlock.sink WHERE id = wanted_id AND token = expected_token AND active FOR NO KEY UPDATE;
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    IF advanced.topic_id <> read_topic_id THEN
        DELETE FROM rowlock.sink_position WHERE sink_id = wanted_id;
    END IF;
    UPDATE rowlock.sink SET token = next_token, topic_id = read_topic_id WHERE id = wanted_id;
    INSERT INTO rowlock.sink_position SELECT wanted_id, * FROM unnest(partitions, leader_epochs, next_offsets, end_offsets)
    ON CONFLICT (sink_id, partition) DO UPDATE
    SET leader_epoch = excluded.leader_epoch, next_offset = excluded.next_offset, end_offset = excluded.end_offset;
    INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, key, value, reason, message)
    SELECT wanted_id, * FROM unnest(park_partitions, park_offsets, park_keys, park_values, park_reasons, park_messages);
    RETURN advanced;
END
$$;


--
-- Name: sink_report(bigint, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.sink_report(wanted_id bigint, new_problem text) RETURNS void
    LANGUAGE sql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
    UPDATE rowlock.sink SET problem = $2 WHERE id = (SELECT id FROM rowlock.sink WHERE id = $1 AND active FOR NO KEY UPDATE SKIP LOCKED)
$_$;


--
-- Name: sink_write_intake(rowlock.sink, integer[], bigint[], bytea[], bytea[], text[], text[], bigint[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.sink_write_intake(intake rowlock.sink, partitions integer[], offsets bigint[], record_keys bytea[], record_values bytea[], headers text[], ids text[], due_millis bigint[]) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '200ms'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    r record;
    names text[];
    contents bytea[];
    bytes bigint;
    parked integer := 0;
BEGIN
    IF intake.id IS NULL THEN
        RETURN NULL;
    END IF;
    FOR r IN
        SELECT u.*, intake.topic || coalesce('/' || u.own_id, '@' || gen_random_uuid()) AS id
        FROM unnest(partitions, offsets, record_keys, record_values, headers, ids, due_millis)
            AS u (partition, record_offset, key, value, header_json, own_id, millis)
    LOOP
        IF r.millis IS NULL THEN
            DELETE FROM rowlock.scheduled WHERE id = r.id COLLATE "C" AND topic = intake.target_topic;
            CONTINUE;
        END IF;
        names := NULL;
        contents := NULL;
        bytes := coalesce(octet_length(r.key), 0) + coalesce(octet_length(r.value), 0);
        IF r.header_json IS NOT NULL THEN
            SELECT * INTO names, contents FROM rowlock.outbox_headers(r.header_json::jsonb);
            bytes := bytes + (SELECT sum(2 + octet_length(n) + coalesce(octet_length(c), 0)) FROM unnest(names, contents) AS h (n, c));
        END IF;
        INSERT INTO rowlock.scheduled (id, due, size, role_name, topic, key, value, header_keys, header_values)
        VALUES (r.id, to_timestamp(r.millis / 1000) + r.millis % 1000 * interval '1 ms', bytes, intake.role_name, intake.target_topic,
            r.key, r.value, names, contents)
        ON CONFLICT ON CONSTRAINT scheduled_pkey DO NOTHING;
        IF NOT FOUND THEN
            parked := parked + 1;
            INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, key, value, reason, message)
            VALUES (intake.id, r.partition, r.record_offset, r.key, r.value, 'DUPLICATE_ID',
                format('A record with the id "%s" is already scheduled', r.id));
        END IF;
    END LOOP;
    RETURN parked;
END
$$;


--
-- Name: sink_write_table(rowlock.sink, integer[], bigint[], bytea[], bytea[], text[], bigint[], text[], text[], integer[], bigint[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.sink_write_table(advanced rowlock.sink, partitions integer[], offsets bigint[], record_keys bytea[], record_values bytea[], headers text[], times bigint[], key_json text[], value_json text[], cleared_partitions integer[], cleared_offsets bigint[]) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '200ms'
    SET jit TO 'off'
    SET work_mem TO '64MB'
    AS $_$
DECLARE
    kind "char" := (SELECT relkind FROM pg_class WHERE oid = advanced.target_table);
    qualified text;
    key_type regtype;
    own_rows text;
    records text;
    insertion text;
BEGIN
    IF advanced.id IS NULL THEN
        RETURN NULL;
    ELSIF kind IS NULL THEN
        DELETE FROM rowlock.sink WHERE id = advanced.id;
        RETURN NULL;
    END IF;
    SELECT * INTO qualified, key_type FROM rowlock.table_lock(advanced.target_table, advanced.role_name);
    own_rows := CASE kind WHEN 'r' THEN 'ONLY ' ELSE '' END || qualified;
    -- A deferred constraint would fail the commit, where no record can be parked.
    SET CONSTRAINTS ALL IMMEDIATE;
    FOR i IN 1 .. cardinality(cleared_partitions) LOOP
        EXECUTE format('DELETE FROM %s WHERE record_partition = $1 AND record_offset >= $2', own_rows) USING cleared_partitions[i], cleared_offsets[i];
    END LOOP;
    IF cardinality(partitions) = 0 THEN
        RETURN 0;
    END IF;
    -- Without the COLLATE, a comparison would take the collation of the encoding's name, and could not use the table's index.
    records := format('SELECT %s AS key, u.* FROM unnest($1, $2, $3, $4, $5, $6, $7, $8) WITH ORDINALITY AS u (p, o, k, v, h, t, kj, vj, n)',
        CASE key_type WHEN 'bytea'::regtype THEN 'k'
            ELSE format($key$(coalesce(kj::jsonb #>> '{}', convert_from(k, 'UTF8')) COLLATE "default")::%s$key$, key_type) END);
    insertion := format($insert$
        INSERT INTO %s (key, value, headers, record_partition, record_offset, record_time)
        SELECT key, coalesce(vj, convert_from(v, 'UTF8'))::jsonb, h::jsonb, p, o,
            CASE WHEN t BETWEEN 0 AND 253402300799999 THEN to_timestamp(t / 1000) + t %% 1000 * interval '1 ms' END
        FROM r$insert$, qualified);
    RETURN rowlock.table_store(
        advanced.id,
        CASE advanced.mode WHEN 'all' THEN format('WITH r AS (%s) %s', records, insertion) ELSE format($latest$
            WITH r AS (SELECT DISTINCT ON (key) * FROM (%s) AS each ORDER BY key, n DESC),
            deleted AS (DELETE FROM %s AS stored WHERE stored.key = ANY (ARRAY(SELECT key FROM r WHERE v IS NULL)))
            %s WHERE v IS NOT NULL
            ON CONFLICT (key) DO UPDATE SET value = excluded.value, headers = excluded.headers, record_partition = excluded.record_partition,
                record_offset = excluded.record_offset, record_time = excluded.record_time$latest$, records, own_rows, insertion) END,
        partitions, offsets, record_keys, record_values, headers, times, key_json, value_json);
END
$_$;


--
-- Name: table_check_owner(regclass, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_check_owner(target regclass, role_name text) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    IF NOT EXISTS (SELECT FROM pg_class AS c, pg_roles AS r WHERE c.oid = target AND r.rolname = role_name AND pg_has_role(r.oid, c.relowner, 'MEMBER')) THEN
        RAISE EXCEPTION 'Role "%" does not own table %', role_name, target USING ERRCODE = 'insufficient_privilege';
    END IF;
    -- A crash empties an unlogged table, and would leave the positions.
    IF NOT EXISTS (
        SELECT FROM pg_class WHERE oid = target AND relkind IN ('r', 'p') AND relpersistence = 'p'
            AND relnamespace NOT IN ('rowlock'::regnamespace, 'pg_catalog'::regnamespace, 'information_schema'::regnamespace))
    THEN
        RAISE EXCEPTION '% cannot hold a topic: use a table that is logged, and in one of your own schemas', target USING ERRCODE = 'wrong_object_type';
    END IF;
END
$$;


--
-- Name: table_is_trusted(regclass, oid); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_is_trusted(target regclass, writer oid) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET jit TO 'off'
    AS $$
BEGIN
    RETURN NOT EXISTS (
        WITH RECURSIVE written (id) AS (
            SELECT target::oid
            UNION SELECT next.id FROM written AS w, LATERAL (
                SELECT inhrelid FROM pg_inherits WHERE inhparent = w.id
                UNION ALL SELECT c.conrelid FROM pg_trigger AS t JOIN pg_constraint AS c ON c.oid = t.tgconstraint
                WHERE t.tgrelid = w.id AND c.confrelid = w.id) AS next (id)
        ), used (class, id) AS (
            SELECT 'pg_class'::regclass::oid, id FROM written
            UNION SELECT next.* FROM used AS u, LATERAL (
                SELECT classid, objid FROM pg_depend WHERE refclassid = u.class AND refobjid = u.id AND deptype IN ('a', 'i')
                UNION ALL SELECT refclassid, refobjid FROM pg_depend WHERE classid = u.class AND objid = u.id
                    AND (refclassid IN ('pg_proc'::regclass, 'pg_type'::regclass, 'pg_operator'::regclass)
                        OR (refclassid = 'pg_class'::regclass
                            AND classid IN ('pg_type'::regclass, 'pg_class'::regclass, 'pg_policy'::regclass, 'pg_rewrite'::regclass)))) AS next
        )
        SELECT FROM (
            SELECT CASE class
                WHEN 'pg_class'::regclass THEN (SELECT relowner FROM pg_class WHERE oid = id)
                WHEN 'pg_proc'::regclass THEN (SELECT proowner FROM pg_proc WHERE oid = id)
                WHEN 'pg_type'::regclass THEN (SELECT typowner FROM pg_type WHERE oid = id)
                WHEN 'pg_operator'::regclass THEN (SELECT oprowner FROM pg_operator WHERE oid = id) END
            FROM used
            UNION SELECT a.grantee FROM written AS w, LATERAL (
                SELECT relacl FROM pg_class WHERE oid = w.id
                UNION ALL SELECT attacl FROM pg_attribute WHERE attrelid = w.id) AS granted (acl), aclexplode(acl) AS a
            WHERE a.privilege_type IN ('TRIGGER', 'REFERENCES')
        ) AS involved (role_id)
        -- PUBLIC has the id 0.
        WHERE CASE role_id WHEN 0 THEN true ELSE NOT pg_has_role(role_id, writer, 'MEMBER') END);
END
$$;


--
-- Name: table_lock(regclass, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_lock(target regclass, role_name text, OUT qualified text, OUT key_type regtype) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET jit TO 'off'
    AS $$
DECLARE
    writer oid := (SELECT nspowner FROM pg_namespace WHERE nspname = 'rowlock');
    t pg_class := (SELECT c FROM pg_class AS c WHERE c.oid = target);
    trusted boolean := rowlock.table_is_trusted(target, writer);
    obstacle text;
BEGIN
    qualified := target::text;
    EXECUTE format('LOCK ONLY %s IN %s MODE', qualified, CASE WHEN trusted THEN 'ROW EXCLUSIVE' ELSE 'SHARE UPDATE EXCLUSIVE' END);
    IF NOT EXISTS (SELECT FROM pg_class WHERE oid = target AND relowner = t.relowner) OR to_regclass(qualified) IS DISTINCT FROM target THEN
        RAISE EXCEPTION 'Table % has just been changed', qualified USING ERRCODE = 'object_in_use';
    END IF;
    PERFORM rowlock.table_check_owner(target, role_name);
    SELECT * INTO t FROM pg_class WHERE oid = target;
    obstacle := CASE
        WHEN NOT EXISTS (
            SELECT FROM pg_namespace AS n, pg_database AS d WHERE n.oid = t.relnamespace AND d.datname = current_database()
                AND pg_has_role(CASE n.nspowner WHEN 'pg_database_owner'::regrole THEN d.datdba ELSE n.nspowner END, writer, 'MEMBER'))
            THEN 'is in a schema of such a role'
        WHEN trusted THEN NULL
        WHEN t.relkind <> 'r' OR t.relispartition THEN 'is partitioned, or a partition'
        WHEN EXISTS (SELECT FROM pg_trigger WHERE tgrelid = target) THEN 'has a trigger or a foreign key'
        WHEN t.relrowsecurity OR EXISTS (SELECT FROM pg_rewrite WHERE ev_class = target) THEN 'has row security or a rule'
        WHEN EXISTS (SELECT FROM pg_constraint WHERE conrelid = target AND contype = 'c') THEN 'has a check constraint'
        WHEN EXISTS (SELECT FROM pg_attribute WHERE attrelid = target AND atthasdef AND attgenerated = '') THEN 'has a column default'
        WHEN EXISTS (SELECT FROM pg_statistic_ext WHERE stxrelid = target) THEN 'has extended statistics'
        WHEN EXISTS (
            SELECT FROM (
                SELECT 'pg_class'::regclass::oid, target::oid
                UNION ALL SELECT 'pg_class'::regclass, indexrelid FROM pg_index WHERE indrelid = target
                UNION ALL SELECT 'pg_attrdef'::regclass, oid FROM pg_attrdef WHERE adrelid = target) AS part (classid, objid)
            JOIN pg_depend USING (classid, objid)
            WHERE refclassid IN ('pg_proc'::regclass, 'pg_operator'::regclass, 'pg_type'::regclass, 'pg_opclass'::regclass))
            THEN 'uses a function, operator or type that is not built in'
    END;
    IF obstacle IS NOT NULL THEN
        RAISE EXCEPTION 'Table % can be changed by a role that lacks the rights of role %, and %. Change that, or give the table, its schema '
            'and what it uses to role %, and revoke TRIGGER and REFERENCES from others',
            qualified, writer::regrole, obstacle, writer::regrole USING ERRCODE = 'insufficient_privilege';
    END IF;
    key_type := (SELECT atttypid FROM pg_attribute WHERE attrelid = target AND attname = 'key');
    IF (key_type = ANY ('{text,varchar,bytea,int4,int8,uuid}'::regtype[])) IS NOT TRUE THEN
        RAISE EXCEPTION 'Table % needs a column "key" of type text, varchar, bytea, integer, bigint or uuid', qualified USING ERRCODE = 'datatype_mismatch';
    END IF;
    IF (SELECT count(*) FROM pg_attribute WHERE attrelid = target AND (attname::text, atttypid::regtype) IN (
        ('value', 'jsonb'::regtype), ('headers', 'jsonb'::regtype), ('record_partition', 'int4'::regtype), ('record_offset', 'int8'::regtype),
        ('record_time', 'timestamptz'::regtype))) < 5
    THEN
        RAISE EXCEPTION 'Table % needs the columns value jsonb, headers jsonb, record_partition integer, record_offset bigint and record_time timestamptz',
            qualified USING ERRCODE = 'datatype_mismatch';
    END IF;
END
$$;


--
-- Name: table_prepare(text, text, text, name[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_prepare(topic text, table_name text, mode text, schemas name[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET client_min_messages TO 'warning'
    AS $$
DECLARE
    writer regrole := (SELECT nspowner FROM pg_namespace WHERE nspname = 'rowlock');
    identity text[] := CASE mode WHEN 'all' THEN '{record_partition,record_offset}' ELSE '{key}' END;
    target regclass;
    new_name text;
    is_new boolean;
    has_rows boolean;
BEGIN
    SELECT * INTO target, new_name FROM rowlock.table_resolve(table_name, schemas);
    is_new := target IS NULL;
    IF is_new THEN
        EXECUTE format('CREATE TABLE %s (key text, value jsonb)', new_name);
        target := new_name::regclass;
    END IF;
    IF NOT rowlock.table_register(topic, target, mode) THEN
        RETURN;
    END IF;
    EXECUTE format('ALTER TABLE %s ADD IF NOT EXISTS headers jsonb, ADD IF NOT EXISTS record_partition integer,'
        ' ADD IF NOT EXISTS record_offset bigint, ADD IF NOT EXISTS record_time timestamptz', target);
    PERFORM rowlock.table_lock(target, session_user);
    EXECUTE format('SELECT EXISTS (SELECT FROM %s)', target) INTO has_rows;
    IF has_rows THEN
        RAISE EXCEPTION 'Table % has rows, so it would not equal topic "%"', target, topic
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Empty the table, or name a new one.';
    END IF;
    IF NOT EXISTS (
        SELECT FROM pg_index AS i WHERE indrelid = target AND indisunique AND indimmediate AND indisvalid AND indpred IS NULL
            AND identity = ARRAY(SELECT pg_get_indexdef(i.indexrelid, n, true) FROM generate_series(1, i.indnkeyatts) AS n))
    THEN
        EXECUTE format('ALTER TABLE %s ADD %s (%s)', target,
            CASE WHEN EXISTS (SELECT FROM pg_index WHERE indrelid = target AND indisprimary) THEN 'UNIQUE' ELSE 'PRIMARY KEY' END,
            array_to_string(identity, ', '));
    END IF;
    EXECUTE format('GRANT SELECT, INSERT, UPDATE, DELETE ON %s TO %s', target, writer);
    IF NOT has_schema_privilege(writer, (SELECT relnamespace FROM pg_class WHERE oid = target), 'USAGE') THEN
        RAISE EXCEPTION 'Role %, with which the nodes write, cannot use the schema of table %: grant it USAGE', writer, target
            USING ERRCODE = 'insufficient_privilege';
    END IF;
END
$$;


--
-- Name: table_register(text, regclass, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_register(topic text, target regclass, mode text) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    existing rowlock.sink;
BEGIN
    IF to_regclass('rowlock.cluster') IS NOT NULL THEN
        RAISE EXCEPTION 'Database "%" belongs to a Rowlock cluster, where a locked table would delay offset commits', current_database()
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Attach an application''s database, and call rowlock.materialize there.';
    END IF;
    PERFORM rowlock.check_topic_name(topic);
    IF (mode IN ('latest', 'all')) IS NOT TRUE THEN
        RAISE EXCEPTION 'Mode % is invalid: pass ''latest'' or ''all''', quote_nullable(left(mode, 100)) USING ERRCODE = 'invalid_parameter_value';
    END IF;
    PERFORM rowlock.table_check_owner(target, session_user);
    DELETE FROM rowlock.sink AS s WHERE s.target_table IS NOT NULL AND NOT EXISTS (SELECT FROM pg_class WHERE oid = s.target_table);
    INSERT INTO rowlock.sink (mode, topic, role_name, target_table) VALUES (table_register.mode, table_register.topic, session_user, target)
    ON CONFLICT (target_table) DO NOTHING;
    IF FOUND THEN
        PERFORM rowlock.check_sink_count();
        RETURN true;
    END IF;
    SELECT * INTO existing FROM rowlock.sink WHERE target_table = target;
    IF (existing.topic, existing.mode) <> (topic, mode) THEN
        RAISE EXCEPTION 'Table % already holds topic "%" in mode "%"', target, existing.topic, existing.mode
            USING ERRCODE = 'duplicate_object', HINT = 'Call rowlock.dematerialize, and empty the table.';
    END IF;
    RETURN false;
END
$$;


--
-- Name: FUNCTION table_register(topic text, target regclass, mode text); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.table_register(topic text, target regclass, mode text) IS 'The part of rowlock.materialize that needs a grant';


--
-- Name: table_resolve(text, name[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_resolve(table_name text, schemas name[], OUT found_table regclass, OUT new_name text) RETURNS record
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    parts text[] := parse_ident(table_name);
BEGIN
    IF parts IS NULL OR cardinality(parts) > 2 OR EXISTS (SELECT FROM unnest(parts) AS part WHERE octet_length(part) > 63) THEN
        RAISE EXCEPTION 'Table name % is invalid: write table or schema.table, with up to 63 bytes each', quote_nullable(left(table_name, 200))
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF cardinality(parts) = 2 THEN
        schemas := ARRAY[parts[1]];
    ELSIF cardinality(array_remove(schemas, 'rowlock')) = 0 THEN
        RAISE EXCEPTION 'The search path has no schema for table %: write schema.table', table_name USING ERRCODE = 'invalid_schema_name';
    END IF;
    -- For a role with the name rowlock, as in the Dev Service, the default search path starts with this schema.
    new_name := format('%I.%I', coalesce((array_remove(schemas, 'rowlock'))[1], schemas[1]), parts[cardinality(parts)]);
    SELECT c.oid INTO found_table
    FROM unnest(schemas) WITH ORDINALITY AS s (name, place)
    JOIN pg_namespace AS n ON n.nspname = s.name
    JOIN pg_class AS c ON c.relnamespace = n.oid AND c.relname = parts[cardinality(parts)]
    ORDER BY s.place LIMIT 1;
END
$$;


--
-- Name: table_store(bigint, text, integer[], bigint[], bytea[], bytea[], text[], bigint[], text[], text[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_store(sink_id bigint, statement text, p integer[], o bigint[], k bytea[], v bytea[], h text[], t bigint[], kj text[], vj text[]) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    half integer := cardinality(p) / 2;
    cause text;
    detail text;
BEGIN
    BEGIN
        EXECUTE statement USING p, o, k, v, h, t, kj, vj;
        RETURN 0;
    EXCEPTION WHEN data_exception OR integrity_constraint_violation OR program_limit_exceeded OR cardinality_violation OR raise_exception THEN
        GET STACKED DIAGNOSTICS cause = MESSAGE_TEXT, detail = PG_EXCEPTION_DETAIL;
    END;
    IF half = 0 THEN
        INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, key, value, reason, message)
        VALUES (sink_id, p[1], o[1], k[1], v[1], 'REJECTED', left(concat_ws(': ', cause, nullif(detail, '')), 1000));
        RETURN 1;
    END IF;
    RETURN rowlock.table_store(sink_id, statement, p[:half], o[:half], k[:half], v[:half], h[:half], t[:half], kj[:half], vj[:half])
        + rowlock.table_store(sink_id, statement,
            p[half + 1:], o[half + 1:], k[half + 1:], v[half + 1:], h[half + 1:], t[half + 1:], kj[half + 1:], vj[half + 1:]);
END
$$;


--
-- Name: table_unregister(regclass); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_unregister(target regclass) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    DELETE FROM rowlock.sink WHERE target_table = target;
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    IF NOT pg_has_role(session_user, current_user, 'MEMBER') THEN
        PERFORM rowlock.table_check_owner(target, session_user);
    END IF;
    RETURN true;
END
$$;


--
-- Name: FUNCTION table_unregister(target regclass); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.table_unregister(target regclass) IS 'The part of rowlock.dematerialize that needs a grant';


--
-- Name: utf8_bytes(text[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.utf8_bytes(texts text[]) RETURNS bytea[]
    LANGUAGE plpgsql STABLE STRICT
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
BEGIN
    IF array_ndims(texts) > 1 THEN
        RAISE EXCEPTION 'An array has several dimensions: pass one element for each record' USING ERRCODE = 'invalid_parameter_value';
    END IF;
    RETURN ARRAY(SELECT convert_to(unnest(texts), 'UTF8'));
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
    reset_at timestamp with time zone,
    copied_at timestamp with time zone,
    source_read_at_ms bigint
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
-- Name: COLUMN committed_offset.copied_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.committed_offset.copied_at IS 'Equal to committed_at if a link wrote the offset. Local commits do not change it';


--
-- Name: COLUMN committed_offset.source_read_at_ms; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.committed_offset.source_read_at_ms IS 'When the link read the offset from its source';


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
-- Name: link_definition; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.link_definition WITH (security_barrier='true') AS
 SELECT entry.key[1] AS link,
    entry.value[1] AS state,
    entry.value[2] AS source_cluster_id,
    ( SELECT entry.value[(i.i + 1)] AS value
           FROM generate_series(3, cardinality(entry.value), 2) i(i)
          WHERE (entry.value[i.i] = 'bootstrap.servers'::text)) AS source
   FROM rowlock.entry
  WHERE (entry.kind = 'link'::text);


--
-- Name: VIEW link_definition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.link_definition IS 'Internal: the links, without their credentials';


--
-- Name: link_report; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.link_report (
    link text NOT NULL,
    source_cluster_id text NOT NULL,
    reported_at timestamp with time zone NOT NULL,
    reported_at_ms bigint NOT NULL,
    lag_records bigint NOT NULL,
    lag_ms bigint NOT NULL,
    groups integer NOT NULL,
    groups_read_at_ms bigint NOT NULL,
    problems text[] NOT NULL,
    topic_ids uuid[] NOT NULL,
    partition_indexes integer[] NOT NULL,
    source_ends bigint[] NOT NULL,
    source_ends_at_ms bigint[] NOT NULL,
    copied_ends bigint[] NOT NULL,
    partition_lag_records bigint[] NOT NULL,
    partition_lag_ms bigint[] NOT NULL,
    aborted_producers text[] NOT NULL,
    partition_problems text[] NOT NULL
)
WITH (fillfactor='30');


--
-- Name: TABLE link_report; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.link_report IS 'The last status of each link. The arrays from topic_ids on have one element for each partition';


--
-- Name: COLUMN link_report.reported_at_ms; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.link_report.reported_at_ms IS 'By the clock of the reporting node, like the other times in milliseconds';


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
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0', vacuum_index_cleanup='on', vacuum_truncate='false', toast_tuple_target='8160');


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
    imported_guid text,
    CONSTRAINT registry_schema_id_check CHECK ((id > 0))
);


--
-- Name: TABLE registry_schema; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.registry_schema IS 'Every schema id that was ever used. A permanently deleted one retains only its fingerprint';


--
-- Name: COLUMN registry_schema.imported_guid; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.registry_schema.imported_guid IS 'The GUID that the schema had in the registry that it was imported from';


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
-- Name: reported_end; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.reported_end AS
 SELECT p.topic_id,
    p.partition_index,
    p.high_watermark,
    p.reported_at,
        CASE
            WHEN ((t.leader IS NOT NULL) AND (t.leader_epoch = p.leader_epoch)) THEN GREATEST((p.reported_at - '00:00:02'::interval), (statement_timestamp() - '00:00:10'::interval))
            ELSE NULL::timestamp with time zone
        END AS valid_at
   FROM (rowlock.partition_progress p
     JOIN rowlock.topic_partition t USING (topic_id, partition_index));


--
-- Name: VIEW reported_end; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.reported_end IS 'Internal: no consumer had read beyond high_watermark at valid_at, which is null without a report of the leader';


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
-- Name: scheduled; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.scheduled (
    due timestamp with time zone NOT NULL,
    number bigint DEFAULT nextval('rowlock.outbox_id'::regclass) NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    size integer NOT NULL,
    partition integer,
    id text NOT NULL COLLATE pg_catalog."C",
    role_name text NOT NULL,
    topic text NOT NULL,
    key bytea,
    value bytea,
    header_keys text[],
    header_values bytea[]
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000', vacuum_index_cleanup='on', vacuum_truncate='false');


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
-- Name: sink_parked; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.sink_parked (
    id bigint DEFAULT nextval('rowlock.outbox_id'::regclass) NOT NULL,
    sink_id bigint NOT NULL,
    record_offset bigint NOT NULL,
    parked_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    partition integer NOT NULL,
    key bytea,
    value bytea,
    reason text NOT NULL,
    message text NOT NULL
);


--
-- Name: sink_position; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.sink_position (
    sink_id bigint NOT NULL,
    partition integer NOT NULL,
    leader_epoch integer NOT NULL,
    next_offset bigint NOT NULL,
    end_offset bigint NOT NULL
)
WITH (fillfactor='50', vacuum_truncate='false');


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
-- Name: v_backup; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_backup WITH (security_barrier='true') AS
 SELECT entry.value[5] AS location,
        CASE
            WHEN (NOT starts_with(entry.value[1], '000000000000-'::text)) THEN entry.value[1]
            ELSE NULL::text
        END AS manifest,
    r.recoverable_at,
    (statement_timestamp() - r.recoverable_at) AS age,
    (entry.value[4])::bigint AS bytes,
    NULLIF(entry.value[6], ''::text) AS problem
   FROM (rowlock.entry
     CROSS JOIN LATERAL ( SELECT to_timestamp((((NULLIF((entry.value[3])::bigint, '-1'::integer))::numeric / 1000.0))::double precision) AS recoverable_at) r)
  WHERE (entry.kind = 'backup'::text);


--
-- Name: VIEW v_backup; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_backup IS 'The newest backup in the bucket. No row if the cluster has never had a bucket';


--
-- Name: v_balancer; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_balancer WITH (security_barrier='true') AS
 SELECT entry.value[1] AS state,
    entry.value[2] AS reason,
    NULLIF(entry.value[4], ''::text) AS topic,
    NULLIF((entry.value[5])::integer, '-1'::integer) AS partition,
        CASE
            WHEN (entry.key[1] = 'move'::text) THEN 1
            ELSE NULLIF((entry.value[6])::integer, 0)
        END AS partitions,
    (string_to_array(entry.value[7], ','::text))::integer[] AS from_replicas,
    (string_to_array(entry.value[8], ','::text))::integer[] AS to_replicas,
    (entry.value[9])::bigint AS bytes,
    to_timestamp(((((entry.value[10])::bigint)::numeric / 1000.0))::double precision) AS started_at,
    to_timestamp((((NULLIF((entry.value[11])::bigint, 0))::numeric / 1000.0))::double precision) AS ended_at,
    entry.value[3] AS explanation,
        CASE
            WHEN (entry.key[1] = 'move'::text) THEN (entry.key[2])::bigint
            ELSE NULL::bigint
        END AS move
   FROM rowlock.entry
  WHERE ((entry.kind = 'balancer'::text) AND (entry.key[1] = ANY (ARRAY['move'::text, 'refusal'::text])))
  ORDER BY
        CASE
            WHEN (entry.key[1] = 'move'::text) THEN (entry.key[2])::bigint
            ELSE NULL::bigint
        END DESC, entry.key;


--
-- Name: VIEW v_balancer; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_balancer IS 'The moves that the balancer refuses, its running moves, and the last 100 that have ended';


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
  WHERE (NOT ((config.kind = 'topic'::text) AND starts_with(config.key, 'rowlock.link.'::text)))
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
-- Name: v_declarations; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_declarations WITH (security_barrier='true') AS
 SELECT o.value[1] AS owner,
    ( SELECT (r.value[1])::bigint AS value
           FROM rowlock.entry r
          WHERE ((r.kind = 'owner-revision'::text) AND (r.key = ARRAY[o.value[1]]))) AS revision,
    substr(o.kind, (length('owned-'::text) + 1)) AS kind,
        CASE o.kind
            WHEN 'owned-acl'::text THEN o.key[4]
            WHEN 'owned-quota'::text THEN ( SELECT string_agg((entity.type ||
                    CASE entity.part
                        WHEN '*'::text THEN '=<default>'::text
                        ELSE entity.part
                    END), ','::text ORDER BY entity.type) AS string_agg
               FROM UNNEST(ARRAY['user'::text, 'client-id'::text, 'ip'::text], o.key[1:3]) entity(type, part)
              WHERE (entity.part <> ''::text))
            ELSE o.key[1]
        END AS name,
        CASE o.kind
            WHEN 'owned-acl'::text THEN format('%s %s on %s %s %s from %s'::text, o.key[7], o.key[6], o.key[2], o.key[1], o.key[3], o.key[5])
            WHEN 'owned-quota'::text THEN o.key[4]
            ELSE NULL::text
        END AS detail,
    o.changed_at AS owned_since
   FROM rowlock.entry o
  WHERE (o.kind = ANY (ARRAY['owned-user'::text, 'owned-acl'::text, 'owned-quota'::text, 'owned-topic'::text, 'owned-subject'::text]))
  ORDER BY o.value[1], (substr(o.kind, (length('owned-'::text) + 1))),
        CASE o.kind
            WHEN 'owned-acl'::text THEN o.key[4]
            WHEN 'owned-quota'::text THEN ( SELECT string_agg((entity.type ||
                    CASE entity.part
                        WHEN '*'::text THEN '=<default>'::text
                        ELSE entity.part
                    END), ','::text ORDER BY entity.type) AS string_agg
               FROM UNNEST(ARRAY['user'::text, 'client-id'::text, 'ip'::text], o.key[1:3]) entity(type, part)
              WHERE (entity.part <> ''::text))
            ELSE o.key[1]
        END,
        CASE o.kind
            WHEN 'owned-acl'::text THEN format('%s %s on %s %s %s from %s'::text, o.key[7], o.key[6], o.key[2], o.key[1], o.key[3], o.key[5])
            WHEN 'owned-quota'::text THEN o.key[4]
            ELSE NULL::text
        END;


--
-- Name: VIEW v_declarations; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_declarations IS 'The objects that rowlock apply manages, with their owners';


--
-- Name: v_delegation_tokens; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_delegation_tokens WITH (security_barrier='true') AS
 SELECT entry.key[1] AS token_id,
    entry.value[1] AS owner,
    entry.value[2] AS requester,
    entry.value[6:] AS renewers,
    to_timestamp(((((entry.value[3])::bigint)::numeric / 1000.0))::double precision) AS issued_at,
    to_timestamp((((LEAST((entry.value[4])::bigint, '253402300799000'::bigint))::numeric / 1000.0))::double precision) AS expires_at,
    to_timestamp((((LEAST((entry.value[5])::bigint, '253402300799000'::bigint))::numeric / 1000.0))::double precision) AS renewable_until
   FROM rowlock.entry
  WHERE (entry.kind = 'delegation-token'::text)
  ORDER BY entry.value[1], (to_timestamp(((((entry.value[3])::bigint)::numeric / 1000.0))::double precision));


--
-- Name: VIEW v_delegation_tokens; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_delegation_tokens IS 'One row for each delegation token, without its HMAC';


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
    p.reported_at,
    (((o.committed_offset > p.high_watermark) AND (o.committed_at < p.valid_at)) IS TRUE) AS beyond_end
   FROM (rowlock.v_committed_offsets o
     LEFT JOIN rowlock.reported_end p ON (((p.topic_id = o.topic_id) AND (p.partition_index = o.partition))))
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
-- Name: v_link_topics; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_link_topics AS
 SELECT l.link,
    t.name AS topic,
    c.state,
    (string_to_array(c.copied_ends, ','::text))::bigint[] AS copied_ends,
    (string_to_array(c.boundaries, ','::text))::bigint[] AS boundaries,
    t.topic_id,
    NULLIF((c.source_topic_id)::uuid, '00000000-0000-0000-0000-000000000000'::uuid) AS source_topic_id
   FROM ((( SELECT config.name,
            min(config.value) FILTER (WHERE (config.key = 'rowlock.link.name'::text)) AS link,
            min(config.value) FILTER (WHERE (config.key = 'rowlock.link.state'::text)) AS state,
            min(config.value) FILTER (WHERE (config.key = 'rowlock.link.copied.ends'::text)) AS copied_ends,
            min(config.value) FILTER (WHERE (config.key = 'rowlock.link.boundaries'::text)) AS boundaries,
            min(config.value) FILTER (WHERE (config.key = 'rowlock.link.source.topic.id'::text)) AS source_topic_id
           FROM rowlock.config
          WHERE ((config.kind = 'topic'::text) AND starts_with(config.key, 'rowlock.link.'::text))
          GROUP BY config.name) c
     JOIN rowlock.topic t USING (name))
     JOIN rowlock.link_definition l USING (link))
  ORDER BY l.link, t.name;


--
-- Name: VIEW v_link_topics; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_link_topics IS 'The topics that links copy, or have copied';


--
-- Name: v_link_partitions; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_link_partitions AS
 SELECT t.link,
    t.topic,
    p.partition_index AS partition,
    t.state,
    NULLIF(r.source_end, '-1'::integer) AS source_end,
    to_timestamp((((NULLIF(r.source_end_at_ms, '-1'::integer))::numeric / 1000.0))::double precision) AS source_end_at,
    COALESCE(t.copied_ends[(p.partition_index + 1)], NULLIF(r.copied_end, '-1'::integer)) AS copied_end,
    r.lag_records,
        CASE
            WHEN (t.state = 'copying'::text) THEN round((((r.lag_ms)::numeric / 1000.0) + EXTRACT(epoch FROM (statement_timestamp() - r.reported_at))), 1)
            ELSE (0)::numeric
        END AS lag_seconds,
    t.boundaries[(p.partition_index + 1)] AS boundary,
    COALESCE((string_to_array(r.aborted_producers, ','::text))::bigint[], '{}'::bigint[]) AS aborted_producers,
    r.problem,
    r.reported_at,
    t.topic_id
   FROM ((rowlock.v_link_topics t
     JOIN rowlock.topic_partition p USING (topic_id))
     LEFT JOIN ( SELECT link_report.link,
            link_report.reported_at,
            u.topic_id,
            u.partition_index,
            u.source_end,
            u.source_end_at_ms,
            u.copied_end,
            u.lag_records,
            u.lag_ms,
            u.aborted_producers,
            u.problem
           FROM (rowlock.link_report
             CROSS JOIN LATERAL UNNEST(link_report.topic_ids, link_report.partition_indexes, link_report.source_ends, link_report.source_ends_at_ms, link_report.copied_ends, link_report.partition_lag_records, link_report.partition_lag_ms, link_report.aborted_producers, link_report.partition_problems) u(topic_id, partition_index, source_end, source_end_at_ms, copied_end, lag_records, lag_ms, aborted_producers, problem))) r USING (link, topic_id, partition_index))
  ORDER BY t.link, t.topic, p.partition_index;


--
-- Name: VIEW v_link_partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_link_partitions IS 'The progress of each linked partition. After a failover, what it has lost';


--
-- Name: v_links; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_links AS
 SELECT l.link,
    l.state,
    l.source,
    l.source_cluster_id,
    t.topics,
    r.lag_records,
        CASE
            WHEN t.copying THEN round((((r.lag_ms)::numeric / 1000.0) + EXTRACT(epoch FROM (statement_timestamp() - r.reported_at))), 1)
            ELSE (0)::numeric
        END AS lag_seconds,
    r.groups,
    to_timestamp((((NULLIF(r.groups_read_at_ms, '-1'::integer))::numeric / 1000.0))::double precision) AS groups_read_at,
    COALESCE(r.problems, '{}'::text[]) AS problems,
    r.reported_at
   FROM ((rowlock.link_definition l
     LEFT JOIN rowlock.link_report r USING (link, source_cluster_id))
     CROSS JOIN LATERAL ( SELECT count(*) AS topics,
            bool_or((v_link_topics.state = 'copying'::text)) AS copying
           FROM rowlock.v_link_topics
          WHERE (v_link_topics.link = l.link)) t)
  ORDER BY l.link;


--
-- Name: VIEW v_links; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_links IS 'Every link with its lag and its problems. lag_seconds includes the age of the report';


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
    p.topic_id,
    (((p.committed_offset > e.high_watermark) AND (p.committed_at < e.valid_at)) IS TRUE) AS beyond_end
   FROM ((rowlock.current_position p
     JOIN rowlock.topic t USING (topic_id))
     LEFT JOIN rowlock.reported_end e USING (topic_id, partition_index))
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
-- Name: v_scheduled; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_scheduled AS
 SELECT scheduled.id,
    scheduled.due,
    scheduled.topic,
    scheduled.partition,
    scheduled.key,
    scheduled.value,
    scheduled.header_keys,
    scheduled.header_values,
    scheduled.role_name,
    scheduled.created_at
   FROM rowlock.scheduled
  ORDER BY scheduled.due, scheduled.number;


--
-- Name: VIEW v_scheduled; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_scheduled IS 'The scheduled records that can still be cancelled';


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
    s.topic_id,
    (((s.start_offset > p.high_watermark) AND (s.updated_at < p.valid_at)) IS TRUE) AS beyond_end
   FROM ((rowlock.share_partition s
     JOIN rowlock.topic t USING (topic_id))
     LEFT JOIN rowlock.reported_end p USING (topic_id, partition_index))
  ORDER BY s.group_id, t.name, s.partition_index;


--
-- Name: VIEW v_share_partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_share_partitions IS 'The start offset and lag of each share group in each partition';


--
-- Name: v_sink_parked; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_sink_parked AS
 SELECT p.id,
    s.topic,
    COALESCE(s.target_topic, (s.target_table)::text) AS target,
    p.partition,
    p.record_offset,
    p.key,
    p.value,
    p.parked_at,
    p.reason,
    p.message
   FROM (rowlock.sink_parked p
     JOIN rowlock.sink s ON ((s.id = p.sink_id)))
  ORDER BY p.id;


--
-- Name: VIEW v_sink_parked; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_sink_parked IS 'The records that a sink cannot store';


--
-- Name: v_sinks; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_sinks AS
 SELECT s.topic,
    s.mode,
    COALESCE(s.target_topic, (s.target_table)::text) AS target,
    s.role_name,
    s.problem,
    ( SELECT (sum(GREATEST((p.end_offset - p.next_offset), (0)::bigint)))::bigint AS sum
           FROM rowlock.sink_position p
          WHERE (p.sink_id = s.id)) AS lag,
    ( SELECT count(*) AS count
           FROM rowlock.sink_parked p
          WHERE (p.sink_id = s.id)) AS parked_records
   FROM rowlock.sink s
  WHERE s.active
  ORDER BY s.topic, s.id;


--
-- Name: VIEW v_sinks; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_sinks IS 'The topics that the nodes copy into this database';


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
    t.created_at,
    COALESCE(c.sealed, false) AS sealed
   FROM ((rowlock.topic t
     CROSS JOIN LATERAL ( SELECT count(*) AS partitions,
            max((cardinality(topic_partition.replicas) - COALESCE(cardinality(topic_partition.adding_replicas), 0))) AS replication_factor,
            count(*) FILTER (WHERE (topic_partition.leader IS NULL)) AS leaderless,
            count(*) FILTER (WHERE ((cardinality(topic_partition.replicas) - COALESCE(cardinality(topic_partition.adding_replicas), 0)) > cardinality(topic_partition.in_sync_replicas))) AS under_replicated
           FROM rowlock.topic_partition
          WHERE (topic_partition.topic_id = t.topic_id)) p)
     CROSS JOIN LATERAL ( SELECT jsonb_object_agg(config.key, config.value) FILTER (WHERE (NOT starts_with(config.key, 'rowlock.link.'::text))) AS settings,
            bool_or((config.key = 'rowlock.link.sealed'::text)) AS sealed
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

INSERT INTO rowlock.change VALUES (1, '{1}', '{}', '{}', false, '2026-12-30 10:38:25.356722+00', false, '{}', false, 'a1901996-9e20-4800-bdc9-96a543e4c73e', '{authenticating-node,balancer-default,cluster-secret,feature,node-features}', '\x01');
INSERT INTO rowlock.change VALUES (2, '{}', '{}', '{}', false, '2026-12-30 10:38:27.576576+00', false, '{}', false, '4d452b74-062a-41b6-be0e-cfdf064ba3f7', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (3, '{}', '{}', '{}', false, '2026-12-30 10:38:28.581101+00', false, '{}', false, 'd3c61c19-3d66-4ee5-97c8-6914a94984e4', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (4, '{}', '{}', '{}', false, '2026-12-30 10:38:29.47074+00', false, '{}', false, 'c25b008d-835c-467e-bfb5-5733d5612d3c', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (5, '{}', '{}', '{}', false, '2026-12-30 10:38:30.230131+00', false, '{}', false, '649ab25b-07ed-45fb-9c03-9812263eafff', '{scram-credential,scram-decoy-key}', '\x01');
INSERT INTO rowlock.change VALUES (6, '{}', '{}', '{}', false, '2026-12-30 10:38:31.063887+00', false, '{}', false, '46b8acb8-c417-4425-bf69-e900c6d55dfb', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (7, '{}', '{}', '{}', false, '2026-12-30 10:38:32.239545+00', false, '{}', false, '75369761-f997-4bf8-8f60-56687425baa6', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (8, '{}', '{}', '{}', false, '2026-12-30 10:38:33.706793+00', false, '{}', false, 'daafcb47-cbfd-4cc3-9358-0fec043d2446', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (9, '{}', '{}', '{}', false, '2026-12-30 10:38:34.722869+00', true, '{}', false, 'f493c039-643e-462b-a83e-e102cb31cbd3', '{}', '\x01');
INSERT INTO rowlock.change VALUES (10, '{}', '{}', '{}', false, '2026-12-30 10:38:35.0402+00', true, '{}', false, '30e2911f-f3df-4698-8b20-23b40dd60888', '{}', '\x01');
INSERT INTO rowlock.change VALUES (11, '{}', '{}', '{}', false, '2026-12-30 10:38:35.354962+00', false, '{}', false, '874e8cb7-004e-4f05-81b3-e1ee5a0c216a', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (12, '{}', '{b24ad4d2-533d-491c-ade3-cf9d91a4dde6,47899c6d-b133-48eb-a895-c2be7c5a56fa,a3117a6c-0c12-42d6-864b-dd9d0f38edfc,d43c2ef3-d2d6-4993-ab9e-91bb96464652}', '{}', false, '2026-12-30 10:38:35.631307+00', false, '{}', false, 'dbdea18a-c501-4926-b303-b98e88de6517', '{}', '\x01');
INSERT INTO rowlock.change VALUES (13, '{}', '{}', '{}', false, '2026-12-30 10:38:37.123479+00', false, '{}', false, '00ca2691-fde7-4986-b14f-51a53e1b31f4', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (14, '{}', '{}', '{}', false, '2026-12-30 10:38:37.683706+00', false, '{}', false, '2c03d091-e5d5-4d46-9dc3-1f02d0081821', '{}', '\x01');
INSERT INTO rowlock.change VALUES (15, '{}', '{}', '{}', false, '2026-12-30 10:38:38.145059+00', false, '{}', false, '8080e9c7-f5f1-44a3-9580-57af28021be4', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (16, '{}', '{}', '{}', false, '2026-12-30 10:38:39.955109+00', false, '{}', false, 'e389cc8e-2b63-4115-9b80-b3a97b5df899', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (17, '{}', '{}', '{}', false, '2026-12-30 10:38:40.818477+00', false, '{}', false, '1eb78c4a-2027-4e0a-a878-331286843672', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (18, '{}', '{}', '{}', false, '2026-12-30 10:38:42.356642+00', false, '{}', false, 'd653b5bb-67bb-4ade-9668-3e7bfcd81c85', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (19, '{}', '{}', '{}', false, '2026-12-30 10:38:43.670772+00', false, '{}', false, '3224e9ab-a16d-4f1f-a6df-acc53b58b5e5', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (20, '{}', '{}', '{}', false, '2026-12-30 10:38:45.029556+00', false, '{}', false, '8ce733a6-17db-4e60-a04d-284aba791cdd', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (21, '{}', '{}', '{}', false, '2026-12-30 10:38:46.608648+00', false, '{}', false, '17c43de4-dbcf-4ac5-a640-d1eb040f6dcc', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (22, '{}', '{}', '{}', false, '2026-12-30 10:38:47.758977+00', false, '{}', false, '591bac0b-e238-4b60-b351-6cb5bc47d4e0', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (23, '{}', '{}', '{}', false, '2026-12-30 10:38:48.953662+00', false, '{}', false, '07e20e32-d68b-4742-8c6e-6c6f839e776e', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (24, '{}', '{}', '{}', false, '2026-12-30 10:38:50.314422+00', false, '{}', false, '1e97bdc2-300f-447e-9e37-867f93f724f1', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (25, '{}', '{}', '{}', false, '2026-12-30 10:38:51.488053+00', false, '{}', false, '76ec943e-25e9-46a3-a651-10fabddb4742', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (26, '{}', '{}', '{}', false, '2026-12-30 10:38:53.017283+00', false, '{}', false, '37453bfc-7e39-4b16-a882-04b6d7e91465', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (27, '{}', '{}', '{}', false, '2026-12-30 10:38:54.377332+00', false, '{}', false, '4046a5ee-1a39-4945-9a3e-16d185e1af69', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (28, '{}', '{}', '{}', false, '2026-12-30 10:38:54.770195+00', false, '{}', false, '51ce54a6-3f5d-435c-994c-eb04b8a6ad47', '{scram-credential}', '\x01');
INSERT INTO rowlock.change VALUES (29, '{}', '{}', '{}', false, '2026-12-30 10:38:55.165113+00', false, '{}', false, 'c5775be0-59de-4c68-9117-b0d0d1611c0c', '{scram-credential}', '\x01');
INSERT INTO rowlock.change VALUES (30, '{}', '{}', '{}', false, '2026-12-30 10:38:55.447304+00', false, '{}', false, '0ca4bcca-3447-42f5-a41b-aaed7f29ed0e', '{acl}', '\x01');
INSERT INTO rowlock.change VALUES (31, '{}', '{}', '{}', false, '2026-12-30 10:38:55.592405+00', false, '{}', false, 'e75e9e2f-a48c-4ba4-a4b0-cf386e39b785', '{quota}', '\x01');
INSERT INTO rowlock.change VALUES (32, '{}', '{}', '{}', false, '2026-12-30 10:38:55.82128+00', false, '{}', false, '89ab560e-9004-4180-a858-c5c1ddc2246e', '{client-metrics}', '\x01');
INSERT INTO rowlock.change VALUES (33, '{}', '{}', '{}', false, '2026-12-30 10:38:55.91245+00', false, '{}', false, 'ebfcdfd2-7890-44ef-a0c9-d80a7e96424a', '{client-metrics}', '\x01');
INSERT INTO rowlock.change VALUES (34, '{}', '{1aad3de8-2e6c-40e7-8884-935c39128f6d}', '{}', false, '2026-12-30 10:38:55.986798+00', false, '{}', false, 'aa6c98cc-972e-4b81-be4d-7a89d821a550', '{}', '\x01');
INSERT INTO rowlock.change VALUES (35, '{}', '{}', '{}', false, '2026-12-30 10:38:56.052206+00', false, '{}', false, '7ac58d14-b9dc-48c3-9e3c-0eb7fc12f2ba', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (36, '{}', '{}', '{}', false, '2026-12-30 10:38:56.406244+00', false, '{}', false, 'c142a2ef-b5ef-4ec0-911c-8954ad89fa75', '{group-config}', '\x01');
INSERT INTO rowlock.change VALUES (37, '{}', '{}', '{}', false, '2026-12-30 10:38:56.469995+00', false, '{}', false, '73e111bf-2aaf-4ffc-84cd-ec91383842e8', '{group-config}', '\x01');
INSERT INTO rowlock.change VALUES (38, '{}', '{}', '{}', false, '2026-12-30 10:38:56.514985+00', false, '{}', false, 'e2fcb2e0-2ce1-4975-9795-bde886a88866', '{group-config}', '\x01');
INSERT INTO rowlock.change VALUES (39, '{}', '{}', '{}', false, '2026-12-30 10:38:57.126597+00', false, '{}', false, 'a78f1e4e-da7a-48c2-9abd-6f8b1764da62', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (40, '{}', '{}', '{}', false, '2026-12-30 10:38:58.474446+00', false, '{}', false, '1b9ac911-de11-464b-bc2a-1728e1bc338a', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (41, '{}', '{}', '{}', false, '2026-12-30 10:38:59.719038+00', false, '{}', false, 'a26c01ce-b808-45f9-832f-dcc0c3061a42', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (42, '{}', '{}', '{}', false, '2026-12-30 10:39:01.051515+00', false, '{}', false, '379eedd2-1dfb-43b6-9725-c9f638799eb9', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (43, '{}', '{}', '{}', false, '2026-12-30 10:39:02.466548+00', false, '{}', false, 'eb9fa269-cf9e-44a6-8fdf-36dafbdc1686', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (44, '{}', '{}', '{}', false, '2026-12-30 10:39:03.947865+00', false, '{}', false, '84dce124-4abd-4fcb-8848-d97ba2e2dd1d', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (45, '{}', '{}', '{}', false, '2026-12-30 10:39:05.366655+00', false, '{}', false, 'f9bda5cf-5184-4600-bfba-0421ef4b931b', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (46, '{}', '{}', '{}', false, '2026-12-30 10:39:06.966627+00', false, '{}', false, 'edeb437c-3c5f-450f-9e5d-249ecf9b0717', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (47, '{}', '{}', '{}', false, '2026-12-30 10:39:08.256735+00', false, '{}', false, 'e956e386-20a4-4a69-a7fc-7de9529b0d8f', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (48, '{}', '{}', '{}', false, '2026-12-30 10:39:09.68382+00', false, '{}', false, '5e5f6f12-2a16-4f14-83f9-4979cc566100', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (49, '{}', '{}', '{}', false, '2026-12-30 10:39:10.905237+00', false, '{}', false, '6b8a15c7-ded1-4fcd-9857-d30532ff5271', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (50, '{}', '{}', '{}', false, '2026-12-30 10:39:12.088936+00', false, '{}', false, '8046143c-10bf-455d-ab04-3472409f91d0', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (51, '{}', '{}', '{}', false, '2026-12-30 10:39:13.37622+00', false, '{}', false, '87c52208-1697-40a3-952f-62fa408eba38', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (52, '{}', '{}', '{}', false, '2026-12-30 10:39:14.700336+00', false, '{}', false, '77bc7b57-1966-450b-b8b9-c6cdaa9d82f2', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (53, '{}', '{}', '{}', false, '2026-12-30 10:39:15.909683+00', false, '{}', false, 'd34361e8-fccd-403d-8dc5-4a7147316d96', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (54, '{}', '{}', '{}', false, '2026-12-30 10:39:17.132527+00', false, '{}', false, '3420f736-dec9-4769-a7dc-c3acaa059b7b', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (55, '{}', '{}', '{}', false, '2026-12-30 10:39:18.354566+00', false, '{}', false, 'fbf835dd-0284-464d-a392-28d485250cbc', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (56, '{}', '{a9d5c8e9-e2be-4eeb-90af-aa4e239944bc}', '{}', false, '2026-12-30 10:39:19.451856+00', false, '{}', false, '335e3c7e-60ee-458a-a44d-aca3e70e435e', '{}', '\x01');
INSERT INTO rowlock.change VALUES (57, '{}', '{}', '{}', false, '2026-12-30 10:39:19.529819+00', false, '{}', false, 'eee608b4-7c1b-4b5c-9285-d9f02c5d3976', '{acl}', '\x01');
INSERT INTO rowlock.change VALUES (58, '{}', '{}', '{}', false, '2026-12-30 10:39:20.45231+00', false, '{}', false, 'f10e825f-ba76-4492-8ab7-aac07346c40a', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (59, '{}', '{6a2b5ae8-df35-4c98-8455-e35a3e993e55}', '{}', false, '2026-12-30 10:39:21.03262+00', false, '{}', false, 'aa17569e-b6c9-43ef-ac75-ffa8208d62e7', '{}', '\x01');
INSERT INTO rowlock.change VALUES (60, '{}', '{}', '{}', false, '2026-12-30 10:39:21.154648+00', false, '{}', false, '79cd1075-a594-4acf-9287-c1a6325469c4', '{acl}', '\x01');
INSERT INTO rowlock.change VALUES (61, '{}', '{}', '{}', false, '2026-12-30 10:39:21.73389+00', false, '{}', false, '663d448d-8aaa-4c6d-9366-b59e82fcc3c0', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (62, '{}', '{}', '{}', false, '2026-12-30 10:39:22.543597+00', false, '{}', false, '0430e083-febd-4031-bfc6-d27a85f8c470', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (63, '{}', '{12da24fe-3eae-4040-aa40-d897a3e9c12b}', '{}', false, '2026-12-30 10:39:22.807214+00', false, '{}', false, '93ab92ed-b452-4a3c-aafe-e4bc2c222ddb', '{}', '\x01');
INSERT INTO rowlock.change VALUES (64, '{}', '{fb9a9309-5705-4c84-858e-533f08f0072f}', '{}', false, '2026-12-30 10:39:22.902294+00', false, '{}', false, '43f6c19b-e5a6-4758-aa44-52cd29672a0c', '{}', '\x01');
INSERT INTO rowlock.change VALUES (65, '{}', '{}', '{}', false, '2026-12-30 10:39:22.984402+00', false, '{}', false, 'ee9c7600-25f2-4b33-9d91-23fb5a2ed82a', '{acl}', '\x01');
INSERT INTO rowlock.change VALUES (66, '{}', '{}', '{}', false, '2026-12-30 10:39:23.794235+00', false, '{}', false, '15c51352-2d80-4d7c-8fd9-8e4283d39390', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (67, '{}', '{2cb7a7a2-7085-49fc-ae92-efe87192512c}', '{}', false, '2026-12-30 10:39:24.358799+00', false, '{}', false, 'c57375e3-13ae-4348-a887-2edd9226ef61', '{}', '\x01');
INSERT INTO rowlock.change VALUES (68, '{}', '{43411fa0-598f-4893-8944-2e8f434a890d}', '{}', false, '2026-12-30 10:39:24.443845+00', false, '{}', false, '19445b19-f871-42ef-98b8-3d508310c379', '{}', '\x01');
INSERT INTO rowlock.change VALUES (69, '{}', '{}', '{}', false, '2026-12-30 10:39:24.529298+00', false, '{}', false, 'a3943249-7e15-41f1-b9f9-033456daae11', '{acl}', '\x01');
INSERT INTO rowlock.change VALUES (70, '{}', '{}', '{}', false, '2026-12-30 10:39:25.044627+00', false, '{}', false, '70077bc9-4247-4bca-ba57-c6afa5a1e5e5', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (71, '{}', '{1c0a127c-d6ae-4124-925e-e5cdd9cdc05a}', '{}', false, '2026-12-30 10:39:26.167844+00', false, '{}', false, '9856fcb2-06a3-4086-b050-ea08643f00ac', '{}', '\x01');
INSERT INTO rowlock.change VALUES (72, '{}', '{}', '{}', false, '2026-12-30 10:39:26.202036+00', false, '{}', false, 'add2e743-5b29-43d1-8065-5692800ed1e2', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (73, '{}', '{}', '{}', false, '2026-12-30 10:39:26.272409+00', false, '{}', false, '37b08b03-610a-4d8a-9a08-ea9ed29afe4b', '{acl}', '\x01');
INSERT INTO rowlock.change VALUES (74, '{}', '{}', '{}', false, '2026-12-30 10:39:27.490025+00', false, '{}', false, '24f4741d-1506-4571-9a6c-2c1d4e8bd78c', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (75, '{}', '{}', '{}', false, '2026-12-30 10:39:28.736315+00', false, '{}', false, 'fb75f552-48c4-47c1-a86d-b159e49bfb0c', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (76, '{}', '{}', '{}', false, '2026-12-30 10:39:29.948675+00', false, '{}', false, 'e528294c-3833-46f7-bab6-07af0787ddcd', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (77, '{}', '{}', '{}', false, '2026-12-30 10:39:31.395873+00', false, '{}', false, '9b77d728-b760-405f-bda5-e2e06cff5aea', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (78, '{}', '{}', '{}', false, '2026-12-30 10:39:32.675414+00', false, '{}', false, '7606c660-811e-42ee-9469-1d4b914dd66c', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (79, '{}', '{}', '{}', false, '2026-12-30 10:39:33.850448+00', false, '{}', false, 'e97d8370-9e4d-4e12-8276-7f545afd81bf', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (80, '{}', '{}', '{}', false, '2026-12-30 10:39:35.083446+00', false, '{}', false, '0d7f40b4-13cb-4921-ad96-21356da32fd9', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (81, '{}', '{}', '{}', false, '2026-12-30 10:39:36.439759+00', false, '{}', false, '39c3203d-5397-40e5-bef6-2fd4f1908061', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (82, '{}', '{}', '{}', false, '2026-12-30 10:39:37.850008+00', false, '{}', false, '9f87fdbf-303a-49a2-8abd-e5be37ac5f23', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (83, '{}', '{}', '{}', false, '2026-12-30 10:39:39.080952+00', false, '{}', false, 'e6ddcf7e-de41-40e8-b15c-07e47800b0fa', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (84, '{}', '{}', '{}', false, '2026-12-30 10:39:40.249533+00', false, '{}', false, '7bd125f9-cd93-4bd4-9f94-89ce18e0eeeb', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (85, '{}', '{}', '{}', false, '2026-12-30 10:39:40.656937+00', false, '{}', false, 'c10b94de-5ad8-42fc-abd8-b7d375a6182e', '{link}', '\x01');
INSERT INTO rowlock.change VALUES (86, '{}', '{}', '{}', false, '2026-12-30 10:39:41.015855+00', false, '{}', false, '33bc7a20-6270-43b6-a0e3-cb72f902dfe1', '{acl}', '\x01');
INSERT INTO rowlock.change VALUES (87, '{}', '{59e5c743-ebe6-459a-81fe-c9c5d21f76b5}', '{}', false, '2026-12-30 10:39:41.076327+00', false, '{}', false, '808884af-e7b0-4f75-827f-11a41286aab9', '{}', '\x01');
INSERT INTO rowlock.change VALUES (88, '{}', '{}', '{}', false, '2026-12-30 10:39:41.524305+00', false, '{}', false, '7595ec4c-e712-48e0-9e43-dd501868df6d', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (89, '{}', '{}', '{}', false, '2026-12-30 10:39:42.108259+00', false, '{}', false, '2af3a89d-1c38-419d-af56-aa0e5542b747', '{link-epoch}', '\x01');
INSERT INTO rowlock.change VALUES (90, '{}', '{}', '{}', false, '2026-12-30 10:39:42.690978+00', false, '{}', false, '3148a5f9-ecf7-4e5c-baa9-50e1020f465f', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (91, '{}', '{}', '{}', false, '2026-12-30 10:39:43.997353+00', false, '{}', false, 'ec95ed96-59d2-4272-9004-1c6393e2f249', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (92, '{}', '{}', '{}', false, '2026-12-30 10:39:45.219683+00', false, '{}', false, 'a182a4b0-e7a8-42df-bb54-990f0757ad28', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (93, '{}', '{}', '{}', false, '2026-12-30 10:39:46.427061+00', false, '{}', false, 'ab08507f-49d5-4540-b07d-1b21edf6a311', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (94, '{}', '{}', '{}', false, '2026-12-30 10:39:47.732345+00', false, '{}', false, '7656b9a3-7930-4909-9021-4c96b3750d9d', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (95, '{}', '{}', '{}', false, '2026-12-30 10:39:49.028756+00', false, '{}', false, 'd37365e8-97ba-4aa5-9481-e962e9edcf0e', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (96, '{}', '{}', '{}', false, '2026-12-30 10:39:49.435854+00', false, '{}', false, 'b42b50c8-e186-4de0-8643-f2d07d551b0d', '{link}', '\x01');
INSERT INTO rowlock.change VALUES (97, '{}', '{fc6d06a2-4c1a-4398-bbc8-71056a69cb61}', '{}', false, '2026-12-30 10:39:49.771429+00', false, '{}', false, '3037bd9a-ae79-4768-bb96-6b5f2fe11c7a', '{}', '\x01');
INSERT INTO rowlock.change VALUES (98, '{}', '{}', '{}', false, '2026-12-30 10:39:50.399508+00', false, '{}', false, '5b71f441-7919-4e50-894d-965d4de2a755', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (99, '{}', '{}', '{}', false, '2026-12-30 10:39:50.458317+00', false, '{}', false, '3a440320-4a9e-46ed-9b2a-1f2021e4cfa4', '{link-epoch}', '\x01');
INSERT INTO rowlock.change VALUES (100, '{}', '{}', '{}', false, '2026-12-30 10:39:51.780972+00', false, '{}', false, '9bb3512e-82cf-4fbe-b7f4-900984e20d81', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (101, '{}', '{}', '{}', false, '2026-12-30 10:39:52.905679+00', false, '{}', false, '1e88e74d-8796-4ec6-840e-f6cba31099f5', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (102, '{}', '{}', '{}', false, '2026-12-30 10:39:54.301257+00', false, '{}', false, 'bf89b378-0c22-44ac-bbb3-ce1bc12175f0', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (103, '{}', '{}', '{}', false, '2026-12-30 10:39:55.76312+00', false, '{}', false, 'b3074d44-5272-4cae-8c83-2426c460f2f0', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (104, '{}', '{}', '{}', false, '2026-12-30 10:39:57.204861+00', false, '{}', false, 'c77c5809-ffb4-420a-b1cb-fdc31dfb8ab2', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (105, '{}', '{}', '{}', false, '2026-12-30 10:39:58.541051+00', false, '{}', false, '7f0b7803-ddd1-413d-bca5-9e0add9aa62b', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (106, '{}', '{}', '{}', false, '2026-12-30 10:39:59.803258+00', false, '{}', false, '8cd0b438-aaa5-4ceb-a6a5-4ae18ae376ca', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (107, '{}', '{}', '{}', false, '2026-12-30 10:40:01.014151+00', false, '{}', false, '045c4c93-fdae-40aa-adc4-ffe48600959a', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (108, '{}', '{fc6d06a2-4c1a-4398-bbc8-71056a69cb61}', '{}', false, '2026-12-30 10:40:02.225505+00', false, '{}', false, '858d85ab-714f-4f54-86bb-cbc6b6410b2e', '{}', '\x01');
INSERT INTO rowlock.change VALUES (109, '{}', '{}', '{}', false, '2026-12-30 10:40:02.312107+00', false, '{}', false, 'ff5931b2-0b64-49b8-9a02-7158f5464929', '{link}', '\x01');
INSERT INTO rowlock.change VALUES (110, '{}', '{}', '{}', false, '2026-12-30 10:40:02.406839+00', false, '{}', false, '336934b3-4717-4ab9-b72d-020e056b401c', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (111, '{}', '{fc6d06a2-4c1a-4398-bbc8-71056a69cb61}', '{}', false, '2026-12-30 10:40:02.523992+00', false, '{}', false, 'bc2e05c8-7afd-49f4-b26e-75d944ab5359', '{}', '\x01');
INSERT INTO rowlock.change VALUES (112, '{}', '{}', '{}', false, '2026-12-30 10:40:02.628713+00', false, '{}', false, '330b6503-d251-4295-8df1-5cb3fd495fca', '{link-epoch}', '\x01');
INSERT INTO rowlock.change VALUES (113, '{}', '{efd59555-2a72-4a1f-85f8-fc1b8ebe2fc5}', '{}', false, '2026-12-30 10:40:03.559008+00', false, '{}', false, '6838f37f-df65-4127-a30a-eef72fccb458', '{}', '\x01');
INSERT INTO rowlock.change VALUES (114, '{}', '{}', '{}', false, '2026-12-30 10:40:04.275599+00', false, '{}', false, '80e3e14f-fb34-44cf-8c9a-30b461587fe1', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (115, '{}', '{}', '{}', false, '2026-12-30 10:40:05.3335+00', false, '{}', false, '0260f6e8-6ef8-4321-b6b8-287aca0fe5ac', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (116, '{}', '{}', '{}', false, '2026-12-30 10:40:06.556779+00', false, '{}', false, '59794a9a-dd5b-4ef2-8b4c-eefd65bf0976', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (117, '{}', '{}', '{}', false, '2026-12-30 10:40:07.802602+00', false, '{}', false, '8619d8f2-1667-4350-af92-a07108e94591', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (118, '{}', '{}', '{}', false, '2026-12-30 10:40:08.956459+00', false, '{}', false, '86703cab-6a50-4ebc-a0c1-f24dfbd79373', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (119, '{}', '{}', '{}', false, '2026-12-30 10:40:10.12098+00', false, '{}', false, 'b526a3a8-fd77-4d08-a87d-b8a4fb9816a6', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (120, '{}', '{}', '{}', false, '2026-12-30 10:40:11.360321+00', false, '{}', false, '88500d45-42c0-493c-81b9-90cdd0c10293', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (121, '{}', '{efd59555-2a72-4a1f-85f8-fc1b8ebe2fc5}', '{}', false, '2026-12-30 10:40:12.025022+00', false, '{}', false, 'b1b4b558-d79b-48e6-a7c3-708997b8e207', '{}', '\x01');
INSERT INTO rowlock.change VALUES (122, '{}', '{}', '{}', false, '2026-12-30 10:40:12.697571+00', false, '{}', false, '9b88d0e5-afc2-4b4b-8766-506b96d7b50c', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (123, '{}', '{}', '{}', false, '2026-12-30 10:40:14.057066+00', false, '{}', false, '074284f4-d91f-4acb-ab62-9158fdaea0e1', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (124, '{}', '{}', '{}', false, '2026-12-30 10:40:15.388844+00', false, '{}', false, 'a9a977f6-6d76-4d0b-80b1-47a46946ca55', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (125, '{}', '{}', '{}', false, '2026-12-30 10:40:16.680302+00', false, '{}', false, '0188bf29-69ff-45e1-9e27-6a8b6eb79c5a', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (126, '{}', '{}', '{}', false, '2026-12-30 10:40:18.165405+00', false, '{}', false, 'd5df0a0a-5163-44ca-a6d0-6ad2e5689daf', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (127, '{}', '{}', '{}', false, '2026-12-30 10:40:19.536214+00', false, '{}', false, '9fb1346b-9703-4267-89e1-296d279cd38e', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (128, '{}', '{}', '{}', false, '2026-12-30 10:40:20.832215+00', false, '{}', false, '35b25542-edf3-4fd3-bce4-f72ff56dbda7', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (129, '{}', '{}', '{}', false, '2026-12-30 10:40:22.054041+00', false, '{}', false, '318ee6d0-6b0f-45e4-a662-c7a5f525e5f0', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (130, '{}', '{}', '{}', false, '2026-12-30 10:40:23.393581+00', false, '{}', false, '88589038-a74f-417f-abc2-000a90eff328', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (131, '{}', '{}', '{}', false, '2026-12-30 10:40:24.733742+00', false, '{}', false, '14b77543-951a-4dd8-b29f-b09dd0259313', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (132, '{}', '{}', '{}', false, '2026-12-30 10:40:25.933464+00', false, '{}', false, '508c2477-939c-49dc-a810-8de3366fd4ce', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (133, '{}', '{}', '{}', false, '2026-12-30 10:40:26.934462+00', false, '{}', false, 'ebf42d3e-d874-4f4e-86fc-a4f4e1aa632e', '{acl,owned-acl,owned-quota,owned-subject,owned-topic,owned-user,owner-revision,quota,scram-credential}', '\x01');
INSERT INTO rowlock.change VALUES (134, '{}', '{0777826a-cc39-4a87-a398-78f66512baa3}', '{}', false, '2026-12-30 10:40:27.086372+00', false, '{}', false, '2f65bf14-5ca7-434d-ab79-a15f9d60dc54', '{}', '\x01');
INSERT INTO rowlock.change VALUES (135, '{}', '{}', '{}', false, '2026-12-30 10:40:27.780164+00', false, '{}', false, '7ae4be18-ae7a-4398-a703-159eaaec0d56', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (136, '{}', '{}', '{}', false, '2026-12-30 10:40:28.718607+00', false, '{}', false, 'd4ab5e3e-1387-46e2-883d-f45b25865a2a', '{delegation-token}', '\x01');
INSERT INTO rowlock.change VALUES (137, '{}', '{}', '{}', false, '2026-12-30 10:40:28.810747+00', false, '{}', false, '623f609b-18f7-4423-ab05-0fc2cbc0b9ba', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (138, '{}', '{bdd30ba3-f2ec-4c6b-b0bf-a384980687c0}', '{}', false, '2026-12-30 10:40:28.88465+00', false, '{}', false, 'e2c25558-dd15-41f8-96d7-726a270b1a1f', '{}', '\x01');
INSERT INTO rowlock.change VALUES (139, '{}', '{47899c6d-b133-48eb-a895-c2be7c5a56fa}', '{}', false, '2026-12-30 10:40:29.029217+00', false, '{}', false, '54a5366a-e491-4c0b-99f5-454898875c0f', '{}', '\x01');
INSERT INTO rowlock.change VALUES (140, '{}', '{}', '{}', false, '2026-12-30 10:40:30.235721+00', false, '{}', false, '57f3f130-a8c5-437c-92f6-764dfe2651dd', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (141, '{}', '{}', '{}', false, '2026-12-30 10:40:31.410114+00', false, '{}', false, 'df12f46a-4612-42e3-b20c-376fec9fe9cd', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (142, '{}', '{}', '{}', false, '2026-12-30 10:40:32.701028+00', false, '{}', false, 'ff9bc739-f8ad-4dbd-b1e0-429fd4c548d7', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (143, '{}', '{}', '{}', false, '2026-12-30 10:40:34.092676+00', false, '{}', false, 'c702023e-219f-4cd2-9180-9e1808968be1', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (144, '{}', '{}', '{}', false, '2026-12-30 10:40:35.289714+00', false, '{}', false, '160b46b5-b15d-42a4-9e6f-645ebfce6e3f', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (145, '{}', '{}', '{}', false, '2026-12-30 10:40:36.71091+00', false, '{}', false, '0ed801b7-2367-4c67-97d2-e19d4fbc1e36', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (146, '{}', '{}', '{}', false, '2026-12-30 10:40:38.099661+00', false, '{}', false, '092d66fa-ecbd-46fe-90bb-85d45a0f890f', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (147, '{}', '{}', '{}', false, '2026-12-30 10:40:39.70626+00', false, '{}', false, '107b2c40-3b10-4bb2-931f-05dea8d77949', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (148, '{}', '{}', '{}', false, '2026-12-30 10:40:40.837184+00', false, '{}', false, '01db2fb0-2e0c-43bc-b3d2-f9efb265276e', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (149, '{}', '{}', '{}', false, '2026-12-30 10:40:42.157269+00', false, '{}', false, 'd7e8c593-f1cc-4fae-b6d3-fe61b8624edb', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (150, '{}', '{}', '{}', false, '2026-12-30 10:40:43.552991+00', false, '{}', false, '0120f7c7-baec-42cf-a6d2-f31f234ca2de', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (151, '{}', '{}', '{}', false, '2026-12-30 10:40:45.146642+00', false, '{}', false, '334b400b-f088-4edc-afc3-58f5f19de0ea', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (152, '{}', '{}', '{}', false, '2026-12-30 10:40:47.014041+00', false, '{}', false, '44f4c7e2-2634-43cf-a0d8-e8d9a39fc421', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (153, '{}', '{}', '{}', false, '2026-12-30 10:40:48.431564+00', false, '{}', false, 'b5765d29-edc9-4414-85ba-ada847fddd20', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (154, '{}', '{}', '{}', false, '2026-12-30 10:40:49.536686+00', false, '{}', false, 'b6db926b-41fc-4166-92eb-0fe02dc1effe', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (155, '{}', '{}', '{}', false, '2026-12-30 10:40:50.869466+00', false, '{}', false, '1a68fd22-e4ee-4f49-b4a3-bb1207ef7b0b', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (156, '{}', '{}', '{}', false, '2026-12-30 10:40:52.214269+00', false, '{}', false, 'e0a9e9da-69c7-4376-9b14-dda3910b60c6', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (157, '{}', '{}', '{}', false, '2026-12-30 10:40:53.53406+00', false, '{}', false, 'c8c1297f-2740-4a28-a0b8-a26efa1c8dfb', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (158, '{}', '{}', '{}', false, '2026-12-30 10:40:55.235976+00', false, '{}', false, '92f8658f-a7b3-49d0-83ec-19f98e20830d', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (159, '{}', '{}', '{}', false, '2026-12-30 10:40:56.328248+00', false, '{}', false, '65991c88-e862-4fc8-8ade-6d163c3e5eef', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (160, '{}', '{47899c6d-b133-48eb-a895-c2be7c5a56fa}', '{}', false, '2026-12-30 10:40:56.580142+00', false, '{}', false, 'b7dea89b-752e-4046-8c96-6a74a8e9bbde', '{}', '\x01');
INSERT INTO rowlock.change VALUES (161, '{}', '{}', '{}', false, '2026-12-30 10:40:58.098103+00', false, '{}', false, 'b06c064d-bbab-4cae-8760-cd396a976da5', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (162, '{}', '{}', '{}', false, '2026-12-30 10:40:59.25482+00', false, '{}', false, 'd65f4ff8-cec3-46e7-aa05-00f9e4f5e284', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (163, '{}', '{}', '{}', false, '2026-12-30 10:41:00.547187+00', false, '{}', false, '1a52d314-bb86-45f0-9caf-b799d8043136', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (164, '{}', '{}', '{}', false, '2026-12-30 10:41:01.777889+00', false, '{}', false, '4e6312d7-d294-4f9e-88cb-ef6e9d842965', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (165, '{}', '{}', '{}', false, '2026-12-30 10:41:03.028615+00', false, '{}', false, '167d02ef-e1c0-46ed-b2d4-cb819b5545ed', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (166, '{}', '{3f928974-0924-4e84-8d39-05e49d5d03ec}', '{}', false, '2026-12-30 10:41:03.189704+00', false, '{}', false, '270a11df-7fb3-49d5-bb92-3050ed7d445e', '{}', '\x01');
INSERT INTO rowlock.change VALUES (167, '{}', '{}', '{}', false, '2026-12-30 10:41:04.277996+00', false, '{}', false, '80876d01-1299-4fed-89e1-7770f5785dca', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (168, '{}', '{}', '{}', false, '2026-12-30 10:41:06.568495+00', false, '{}', false, 'f2b3a23f-8d63-48dd-ba10-b82e8d24420e', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (169, '{}', '{}', '{}', false, '2026-12-30 10:41:08.113787+00', false, '{}', false, 'ad6a2dd4-9cb2-4cd1-8d76-3f753db0b7bb', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (170, '{}', '{}', '{}', false, '2026-12-30 10:41:09.623242+00', false, '{}', false, '7ac16b42-5e33-4046-afed-006954b24f90', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (171, '{}', '{e733771d-999c-46a4-bef1-1e9e8dba65a0}', '{}', false, '2026-12-30 10:41:10.608707+00', false, '{}', false, 'af4a667d-bddc-4007-9c02-63d70ecd8f13', '{}', '\x01');
INSERT INTO rowlock.change VALUES (172, '{}', '{}', '{}', false, '2026-12-30 10:41:11.16978+00', false, '{}', false, 'fbd9b390-03ee-43de-8654-26d541e3f2cc', '{backup}', '\x01');
INSERT INTO rowlock.change VALUES (173, '{}', '{dcf2008c-2610-4e91-a273-f78d657b3f88}', '{}', false, '2026-12-30 10:41:12.480247+00', false, '{}', false, '42c9c458-fa4d-49f9-b02e-2f7015c7069d', '{}', '\x01');
INSERT INTO rowlock.change VALUES (174, '{}', '{}', '{}', false, '2026-12-30 10:41:12.672086+00', false, '{}', false, '1cfc808f-8210-4a84-a164-6ae3d0fd363b', '{backup}', '\x01');


--
-- Data for Name: cluster; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.cluster VALUES (1, 'GwysWHIOQci7xZH18GlhcQ', 174, 1, '26a05f23-7ffe-4f40-a92b-ab4f4292cab4', 0);


--
-- Data for Name: committed_offset; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.committed_offset VALUES ('set-by-admin', 'b24ad4d2-533d-491c-ade3-cf9d91a4dde6', 0, 6, -1, '', '2026-12-30 10:38:48.584651+00', NULL, 6, '2026-12-30 10:38:48.584651+00', NULL, NULL);
INSERT INTO rowlock.committed_offset VALUES ('billing', 'a3117a6c-0c12-42d6-864b-dd9d0f38edfc', 0, 7, 0, 'größe', '2026-12-30 10:38:52.184621+00', NULL, NULL, NULL, NULL, NULL);
INSERT INTO rowlock.committed_offset VALUES ('empty-classic', '1aad3de8-2e6c-40e7-8884-935c39128f6d', 0, 4, 0, '', '2026-12-30 10:39:00.027668+00', NULL, NULL, NULL, NULL, NULL);
INSERT INTO rowlock.committed_offset VALUES ('empty-consumer', '1aad3de8-2e6c-40e7-8884-935c39128f6d', 0, 4, 0, '', '2026-12-30 10:39:02.955363+00', NULL, NULL, NULL, NULL, NULL);
INSERT INTO rowlock.committed_offset VALUES ('empty-streams', '1aad3de8-2e6c-40e7-8884-935c39128f6d', 0, 4, 0, 'AgAAA7ssw9gA', '2026-12-30 10:39:08.969124+00', NULL, NULL, NULL, NULL, NULL);
INSERT INTO rowlock.committed_offset VALUES ('unlisted-linked', '59e5c743-ebe6-459a-81fe-c9c5d21f76b5', 0, 1, -1, '', '2026-12-30 10:39:43.773202+00', NULL, NULL, NULL, '2026-12-30 10:39:43.773202+00', 1798627180897);
INSERT INTO rowlock.committed_offset VALUES ('unlisted-linked', 'fc6d06a2-4c1a-4398-bbc8-71056a69cb61', 0, 1, -1, '', '2026-12-30 10:40:02.783317+00', NULL, NULL, NULL, '2026-12-30 10:40:02.783317+00', 1798627202657);
INSERT INTO rowlock.committed_offset VALUES ('active-streams', '1aad3de8-2e6c-40e7-8884-935c39128f6d', 0, 4, 0, 'AgAAA7ssw9gA', '2026-12-30 10:41:01.686049+00', NULL, NULL, NULL, NULL, NULL);
INSERT INTO rowlock.committed_offset VALUES ('unlisted-pipeline', 'a3117a6c-0c12-42d6-864b-dd9d0f38edfc', 0, 3, -1, '', '2026-12-30 10:41:03.786586+00', NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: config; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.config VALUES ('broker', '', 'log.cleaner.backoff.ms', '100', '2026-12-30 10:38:34.701386+00');
INSERT INTO rowlock.config VALUES ('broker', '1', 'message.max.bytes', '2000000', '2026-12-30 10:38:35.028947+00');
INSERT INTO rowlock.config VALUES ('topic', 'orders', 'index.interval.bytes', '128', '2026-12-30 10:38:35.591913+00');
INSERT INTO rowlock.config VALUES ('topic', 'orders', 'retention.ms', '-1', '2026-12-30 10:38:35.591968+00');
INSERT INTO rowlock.config VALUES ('topic', 'orders', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:38:35.591975+00');
INSERT INTO rowlock.config VALUES ('topic', 'orders', 'segment.ms', '25000', '2026-12-30 10:38:35.591982+00');
INSERT INTO rowlock.config VALUES ('topic', 'stamped', 'retention.ms', '-1', '2026-12-30 10:38:35.591988+00');
INSERT INTO rowlock.config VALUES ('topic', 'stamped', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:38:35.591993+00');
INSERT INTO rowlock.config VALUES ('topic', 'stamped', 'message.timestamp.type', 'LogAppendTime', '2026-12-30 10:38:35.591998+00');
INSERT INTO rowlock.config VALUES ('topic', 'trimmed', 'retention.ms', '-1', '2026-12-30 10:38:35.592003+00');
INSERT INTO rowlock.config VALUES ('topic', 'trimmed', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:38:35.592008+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'min.cleanable.dirty.ratio', '0.0', '2026-12-30 10:38:35.592013+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:38:35.592018+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'cleanup.policy', 'compact', '2026-12-30 10:38:35.592023+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'delete.retention.ms', '3000000000000', '2026-12-30 10:38:35.592028+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'retention.ms', '-1', '2026-12-30 10:38:35.592034+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'segment.ms', '25000', '2026-12-30 10:38:35.59204+00');
INSERT INTO rowlock.config VALUES ('topic', 'jobs', 'retention.ms', '-1', '2026-12-30 10:38:55.980691+00');
INSERT INTO rowlock.config VALUES ('topic', 'jobs', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:38:55.980731+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-sql-shop', 'retention.ms', '-1', '2026-12-30 10:39:19.450793+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-sql-shop', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:39:19.450829+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-sql-cluster', 'retention.ms', '-1', '2026-12-30 10:39:21.031583+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-sql-cluster', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:39:21.031623+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-reminders-shop', 'retention.ms', '-1', '2026-12-30 10:39:22.804926+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-reminders-shop', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:39:22.804977+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-reminders-shop.scheduled', 'retention.ms', '-1', '2026-12-30 10:39:22.898949+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-reminders-shop.scheduled', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:39:22.899002+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-reminders-cluster', 'retention.ms', '-1', '2026-12-30 10:39:24.357476+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-reminders-cluster', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:39:24.357509+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-reminders-cluster.scheduled', 'retention.ms', '-1', '2026-12-30 10:39:24.443055+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-reminders-cluster.scheduled', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:39:24.443087+00');
INSERT INTO rowlock.config VALUES ('topic', 'customers', 'retention.ms', '-1', '2026-12-30 10:39:26.160874+00');
INSERT INTO rowlock.config VALUES ('topic', 'customers', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:39:26.160949+00');
INSERT INTO rowlock.config VALUES ('topic', 'running', 'max.message.bytes', '1048588', '2026-12-30 10:39:41.074429+00');
INSERT INTO rowlock.config VALUES ('topic', 'running', 'retention.ms', '-1', '2026-12-30 10:39:41.0745+00');
INSERT INTO rowlock.config VALUES ('topic', 'running', 'rowlock.link.state', 'copying', '2026-12-30 10:39:41.074509+00');
INSERT INTO rowlock.config VALUES ('topic', 'running', 'rowlock.link.name', 'standby', '2026-12-30 10:39:41.074516+00');
INSERT INTO rowlock.config VALUES ('topic', 'running', 'rowlock.link.copy.id', '7c536a0b-085a-4c15-bad1-0afc85a1717d', '2026-12-30 10:39:41.074523+00');
INSERT INTO rowlock.config VALUES ('topic', 'running', 'rowlock.link.source.topic.id', '66bddd7a-62e3-403f-ae33-ee882b6013cd', '2026-12-30 10:39:41.07453+00');
INSERT INTO rowlock.config VALUES ('topic', 'running', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:39:41.074538+00');
INSERT INTO rowlock.config VALUES ('topic', 'promoted', 'max.message.bytes', '1048588', '2026-12-30 10:39:49.77068+00');
INSERT INTO rowlock.config VALUES ('topic', 'promoted', 'retention.ms', '-1', '2026-12-30 10:39:49.770712+00');
INSERT INTO rowlock.config VALUES ('topic', 'promoted', 'rowlock.link.name', 'migration', '2026-12-30 10:39:49.770728+00');
INSERT INTO rowlock.config VALUES ('topic', 'promoted', 'rowlock.link.copy.id', '53928ccc-fb65-4672-9934-82d32963bb2c', '2026-12-30 10:39:49.770735+00');
INSERT INTO rowlock.config VALUES ('topic', 'promoted', 'rowlock.link.source.topic.id', '9c116b6b-e85b-49df-9b93-379294718ce0', '2026-12-30 10:39:49.770742+00');
INSERT INTO rowlock.config VALUES ('topic', 'promoted', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:39:49.770749+00');
INSERT INTO rowlock.config VALUES ('topic', 'promoted', 'rowlock.link.state', 'promoted', '2026-12-30 10:40:02.521747+00');
INSERT INTO rowlock.config VALUES ('topic', 'promoted', 'rowlock.link.copied.ends', '1', '2026-12-30 10:40:02.521777+00');
INSERT INTO rowlock.config VALUES ('topic', 'promoted', 'rowlock.link.boundaries', '1', '2026-12-30 10:40:02.521809+00');
INSERT INTO rowlock.config VALUES ('topic', 'sealed', 'retention.ms', '-1', '2026-12-30 10:40:03.552043+00');
INSERT INTO rowlock.config VALUES ('topic', 'sealed', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:40:03.552092+00');
INSERT INTO rowlock.config VALUES ('topic', 'sealed', 'rowlock.link.sealed', 'true', '2026-12-30 10:40:12.013549+00');
INSERT INTO rowlock.config VALUES ('topic', 'declared', 'retention.ms', '604800000', '2026-12-30 10:40:27.072184+00');
INSERT INTO rowlock.config VALUES ('topic', 'declared', 'confluent.value.schema.validation', 'true', '2026-12-30 10:40:27.072226+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-tiered', 'local.retention.bytes', '1', '2026-12-30 10:40:28.877146+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-tiered', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:40:28.877334+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-tiered', 'retention.ms', '-1', '2026-12-30 10:40:28.877346+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-tiered', 'remote.storage.enable', 'true', '2026-12-30 10:40:28.877355+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-tiered', 'segment.ms', '25000', '2026-12-30 10:40:28.877364+00');
INSERT INTO rowlock.config VALUES ('topic', 'prices', 'remote.log.copy.disable', 'false', '2026-12-30 10:40:56.575065+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-transactions', 'retention.ms', '-1', '2026-12-30 10:41:03.188577+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-transactions', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:41:03.188634+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-bursts', 'retention.ms', '-1', '2026-12-30 10:41:10.606358+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-bursts', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:41:10.606416+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-bursts', 'remote.log.copy.disable', 'true', '2026-12-30 10:41:10.606424+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-journaled', 'retention.ms', '-1', '2026-12-30 10:41:12.479573+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-journaled', 'message.timestamp.after.max.ms', '9223372036854775807', '2026-12-30 10:41:12.479607+00');
INSERT INTO rowlock.config VALUES ('topic', 'unlisted-journaled', 'remote.log.copy.disable', 'true', '2026-12-30 10:41:12.479614+00');


--
-- Data for Name: consumer_group; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.consumer_group VALUES ('set-by-admin', 36, 'Empty', '2026-12-30 10:38:48.584754+00', NULL, 0, NULL, NULL, NULL, 'classic', NULL, NULL, NULL, NULL);
INSERT INTO rowlock.consumer_group VALUES ('billing', 59, 'Empty', '2026-12-30 10:38:52.236707+00', 'consumer', 2, NULL, NULL, '{}', 'classic', NULL, NULL, NULL, NULL);
INSERT INTO rowlock.consumer_group VALUES ('empty-classic', 18, 'Empty', '2026-12-30 10:39:00.075317+00', 'consumer', 2, NULL, NULL, '{}', 'classic', NULL, NULL, NULL, NULL);
INSERT INTO rowlock.consumer_group VALUES ('empty-consumer', 54, 'Empty', '2026-12-30 10:39:03.051464+00', 'consumer', 3, 'uniform', NULL, '{}', 'consumer', 3, 0, 43, '\x');
INSERT INTO rowlock.consumer_group VALUES ('empty-share', 31, 'Empty', '2026-12-30 10:39:05.827526+00', 'share', 3, 'simple', NULL, '{}', 'share', 3, 0, 44, '\x');
INSERT INTO rowlock.consumer_group VALUES ('empty-streams', 51, 'Empty', '2026-12-30 10:39:09.054547+00', 'streams', 3, 'sticky', NULL, '{}', 'streams', 3, 0, 47, '\x0000000000010100000000000000000000ffffffff010000000002023002056a6f62730101010101000000000000ff0000000000');
INSERT INTO rowlock.consumer_group VALUES ('unlisted-linked', 48, 'Empty', '2026-12-30 10:39:43.773876+00', NULL, 0, NULL, NULL, NULL, 'classic', NULL, NULL, NULL, NULL);
INSERT INTO rowlock.consumer_group VALUES ('active-consumer', 29, 'Stable', '2026-12-30 10:40:58.044999+00', 'consumer', 2, 'uniform', NULL, '{jobs}', 'consumer', 2, 2496770968533834368, 160, '\x');
INSERT INTO rowlock.consumer_group VALUES ('active-share', 24, 'Stable', '2026-12-30 10:40:58.091719+00', 'share', 2, 'simple', NULL, '{jobs}', 'share', 2, 2496770968533834368, 160, '\x');
INSERT INTO rowlock.consumer_group VALUES ('active-classic', 11, 'Stable', '2026-12-30 10:41:01.143969+00', 'consumer', 1, 'range', 'consumer-active-classic-21-512b80e8-89a9-4458-84d9-ab031418a0d7', '{jobs}', 'classic', NULL, NULL, NULL, NULL);
INSERT INTO rowlock.consumer_group VALUES ('active-streams', 44, 'Stable', '2026-12-30 10:41:01.208928+00', 'streams', 2, 'sticky', NULL, '{jobs}', 'streams', 2, 2496770968533834368, 160, '\x0000000000010100000000000000000000ffffffff010000000002023002056a6f62730101010101000000000000ff0000000000');
INSERT INTO rowlock.consumer_group VALUES ('unlisted-pipeline', 57, 'Empty', '2026-12-30 10:41:03.788957+00', NULL, 0, NULL, NULL, NULL, 'classic', NULL, NULL, NULL, NULL);


--
-- Data for Name: consumer_position; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.consumer_position VALUES ('unlisted-sql-cluster', 'a3117a6c-0c12-42d6-864b-dd9d0f38edfc', 0, 5, NULL, 0, 0, '-infinity', '2026-12-30 10:39:21.51401+00');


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

INSERT INTO rowlock.entry VALUES ('balancer-default', '{enabled}', '{}', '2026-12-30 10:38:24.841048+00');
INSERT INTO rowlock.entry VALUES ('node-features', '{1}', '{1,AUTO,group.version=1,rowlock.balancer.version=1,rowlock.client.metrics.version=1,rowlock.declaration.version=1,rowlock.delegation.token.version=1,rowlock.journal.version=2,rowlock.link.version=1,rowlock.object.storage.version=1,rowlock.outbox.version=1,rowlock.schema.validation.version=1,rowlock.secret.rotation.version=1,rowlock.security.version=1,rowlock.sink.version=1,rowlock.slot.version=1,rowlock.topic.config.version=1,share.version=2,streams.version=1,transaction.version=2}', '2026-12-30 10:38:24.84541+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.balancer.version}', '{1}', '2026-12-30 10:38:24.849471+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.journal.version}', '{2}', '2026-12-30 10:38:24.849513+00');
INSERT INTO rowlock.entry VALUES ('feature', '{group.version}', '{1}', '2026-12-30 10:38:24.849555+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.slot.version}', '{1}', '2026-12-30 10:38:24.849592+00');
INSERT INTO rowlock.entry VALUES ('feature', '{share.version}', '{2}', '2026-12-30 10:38:24.849603+00');
INSERT INTO rowlock.entry VALUES ('feature', '{streams.version}', '{1}', '2026-12-30 10:38:24.84962+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.object.storage.version}', '{1}', '2026-12-30 10:38:24.84963+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.client.metrics.version}', '{1}', '2026-12-30 10:38:24.84964+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.outbox.version}', '{1}', '2026-12-30 10:38:24.84965+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.secret.rotation.version}', '{1}', '2026-12-30 10:38:24.849661+00');
INSERT INTO rowlock.entry VALUES ('feature', '{transaction.version}', '{2}', '2026-12-30 10:38:24.849671+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.delegation.token.version}', '{1}', '2026-12-30 10:38:24.849681+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.sink.version}', '{1}', '2026-12-30 10:38:24.849692+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.security.version}', '{1}', '2026-12-30 10:38:24.849703+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.topic.config.version}', '{1}', '2026-12-30 10:38:24.849714+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.schema.validation.version}', '{1}', '2026-12-30 10:38:24.849725+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.link.version}', '{1}', '2026-12-30 10:38:24.849736+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.declaration.version}', '{1}', '2026-12-30 10:38:24.849748+00');
INSERT INTO rowlock.entry VALUES ('authenticating-node', '{1}', '{false,User:ANONYMOUS,User:admin}', '2026-12-30 10:38:24.850202+00');
INSERT INTO rowlock.entry VALUES ('cluster-secret', '{current}', '{2uA15+pGhxXStw3kGhcDllbADkvqMpbwYUoRAXWtz+Q=}', '2026-12-30 10:38:24.850677+00');
INSERT INTO rowlock.entry VALUES ('quota', '{"","",=192.0.2.1,connection_creation_rate}', '{20.0}', '2026-12-30 10:38:55.579776+00');
INSERT INTO rowlock.entry VALUES ('quota', '{"",=batch,"",request_percentage}', '{12.5}', '2026-12-30 10:38:55.579814+00');
INSERT INTO rowlock.entry VALUES ('scram-decoy-key', '{key}', '{t6ha4Vu3PsbHZtorMhNxSvUCspmSrVrxZBeDbMqsoag=}', '2026-12-30 10:38:30.209427+00');
INSERT INTO rowlock.entry VALUES ('scram-credential', '{admin,SCRAM-SHA-512}', '{4096,NDd4MXY0aXZ1eWttaWc2ZG95NDNxc3F4,QH8085s6e21BGUEOFK2VccYfkFkRU3ycXMP0MSl7WYf/aPGxOCqFONE2Dzezd3j+u4RrB1ACTi5a0MxBT2ReBw==,o3goSahCgIfGyvs9SHLxLwBDrs9KhhfSyJcgOtmGyi4ZNj6v0MD/kdl+JTZwB2xyocxDMdPk4S1x7JTWPPX66A==}', '2026-12-30 10:38:30.220053+00');
INSERT INTO rowlock.entry VALUES ('scram-credential', '{admin,SCRAM-SHA-256}', '{4096,dnJiOHozY2ltdTZ4YjF6ZmM0NmVoeDR5cA==,bWxkB6ZNzwiXeu9RBQ9Ix5tMJ+bvTbFTEJtke53dPw8=,PwfUwisdo+UVVqwtsiGSjvCXHw2Dp1H5Al95HI2FlAo=}', '2026-12-30 10:38:30.220103+00');
INSERT INTO rowlock.entry VALUES ('quota', '{=alice,=reports,"",consumer_byte_rate}', '{2000000.0}', '2026-12-30 10:38:55.579825+00');
INSERT INTO rowlock.entry VALUES ('quota', '{=alice,"","",producer_byte_rate}', '{1000000.0}', '2026-12-30 10:38:55.579832+00');
INSERT INTO rowlock.entry VALUES ('client-metrics', '{reports,match}', '{client_id=reports}', '2026-12-30 10:38:55.794744+00');
INSERT INTO rowlock.entry VALUES ('client-metrics', '{reports,metrics}', '{org.apache.kafka.producer.}', '2026-12-30 10:38:55.896728+00');
INSERT INTO rowlock.entry VALUES ('acl', '{GROUP,LITERAL,unlisted-sql-cluster,User:shop_app,*,READ,ALLOW}', '{}', '2026-12-30 10:39:21.148829+00');
INSERT INTO rowlock.entry VALUES ('scram-credential', '{alice,SCRAM-SHA-256}', '{4096,c3c1bHUwdWZyMHR0djJqbXY1aXE3eHBzbg==,F8ZfN9kKpftG94NN59ejqZx3S6NnFA8QuwG3Mdwhgkg=,cVjM/GkeKNO+4A6IkjsBezJAoOnLa8wOoFbL60Te07Y=}', '2026-12-30 10:38:54.76683+00');
INSERT INTO rowlock.entry VALUES ('scram-credential', '{alice,SCRAM-SHA-512}', '{4096,NTRzanFzZTBuaHVsZXpmZWFnczR5MGEwaw==,Rc2amnihKn5zhpPiPxR3mpF0rYPRlcHWifXF6r7D3/JL7W7Fwv3iiKu/cKy7aiEzB0wmV5zSvNkwhjhidHzWow==,LknmF40UdhTh1fmBWHI7alOpCqm27JxPtQ+phqHp9YJkva2UGm9XuXyWtHlwijQbJwbK2Fo8gxtulq2KTRnRCA==}', '2026-12-30 10:38:55.157176+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,prices,User:alice,*,READ,ALLOW}', '{}', '2026-12-30 10:38:55.441134+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,orders,User:alice,*,READ,ALLOW}', '{}', '2026-12-30 10:38:55.441185+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TRANSACTIONAL_ID,LITERAL,größe,User:alice,*,WRITE,ALLOW}', '{}', '2026-12-30 10:38:55.441199+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,unlisted-sql-shop,User:shop_app,*,WRITE,ALLOW}', '{}', '2026-12-30 10:39:19.529313+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,PREFIXED,pri,User:alice,127.0.0.1,ALL,DENY}', '{}', '2026-12-30 10:38:55.441207+00');
INSERT INTO rowlock.entry VALUES ('acl', '{GROUP,LITERAL,*,User:alice,*,READ,ALLOW}', '{}', '2026-12-30 10:38:55.441215+00');
INSERT INTO rowlock.entry VALUES ('group-config', '{empty-share,share.auto.offset.reset}', '{earliest}', '2026-12-30 10:38:56.399568+00');
INSERT INTO rowlock.entry VALUES ('group-config', '{empty-share,share.delivery.count.limit}', '{10}', '2026-12-30 10:38:56.460613+00');
INSERT INTO rowlock.entry VALUES ('group-config', '{empty-streams,streams.initial.rebalance.delay.ms}', '{0}', '2026-12-30 10:38:56.50735+00');
INSERT INTO rowlock.entry VALUES ('acl', '{GROUP,LITERAL,unlisted-sql-shop,User:shop_app,*,READ,ALLOW}', '{}', '2026-12-30 10:39:19.529394+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,orders,User:shop_app,*,READ,ALLOW}', '{}', '2026-12-30 10:39:19.529404+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,unlisted-sql-cluster,User:shop_app,*,WRITE,ALLOW}', '{}', '2026-12-30 10:39:21.148888+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,unlisted-reminders-shop.scheduled,User:shop_app,*,READ,ALLOW}', '{}', '2026-12-30 10:39:22.978706+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,unlisted-reminders-shop,User:shop_app,*,WRITE,ALLOW}', '{}', '2026-12-30 10:39:22.978754+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,unlisted-reminders-cluster,User:shop_app,*,WRITE,ALLOW}', '{}', '2026-12-30 10:39:24.519792+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,unlisted-reminders-cluster.scheduled,User:shop_app,*,READ,ALLOW}', '{}', '2026-12-30 10:39:24.51984+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,customers,User:shop,*,READ,ALLOW}', '{}', '2026-12-30 10:39:26.271741+00');
INSERT INTO rowlock.entry VALUES ('backup', '{latest}', '{000000000124-1798627271473-ce91228641bdc6e6,0,1798627263836,13088,file:///tmp/tmp.aVgkVImjzB/bucket,"partition unlisted-transactions-0 is behind: its upload is under way, or waits for an open transaction"}', '2026-12-30 10:41:12.671709+00');
INSERT INTO rowlock.entry VALUES ('link', '{migration}', '{promoted,ZI6FB7NgS-Sa2nmnscuPvg,bootstrap.servers,127.0.0.1:9741,copy.acls,false,sasl.jaas.config,"org.apache.kafka.common.security.scram.ScramLoginModule required username=\"link\" password=\"password-of-link\";",sasl.mechanism,SCRAM-SHA-512,security.protocol,SASL_PLAINTEXT,topics,prom.*}', '2026-12-30 10:40:02.306485+00');
INSERT INTO rowlock.entry VALUES ('owner-revision', '{shop}', '{7}', '2026-12-30 10:40:26.910649+00');
INSERT INTO rowlock.entry VALUES ('owned-user', '{carol}', '{shop}', '2026-12-30 10:40:26.91265+00');
INSERT INTO rowlock.entry VALUES ('scram-credential', '{carol,SCRAM-SHA-256}', '{8192,ZJQfwepRT4ceWx7fSCoomvnauU4ydozHUgzN/oT7OBM=,si9bdq2ADiPiQ64hZSUDmA5CnGJnOcQHKVtrZtI56UQ=,lPSlh9zJ/+ZWsFftwk2J2Pq9O6Wy59vTFcTvOdebgaE=}', '2026-12-30 10:40:26.91666+00');
INSERT INTO rowlock.entry VALUES ('scram-credential', '{carol,SCRAM-SHA-512}', '{8192,Xz81xOa2gqkjSjvcJRYO8NF4S3u1EHFbr5T2nAMlBdQ=,c91e3clNmJsKgZ7T/vKbTb5AqI1AkDTAcOBrmdxDIkw2k8eeINLGySBLWF2KG2cdEFyvQKmgr1ZhO507NyhzEQ==,F5sGKbInD8DTvAA2Nhmm36pC+oAyD6nPbOeMThcNPkyiFMZb+SwmbB25i7qQEZsu3ghLcL19sIvW6WmYTeHzWA==}', '2026-12-30 10:40:26.916724+00');
INSERT INTO rowlock.entry VALUES ('link', '{standby}', '{running,ZI6FB7NgS-Sa2nmnscuPvg,bootstrap.servers,127.0.0.1:9741,bytes.per.second,20000000,sasl.jaas.config,"org.apache.kafka.common.security.scram.ScramLoginModule required username=\"link\" password=\"password-of-link\";",sasl.mechanism,SCRAM-SHA-512,security.protocol,SASL_PLAINTEXT,topics,running}', '2026-12-30 10:39:40.653701+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,running,User:reader,*,READ,ALLOW}', '{standby}', '2026-12-30 10:39:41.012191+00');
INSERT INTO rowlock.entry VALUES ('owned-acl', '{TOPIC,LITERAL,declared,User:carol,*,READ,ALLOW}', '{shop}', '2026-12-30 10:40:26.92073+00');
INSERT INTO rowlock.entry VALUES ('link-epoch', '{7c536a0b-085a-4c15-bad1-0afc85a1717d,0}', '{1798713581608,"0 0 0 0 1"}', '2026-12-30 10:39:42.105588+00');
INSERT INTO rowlock.entry VALUES ('acl', '{TOPIC,LITERAL,declared,User:carol,*,READ,ALLOW}', '{}', '2026-12-30 10:40:26.921624+00');
INSERT INTO rowlock.entry VALUES ('owned-quota', '{=carol,"","",producer_byte_rate}', '{shop}', '2026-12-30 10:40:26.923033+00');
INSERT INTO rowlock.entry VALUES ('quota', '{=carol,"","",producer_byte_rate}', '{1000000.0}', '2026-12-30 10:40:26.923272+00');
INSERT INTO rowlock.entry VALUES ('owned-topic', '{declared}', '{shop}', '2026-12-30 10:40:26.923525+00');
INSERT INTO rowlock.entry VALUES ('owned-subject', '{prices-value}', '{shop}', '2026-12-30 10:40:26.923868+00');
INSERT INTO rowlock.entry VALUES ('delegation-token', '{A9h_AyCBmp3-q76oG2fmug}', '{alice,alice,1798627228663,4798627228663,4798627228663,scheduler}', '2026-12-30 10:40:28.708466+00');


--
-- Data for Name: flyway_schema_history; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.flyway_schema_history VALUES (0, NULL, '<< Flyway Schema Creation >>', 'SCHEMA', '"rowlock"', NULL, 'postgres', '2026-12-30 10:38:16.363575', 0, true);
INSERT INTO rowlock.flyway_schema_history VALUES (1, '1', 'cluster metadata', 'SQL', 'db/migration/V1__cluster_metadata.sql', 2114652267, 'postgres', '2026-12-30 10:38:16.736182', 308, true);
INSERT INTO rowlock.flyway_schema_history VALUES (2, '2', 'groups', 'SQL', 'db/migration/V2__groups.sql', -815659835, 'postgres', '2026-12-30 10:38:17.500045', 109, true);
INSERT INTO rowlock.flyway_schema_history VALUES (3, '3', 'progress and group views', 'SQL', 'db/migration/V3__progress_and_group_views.sql', 74420765, 'postgres', '2026-12-30 10:38:17.701603', 92, true);
INSERT INTO rowlock.flyway_schema_history VALUES (4, '4', 'slot tenure', 'SQL', 'db/migration/V4__slot_tenure.sql', -1438994166, 'postgres', '2026-12-30 10:38:17.986844', 37, true);
INSERT INTO rowlock.flyway_schema_history VALUES (5, '5', 'retention', 'SQL', 'db/migration/V5__retention.sql', -1805616666, 'postgres', '2026-12-30 10:38:18.092996', 19, true);
INSERT INTO rowlock.flyway_schema_history VALUES (6, '6', 'settings at run time', 'SQL', 'db/migration/V6__settings_at_run_time.sql', -1836622465, 'postgres', '2026-12-30 10:38:18.160705', 44, true);
INSERT INTO rowlock.flyway_schema_history VALUES (7, '7', 'several nodes', 'SQL', 'db/migration/V7__several_nodes.sql', -1062797242, 'postgres', '2026-12-30 10:38:18.278732', 134, true);
INSERT INTO rowlock.flyway_schema_history VALUES (8, '8', 'offline replicas', 'SQL', 'db/migration/V8__offline_replicas.sql', -1083029707, 'postgres', '2026-12-30 10:38:18.47591', 40, true);
INSERT INTO rowlock.flyway_schema_history VALUES (9, '9', 'reassignments', 'SQL', 'db/migration/V9__reassignments.sql', -1926636671, 'postgres', '2026-12-30 10:38:18.55299', 35, true);
INSERT INTO rowlock.flyway_schema_history VALUES (10, '10', 'drain plan', 'SQL', 'db/migration/V10__drain_plan.sql', -1861952331, 'postgres', '2026-12-30 10:38:18.639861', 103, true);
INSERT INTO rowlock.flyway_schema_history VALUES (11, '11', 'standby replicas', 'SQL', 'db/migration/V11__standby_replicas.sql', 2056853675, 'postgres', '2026-12-30 10:38:18.7898', 30, true);
INSERT INTO rowlock.flyway_schema_history VALUES (12, '12', 'older than before', 'SQL', 'db/migration/V12__older_than_before.sql', -1096109906, 'postgres', '2026-12-30 10:38:18.928439', 92, true);
INSERT INTO rowlock.flyway_schema_history VALUES (13, '13', 'moved before it was lost', 'SQL', 'db/migration/V13__moved_before_it_was_lost.sql', -1492195065, 'postgres', '2026-12-30 10:38:19.154081', 59, true);
INSERT INTO rowlock.flyway_schema_history VALUES (14, '14', 'silent leaders', 'SQL', 'db/migration/V14__silent_leaders.sql', -2143985296, 'postgres', '2026-12-30 10:38:19.273968', 62, true);
INSERT INTO rowlock.flyway_schema_history VALUES (15, '15', 'not without a living node', 'SQL', 'db/migration/V15__not_without_a_living_node.sql', 1599679939, 'postgres', '2026-12-30 10:38:19.38186', 21, true);
INSERT INTO rowlock.flyway_schema_history VALUES (16, '16', 'announce changes', 'SQL', 'db/migration/V16__announce_changes.sql', -315775220, 'postgres', '2026-12-30 10:38:19.470767', 22, true);


--
-- Data for Name: flyway_schema_history_2; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.flyway_schema_history_2 VALUES (1, '16', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'postgres', '2026-12-30 10:38:20.202738', 0, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (2, '17', 'displaced replicas', 'SQL', 'db/migration/V17__displaced_replicas.sql', -1542299992, 'postgres', '2026-12-30 10:38:20.38297', 19, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (3, '18', 'feature levels', 'SQL', 'db/migration/V18__feature_levels.sql', 697972985, 'postgres', '2026-12-30 10:38:20.43558', 49, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (4, '19', 'users', 'SQL', 'db/migration/V19__users.sql', 47580146, 'postgres', '2026-12-30 10:38:20.536603', 22, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (5, '20', 'acls', 'SQL', 'db/migration/V20__acls.sql', 1195662440, 'postgres', '2026-12-30 10:38:20.58466', 20, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (6, '21', 'quotas', 'SQL', 'db/migration/V21__quotas.sql', 29815700, 'postgres', '2026-12-30 10:38:20.624607', 32, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (7, '22', 'confirm access rights', 'SQL', 'db/migration/V22__confirm_access_rights.sql', -1099266381, 'postgres', '2026-12-30 10:38:20.69145', 16, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (8, '23', 'fencings', 'SQL', 'db/migration/V23__fencings.sql', -1698730508, 'postgres', '2026-12-30 10:38:20.756572', 29, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (9, '24', 'transactions', 'SQL', 'db/migration/V24__transactions.sql', -1315949757, 'postgres', '2026-12-30 10:38:20.832087', 80, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (10, '25', 'restored transactions', 'SQL', 'db/migration/V25__restored_transactions.sql', 657015284, 'postgres', '2026-12-30 10:38:20.931294', 56, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (11, '26', 'outbox', 'SQL', 'db/migration/V26__outbox.sql', -1236402053, 'postgres', '2026-12-30 10:38:21.033915', 111, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (12, '27', 'positions', 'SQL', 'db/migration/V27__positions.sql', 1971818725, 'postgres', '2026-12-30 10:38:21.245388', 154, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (13, '28', 'transaction operations', 'SQL', 'db/migration/V28__transaction_operations.sql', -1960579982, 'postgres', '2026-12-30 10:38:21.481453', 21, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (14, '29', 'large clusters', 'SQL', 'db/migration/V29__large_clusters.sql', -68890341, 'postgres', '2026-12-30 10:38:21.561557', 38, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (15, '30', 'epoch groups', 'SQL', 'db/migration/V30__epoch_groups.sql', 1126328548, 'postgres', '2026-12-30 10:38:21.613042', 55, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (16, '31', 'share state', 'SQL', 'db/migration/V31__share_state.sql', 1189371106, 'postgres', '2026-12-30 10:38:21.684907', 37, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (17, '32', 'group operations', 'SQL', 'db/migration/V32__group_operations.sql', -658977866, 'postgres', '2026-12-30 10:38:21.748065', 46, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (18, '33', 'schema registry', 'SQL', 'db/migration/V33__schema_registry.sql', -2144784624, 'postgres', '2026-12-30 10:38:21.836481', 49, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (19, '34', 'schema guids', 'SQL', 'db/migration/V34__schema_guids.sql', -1638736619, 'postgres', '2026-12-30 10:38:21.900936', 25, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (20, '35', 'record limits and offsets beyond end', 'SQL', 'db/migration/V35__record_limits_and_offsets_beyond_end.sql', 1157929686, 'postgres', '2026-12-30 10:38:21.942888', 106, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (21, '36', 'typed keys and values', 'SQL', 'db/migration/V36__typed_keys_and_values.sql', -344270488, 'postgres', '2026-12-30 10:38:22.093176', 8, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (22, '37', 'produce many', 'SQL', 'db/migration/V37__produce_many.sql', -821731852, 'postgres', '2026-12-30 10:38:22.17402', 38, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (23, '38', 'cluster links', 'SQL', 'db/migration/V38__cluster_links.sql', 316888420, 'postgres', '2026-12-30 10:38:22.270792', 64, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (24, '39', 'backup', 'SQL', 'db/migration/V39__backup.sql', 682307000, 'postgres', '2026-12-30 10:38:22.392009', 34, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (25, '40', 'balancer', 'SQL', 'db/migration/V40__balancer.sql', 2062738956, 'postgres', '2026-12-30 10:38:22.485174', 15, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (26, '41', 'declarations', 'SQL', 'db/migration/V41__declarations.sql', -193179654, 'postgres', '2026-12-30 10:38:22.521767', 41, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (27, '43', 'scheduled records', 'SQL', 'db/migration/V43__scheduled_records.sql', -1272947731, 'postgres', '2026-12-30 10:38:22.585985', 182, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (28, '44', 'materialize', 'SQL', 'db/migration/V44__materialize.sql', 1555585224, 'postgres', '2026-12-30 10:38:22.838319', 88, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (29, '45', 'delegation tokens', 'SQL', 'db/migration/V45__delegation_tokens.sql', 1297842697, 'postgres', '2026-12-30 10:38:22.989926', 38, true);


--
-- Data for Name: former_history; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: group_member; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.group_member VALUES ('active-classic', 0, 'consumer-active-classic-21-512b80e8-89a9-4458-84d9-ab031418a0d7', NULL, 'consumer-active-classic-21', '/127.0.0.1', 1800000, 300000, '{range,cooperative-sticky}', '{"\\x00030000000100046a6f6273ffffffff00000000ffffffffffff","\\x00030000000100046a6f627300000004ffffffff00000000ffffffffffff"}', '\x00030000000100046a6f62730000000100000000ffffffff', '{"jobs": [0]}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO rowlock.group_member VALUES ('active-streams', 0, 'RtfFWyrgRFupAtjdsf_vfg', NULL, 'active-streams-e4ed9075-df55-4b0e-b773-9dfe4e97762e-StreamThread-1-consumer', '/127.0.0.1', 1800000, 300000, '{}', '{}', '\x', '{"active:0": [0]}', 2, NULL, '{}', NULL, '{}', NULL, '{"active:0": [0]}', '{"target": [{"id": "00000000-0000-0000-0000-000000000000", "name": "active:0", "partitions": [0]}], "assigned": [{"id": "00000000-0000-0000-0000-000000000000", "name": "active:0", "epochs": [2], "partitions": [0]}], "revoking": [], "previous_epoch": 1, "awaits_partitions": false}', '\x010100000000000000000000ffffffff010000000001000000002565346564393037352d646635352d346230652d623737332d396466653465393737363265ff0100000000');
INSERT INTO rowlock.group_member VALUES ('active-consumer', 0, 'sRBifqHjS2ScVuO2pZ0qHQ', NULL, 'consumer-active-consumer-22', '/127.0.0.1', 1800000, 300000, '{}', '{}', '\x', '{"jobs": [0]}', 2, NULL, '{jobs}', NULL, '{}', NULL, '{"jobs": [0]}', '{"target": [{"id": "1aad3de8-2e6c-40e7-8884-935c39128f6d", "name": "jobs", "partitions": [0]}], "assigned": [{"id": "1aad3de8-2e6c-40e7-8884-935c39128f6d", "name": "jobs", "epochs": [2], "partitions": [0]}], "revoking": [], "previous_epoch": 0, "awaits_partitions": false}', '\x');
INSERT INTO rowlock.group_member VALUES ('active-share', 0, 'NY8WelAPR9G_eakKBgYwDg', NULL, 'consumer-active-share-23', '/127.0.0.1', 1800000, 0, '{}', '{}', '\x', '{"jobs": [0]}', 2, NULL, '{jobs}', NULL, '{}', NULL, '{"jobs": [0]}', '{"target": [{"id": "1aad3de8-2e6c-40e7-8884-935c39128f6d", "name": "jobs", "partitions": [0]}], "assigned": [{"id": "1aad3de8-2e6c-40e7-8884-935c39128f6d", "name": "jobs", "epochs": [2], "partitions": [0]}], "revoking": [], "previous_epoch": 0, "awaits_partitions": false}', '\x');


--
-- Data for Name: link_report; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.link_report VALUES ('migration', 'ZI6FB7NgS-Sa2nmnscuPvg', '2026-12-30 10:41:12.063506+00', 1798627272061, 0, 0, 1, 1798627271935, '{}', '{fc6d06a2-4c1a-4398-bbc8-71056a69cb61}', '{0}', '{1}', '{1798627271953}', '{1}', '{0}', '{0}', '{""}', '{NULL}');
INSERT INTO rowlock.link_report VALUES ('standby', 'ZI6FB7NgS-Sa2nmnscuPvg', '2026-12-30 10:41:11.536834+00', 1798627271533, 0, 0, 1, 1798627270054, '{}', '{59e5c743-ebe6-459a-81fe-c9c5d21f76b5}', '{0}', '{1}', '{1798627270120}', '{1}', '{0}', '{0}', '{""}', '{NULL}');


--
-- Data for Name: node; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.node VALUES (1, 1, '9497343b-9d98-4486-9854-abb25b97e50e', NULL, '2026-12-30 10:38:25.292816+00', 'ACTIVE');


--
-- Data for Name: node_endpoint; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.node_endpoint VALUES (1, 'peer', '127.0.0.1', 29138, 'PLAINTEXT');
INSERT INTO rowlock.node_endpoint VALUES (1, 'client', '127.0.0.1', 16249, 'PLAINTEXT');
INSERT INTO rowlock.node_endpoint VALUES (1, 'secured', '127.0.0.1', 16991, 'SASL_PLAINTEXT');


--
-- Data for Name: node_lease; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.node_lease VALUES (1, 1, '2026-12-30 10:41:18.253771+00', '2026-12-30 10:41:12.253771+00', '2026-12-30 10:38:25.352026+00', false);


--
-- Data for Name: outbox; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox VALUES (11, '2026-12-30 10:41:09.892038+00', 27, 0, '6a2b5ae8-df35-4c98-8455-e35a3e993e55:0', 'shop_app', 'unlisted-sql-cluster', '\x6b6579', '\x756e636f6e6669726d6564', '{unit}', '{"\\x6772c3b6c39f65"}');
INSERT INTO rowlock.outbox VALUES (12, '2026-12-30 10:41:13.684925+00', 23, 0, '', 'shop_app', 'unlisted-sql-cluster', '\x6b6579', '\x70656e64696e67', '{unit}', '{"\\x6772c3b6c39f65"}');


--
-- Data for Name: outbox_batch; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox_batch VALUES ('6a2b5ae8-df35-4c98-8455-e35a3e993e55:0', 5946987374642402649, 2, 0, 1, '{11}');


--
-- Data for Name: outbox_parked; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox_parked VALUES (2, '2026-12-30 10:39:21.686743+00', 22, 1, 'shop_app', 'unlisted-sql-cluster', '\x6b6579', '\x7061726b6564', '{unit}', '{"\\x6772c3b6c39f65"}', 'UNKNOWN_PARTITION', 'Topic unlisted-sql-cluster has no partition 1', '2026-12-30 10:39:22.355204+00');


--
-- Data for Name: outbox_relay; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox_relay VALUES (true, 'GwysWHIOQci7xZH18GlhcQ', 1, 3319094425133577862, '2026-12-30 10:37:04.49371+00', '2026-12-30 10:41:12.048909+00');


--
-- Data for Name: partition_progress; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.partition_progress VALUES ('a3117a6c-0c12-42d6-864b-dd9d0f38edfc', 2, 0, 0, 0, '2026-12-30 10:38:40.960197+00');
INSERT INTO rowlock.partition_progress VALUES ('a3117a6c-0c12-42d6-864b-dd9d0f38edfc', 0, 0, 0, 30, '2026-12-30 10:38:46.006232+00');
INSERT INTO rowlock.partition_progress VALUES ('a3117a6c-0c12-42d6-864b-dd9d0f38edfc', 1, 0, 0, 30, '2026-12-30 10:38:46.006242+00');
INSERT INTO rowlock.partition_progress VALUES ('d43c2ef3-d2d6-4993-ab9e-91bb96464652', 0, 0, 0, 1, '2026-12-30 10:38:46.006249+00');
INSERT INTO rowlock.partition_progress VALUES ('47899c6d-b133-48eb-a895-c2be7c5a56fa', 0, 0, 0, 41, '2026-12-30 10:38:50.941328+00');
INSERT INTO rowlock.partition_progress VALUES ('b24ad4d2-533d-491c-ade3-cf9d91a4dde6', 0, 0, 4, 10, '2026-12-30 10:38:50.941387+00');
INSERT INTO rowlock.partition_progress VALUES ('1aad3de8-2e6c-40e7-8884-935c39128f6d', 0, 0, 0, 4, '2026-12-30 10:39:00.933339+00');
INSERT INTO rowlock.partition_progress VALUES ('12da24fe-3eae-4040-aa40-d897a3e9c12b', 0, 0, 0, 1, '2026-12-30 10:39:25.930857+00');
INSERT INTO rowlock.partition_progress VALUES ('2cb7a7a2-7085-49fc-ae92-efe87192512c', 0, 0, 0, 1, '2026-12-30 10:39:25.930929+00');
INSERT INTO rowlock.partition_progress VALUES ('43411fa0-598f-4893-8944-2e8f434a890d', 0, 0, 0, 4, '2026-12-30 10:39:25.930941+00');
INSERT INTO rowlock.partition_progress VALUES ('fb9a9309-5705-4c84-858e-533f08f0072f', 0, 0, 0, 4, '2026-12-30 10:39:25.930955+00');
INSERT INTO rowlock.partition_progress VALUES ('1c0a127c-d6ae-4124-925e-e5cdd9cdc05a', 0, 0, 0, 4, '2026-12-30 10:39:31.081253+00');
INSERT INTO rowlock.partition_progress VALUES ('59e5c743-ebe6-459a-81fe-c9c5d21f76b5', 0, 0, 0, 1, '2026-12-30 10:39:45.939907+00');
INSERT INTO rowlock.partition_progress VALUES ('efd59555-2a72-4a1f-85f8-fc1b8ebe2fc5', 0, 0, 0, 0, '2026-12-30 10:40:05.9284+00');
INSERT INTO rowlock.partition_progress VALUES ('fc6d06a2-4c1a-4398-bbc8-71056a69cb61', 0, 0, 0, 3, '2026-12-30 10:40:05.928451+00');
INSERT INTO rowlock.partition_progress VALUES ('0777826a-cc39-4a87-a398-78f66512baa3', 0, 0, 0, 0, '2026-12-30 10:40:30.934024+00');
INSERT INTO rowlock.partition_progress VALUES ('bdd30ba3-f2ec-4c6b-b0bf-a384980687c0', 0, 0, 0, 38, '2026-12-30 10:40:55.948639+00');
INSERT INTO rowlock.partition_progress VALUES ('3f928974-0924-4e84-8d39-05e49d5d03ec', 0, 0, 0, 6, '2026-12-30 10:41:05.928959+00');
INSERT INTO rowlock.partition_progress VALUES ('6a2b5ae8-df35-4c98-8455-e35a3e993e55', 0, 0, 0, 2, '2026-12-30 10:41:10.947894+00');
INSERT INTO rowlock.partition_progress VALUES ('a9d5c8e9-e2be-4eeb-90af-aa4e239944bc', 0, 0, 0, 2, '2026-12-30 10:41:10.947964+00');
INSERT INTO rowlock.partition_progress VALUES ('e733771d-999c-46a4-bef1-1e9e8dba65a0', 0, 0, 0, 1, '2026-12-30 10:41:10.947976+00');
INSERT INTO rowlock.partition_progress VALUES ('e733771d-999c-46a4-bef1-1e9e8dba65a0', 1, 0, 0, 1, '2026-12-30 10:41:10.947993+00');
INSERT INTO rowlock.partition_progress VALUES ('e733771d-999c-46a4-bef1-1e9e8dba65a0', 2, 0, 0, 1, '2026-12-30 10:41:10.947999+00');
INSERT INTO rowlock.partition_progress VALUES ('e733771d-999c-46a4-bef1-1e9e8dba65a0', 3, 0, 0, 1, '2026-12-30 10:41:10.948004+00');


--
-- Data for Name: partition_retention; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.partition_retention VALUES ('1aad3de8-2e6c-40e7-8884-935c39128f6d', 0, 0, 0, 1, 308, 0, 308, 4102444800000, true, -1, -1, '2026-12-30 10:38:57.300055+00');
INSERT INTO rowlock.partition_retention VALUES ('47899c6d-b133-48eb-a895-c2be7c5a56fa', 0, 0, 0, 2, 441, 0, 349, 4102444839000, false, -1, -1, '2026-12-30 10:38:57.300394+00');
INSERT INTO rowlock.partition_retention VALUES ('a3117a6c-0c12-42d6-864b-dd9d0f38edfc', 0, 0, 0, 3, 3170, 0, 1313, 4102444824000, true, -1, -1, '2026-12-30 10:38:57.300409+00');
INSERT INTO rowlock.partition_retention VALUES ('a3117a6c-0c12-42d6-864b-dd9d0f38edfc', 1, 0, 0, 3, 3331, 0, 1397, 4102444825000, true, -1, -1, '2026-12-30 10:38:57.300417+00');
INSERT INTO rowlock.partition_retention VALUES ('b24ad4d2-533d-491c-ade3-cf9d91a4dde6', 0, 0, 4, 1, 740, 0, 740, 4102444809000, true, -1, -1, '2026-12-30 10:38:57.300424+00');
INSERT INTO rowlock.partition_retention VALUES ('d43c2ef3-d2d6-4993-ab9e-91bb96464652', 0, 0, 0, 1, 89, 0, 89, 1798627123617, true, -1, -1, '2026-12-30 10:38:57.300431+00');
INSERT INTO rowlock.partition_retention VALUES ('fb9a9309-5705-4c84-858e-533f08f0072f', 0, 0, 0, 1, 461, 0, 461, 4102444800000, true, -1, -1, '2026-12-30 10:39:23.902649+00');
INSERT INTO rowlock.partition_retention VALUES ('12da24fe-3eae-4040-aa40-d897a3e9c12b', 0, 0, 0, 1, 77, 0, 77, 1798627163962, true, -1, -1, '2026-12-30 10:39:24.413228+00');
INSERT INTO rowlock.partition_retention VALUES ('2cb7a7a2-7085-49fc-ae92-efe87192512c', 0, 0, 0, 1, 77, 0, 77, 1798627165676, true, -1, -1, '2026-12-30 10:39:25.938477+00');
INSERT INTO rowlock.partition_retention VALUES ('43411fa0-598f-4893-8944-2e8f434a890d', 0, 0, 0, 1, 461, 0, 461, 4102444800000, true, -1, -1, '2026-12-30 10:39:25.938533+00');
INSERT INTO rowlock.partition_retention VALUES ('1c0a127c-d6ae-4124-925e-e5cdd9cdc05a', 0, 0, 0, 1, 295, 0, 295, 4102444800000, true, -1, -1, '2026-12-30 10:39:27.594649+00');
INSERT INTO rowlock.partition_retention VALUES ('59e5c743-ebe6-459a-81fe-c9c5d21f76b5', 0, 0, 0, 1, 74, 0, 74, 4102444800000, false, -1, -1, '2026-12-30 10:39:42.206887+00');
INSERT INTO rowlock.partition_retention VALUES ('bdd30ba3-f2ec-4c6b-b0bf-a384980687c0', 0, 0, 0, 1, 155, 36, 155, 4102445340000, true, -1, -1, '2026-12-30 10:40:56.929257+00');
INSERT INTO rowlock.partition_retention VALUES ('fc6d06a2-4c1a-4398-bbc8-71056a69cb61', 0, 0, 0, 1, 245, 0, 245, 4102444800000, true, -1, -1, '2026-12-30 10:40:03.605418+00');
INSERT INTO rowlock.partition_retention VALUES ('e733771d-999c-46a4-bef1-1e9e8dba65a0', 0, 0, 0, 1, 462504, 0, 462504, 4102444800000, true, -1, -1, '2026-12-30 10:41:12.764324+00');
INSERT INTO rowlock.partition_retention VALUES ('3f928974-0924-4e84-8d39-05e49d5d03ec', 0, 0, 0, 1, 453, 0, 453, 4102444800000, true, -1, -1, '2026-12-30 10:41:05.067491+00');
INSERT INTO rowlock.partition_retention VALUES ('a9d5c8e9-e2be-4eeb-90af-aa4e239944bc', 0, 0, 0, 1, 186, 0, 186, 1798627269072, true, -1, -1, '2026-12-30 10:41:09.605655+00');
INSERT INTO rowlock.partition_retention VALUES ('6a2b5ae8-df35-4c98-8455-e35a3e993e55', 0, 0, 0, 1, 186, 0, 186, 1798627269892, true, -1, -1, '2026-12-30 10:41:10.642723+00');
INSERT INTO rowlock.partition_retention VALUES ('e733771d-999c-46a4-bef1-1e9e8dba65a0', 1, 0, 0, 1, 462504, 0, 462504, 4102444800000, true, -1, -1, '2026-12-30 10:41:12.764356+00');
INSERT INTO rowlock.partition_retention VALUES ('e733771d-999c-46a4-bef1-1e9e8dba65a0', 2, 0, 0, 1, 462504, 0, 462504, 4102444800000, true, -1, -1, '2026-12-30 10:41:12.764362+00');
INSERT INTO rowlock.partition_retention VALUES ('e733771d-999c-46a4-bef1-1e9e8dba65a0', 3, 0, 0, 1, 462504, 0, 462504, 4102444800000, true, -1, -1, '2026-12-30 10:41:12.764366+00');
INSERT INTO rowlock.partition_retention VALUES ('dcf2008c-2610-4e91-a273-f78d657b3f88', 0, 0, 0, 1, 82, 0, 82, 4102444800000, true, -1, -1, '2026-12-30 10:41:12.764026+00');


--
-- Data for Name: pending_offset; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.pending_offset VALUES ('unlisted-pipeline', 'a3117a6c-0c12-42d6-864b-dd9d0f38edfc', 0, 26, 5, -1, '', '2026-12-30 10:41:04.706317+00');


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

INSERT INTO rowlock.producer_transaction VALUES ('tiered', 1, 1, 22, 19, 22, 18, 60000, 'CompleteCommit', 19, true, '{}', '{}', 1798627255389, 1798627255567);
INSERT INTO rowlock.producer_transaction VALUES ('open', 10, 1, 26, 0, 26, -1, 900000, 'Ongoing', 1, false, '{3f928974-0924-4e84-8d39-05e49d5d03ec}', '{0}', 1798627264562, 1798627264562);
INSERT INTO rowlock.producer_transaction VALUES ('committed', 60, 1, 24, 1, 24, 0, 900000, 'CompleteCommit', 1, true, '{}', '{}', 1798627263534, 1798627263923);
INSERT INTO rowlock.producer_transaction VALUES ('aborted', 15, 1, 25, 1, 25, 0, 900000, 'CompleteAbort', 1, true, '{}', '{}', 1798627264145, 1798627264375);


--
-- Data for Name: recovering_partition; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: refusal; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: registry_head; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.registry_head VALUES (true, 13, 30576661678098);


--
-- Data for Name: registry_schema; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.registry_schema VALUES (1, '428a882de6ce8a9e36faaf29e022e80fb78f5d7079bc577bf7de719e637e00a0', 'AVRO', '{"type":"record","name":"Order","fields":[{"name":"id","type":"int"}]}', '[]', 1798627155189, 1, NULL);
INSERT INTO rowlock.registry_schema VALUES (2, 'f0b8dfcfe5183084ef0eb9efda10864bbc97d9e1ab8e6e4ec86930deb9412b2b', 'AVRO', '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}', '[]', 1798627155575, 2, NULL);
INSERT INTO rowlock.registry_schema VALUES (3, 'a8ce5a00559ffdf3dcd53a6267a53ecb315221e3a0b989737c403361af0949e5', 'JSON', '{"type":"object","properties":{"price":{"type":"number"}}}', '[]', 1798627156586, 3, NULL);
INSERT INTO rowlock.registry_schema VALUES (4, '17a75df7698acd60d882ea5f74ae4c9e8be5889466cbadaa962c9b0a0a3e25a4', 'PROTOBUF', 'syntax = "proto3";

message Money {
  int64 cents = 1;
}
', '[]', 1798627157754, 4, NULL);
INSERT INTO rowlock.registry_schema VALUES (5, '62fd0f8187b8f70fd58d10bd77cd035dc4f9b9acbfbb4152b00449f4fbdba2f2', 'PROTOBUF', 'syntax = "proto3";

import "money.proto";

message Invoice {
  Money total = 1;
}
', '[{"name":"money.proto","subject":"money","version":1}]', 1798627158116, 5, NULL);
INSERT INTO rowlock.registry_schema VALUES (6, '5a3231f2ecd446ee06f2cbccda521a1235e7e4beef4b6e118996d4fe06bb439a', 'AVRO', '"string"', '[]', 1798627158267, 6, NULL);
INSERT INTO rowlock.registry_schema VALUES (7, 'dc95cd7195194f0938596b08143c5733d0668d292ee92f219b0201e09873470d', NULL, NULL, NULL, 1798627158753, 10, NULL);


--
-- Data for Name: registry_settings; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.registry_settings VALUES ('', 'BACKWARD_TRANSITIVE', NULL, NULL, 1798627158938, 11);
INSERT INTO rowlock.registry_settings VALUES ('prices-value', 'FULL', NULL, NULL, 1798627159088, 12);
INSERT INTO rowlock.registry_settings VALUES ('money', NULL, NULL, 'READONLY', 1798627159354, 13);


--
-- Data for Name: registry_version; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.registry_version VALUES ('orders-value', 1, 1, 'LIVE', 1798627155189, 1);
INSERT INTO rowlock.registry_version VALUES ('orders-value', 2, 2, 'LIVE', 1798627155575, 2);
INSERT INTO rowlock.registry_version VALUES ('prices-value', 1, 3, 'LIVE', 1798627156586, 3);
INSERT INTO rowlock.registry_version VALUES ('money', 1, 4, 'LIVE', 1798627157754, 4);
INSERT INTO rowlock.registry_version VALUES ('invoices-value', 1, 5, 'LIVE', 1798627158116, 5);
INSERT INTO rowlock.registry_version VALUES ('soft-deleted', 1, 6, 'DELETED', 1798627158505, 8);
INSERT INTO rowlock.registry_version VALUES ('deleted', 1, 7, 'PURGED', 1798627158753, 10);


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
-- Data for Name: scheduled; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.scheduled VALUES ('2100-01-01 00:00:00+00', 4, '2026-12-30 10:39:24.897805+00', 29, 0, 'sql cancelled', 'shop_app', 'unlisted-reminders-cluster', '\x6b6579', '\x73716c2063616e63656c6c6564', '{unit}', '{"\\x6772c3b6c39f65"}');
INSERT INTO rowlock.scheduled VALUES ('2100-01-01 00:00:00+00', 5, '2026-12-30 10:39:25.080427+00', 24, 0, 'sql kept', 'shop_app', 'unlisted-reminders-cluster', '\x6b6579', '\x73716c206b657074', '{unit}', '{"\\x6772c3b6c39f65"}');
INSERT INTO rowlock.scheduled VALUES ('2100-01-01 00:00:00+00', 6, '2026-12-30 10:39:25.269696+00', 16, NULL, 'unlisted-reminders-cluster.scheduled/unwanted', 'shop_app', 'unlisted-reminders-cluster', NULL, '\x696e74616b652063616e63656c6c6564', NULL, NULL);
INSERT INTO rowlock.scheduled VALUES ('2100-01-01 00:00:00+00', 7, '2026-12-30 10:39:25.407692+00', 11, NULL, 'unlisted-reminders-cluster.scheduled@ed04a39d-8cea-44f9-83a4-7f56825088ed', 'shop_app', 'unlisted-reminders-cluster', NULL, '\x696e74616b65206b657074', NULL, NULL);
INSERT INTO rowlock.scheduled VALUES ('2000-01-01 00:00:00+00', 13, '2026-12-30 10:41:14.081295+00', 23, 0, 'overdue', 'shop_app', 'unlisted-reminders-cluster', '\x6b6579', '\x6f766572647565', '{unit}', '{"\\x6772c3b6c39f65"}');


--
-- Data for Name: searched_node; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: share_partition; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.share_partition VALUES ('empty-share', '1aad3de8-2e6c-40e7-8884-935c39128f6d', 0, 0, 4980443154819972, 3, 1, 0, '{{1,1,0,2},{2,2,4,0},{3,3,2,0}}', 2, '2026-12-30 10:39:05.793701+00');
INSERT INTO rowlock.share_partition VALUES ('active-share', '1aad3de8-2e6c-40e7-8884-935c39128f6d', 0, 0, 2351491035929206, 1, 4, 0, '{}', 0, '2026-12-30 10:40:58.162432+00');


--
-- Data for Name: silence; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: sink; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.sink VALUES (3, -3295826787952929320, '43411fa0-598f-4893-8944-2e8f434a890d', true, 'intake', 'unlisted-reminders-cluster.scheduled', 'shop_app', 'unlisted-reminders-cluster', NULL, NULL);


--
-- Data for Name: sink_parked; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.sink_parked VALUES (8, 3, 2, '2026-12-30 10:39:25.537479+00', 0, NULL, '\x7061726b6564', 'INVALID', 'The header rowlock-due is ''never'': send milliseconds since 1970, or a time such as 2030-01-31T12:00:00Z, up to the year 9999');


--
-- Data for Name: sink_position; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.sink_position VALUES (3, 0, 0, 4, 4);


--
-- Data for Name: topic; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.topic VALUES ('a3117a6c-0c12-42d6-864b-dd9d0f38edfc', 'orders', false, '2026-12-30 10:38:35.569985+00');
INSERT INTO rowlock.topic VALUES ('b24ad4d2-533d-491c-ade3-cf9d91a4dde6', 'trimmed', false, '2026-12-30 10:38:35.570358+00');
INSERT INTO rowlock.topic VALUES ('d43c2ef3-d2d6-4993-ab9e-91bb96464652', 'stamped', false, '2026-12-30 10:38:35.570368+00');
INSERT INTO rowlock.topic VALUES ('47899c6d-b133-48eb-a895-c2be7c5a56fa', 'prices', false, '2026-12-30 10:38:35.570373+00');
INSERT INTO rowlock.topic VALUES ('1aad3de8-2e6c-40e7-8884-935c39128f6d', 'jobs', false, '2026-12-30 10:38:55.978749+00');
INSERT INTO rowlock.topic VALUES ('a9d5c8e9-e2be-4eeb-90af-aa4e239944bc', 'unlisted-sql-shop', false, '2026-12-30 10:39:19.450025+00');
INSERT INTO rowlock.topic VALUES ('6a2b5ae8-df35-4c98-8455-e35a3e993e55', 'unlisted-sql-cluster', false, '2026-12-30 10:39:21.030785+00');
INSERT INTO rowlock.topic VALUES ('12da24fe-3eae-4040-aa40-d897a3e9c12b', 'unlisted-reminders-shop', false, '2026-12-30 10:39:22.801639+00');
INSERT INTO rowlock.topic VALUES ('fb9a9309-5705-4c84-858e-533f08f0072f', 'unlisted-reminders-shop.scheduled', false, '2026-12-30 10:39:22.89596+00');
INSERT INTO rowlock.topic VALUES ('2cb7a7a2-7085-49fc-ae92-efe87192512c', 'unlisted-reminders-cluster', false, '2026-12-30 10:39:24.356964+00');
INSERT INTO rowlock.topic VALUES ('43411fa0-598f-4893-8944-2e8f434a890d', 'unlisted-reminders-cluster.scheduled', false, '2026-12-30 10:39:24.44252+00');
INSERT INTO rowlock.topic VALUES ('1c0a127c-d6ae-4124-925e-e5cdd9cdc05a', 'customers', false, '2026-12-30 10:39:26.154318+00');
INSERT INTO rowlock.topic VALUES ('59e5c743-ebe6-459a-81fe-c9c5d21f76b5', 'running', false, '2026-12-30 10:39:41.074004+00');
INSERT INTO rowlock.topic VALUES ('fc6d06a2-4c1a-4398-bbc8-71056a69cb61', 'promoted', false, '2026-12-30 10:39:49.77026+00');
INSERT INTO rowlock.topic VALUES ('efd59555-2a72-4a1f-85f8-fc1b8ebe2fc5', 'sealed', false, '2026-12-30 10:40:03.550877+00');
INSERT INTO rowlock.topic VALUES ('0777826a-cc39-4a87-a398-78f66512baa3', 'declared', false, '2026-12-30 10:40:27.071719+00');
INSERT INTO rowlock.topic VALUES ('bdd30ba3-f2ec-4c6b-b0bf-a384980687c0', 'unlisted-tiered', false, '2026-12-30 10:40:28.847619+00');
INSERT INTO rowlock.topic VALUES ('3f928974-0924-4e84-8d39-05e49d5d03ec', 'unlisted-transactions', false, '2026-12-30 10:41:03.185697+00');
INSERT INTO rowlock.topic VALUES ('e733771d-999c-46a4-bef1-1e9e8dba65a0', 'unlisted-bursts', false, '2026-12-30 10:41:10.599219+00');
INSERT INTO rowlock.topic VALUES ('dcf2008c-2610-4e91-a273-f78d657b3f88', 'unlisted-journaled', false, '2026-12-30 10:41:12.479199+00');


--
-- Data for Name: topic_partition; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.topic_partition VALUES ('a3117a6c-0c12-42d6-864b-dd9d0f38edfc', 0, 1, 0, 0, '{1}', '{1}', 12, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('a3117a6c-0c12-42d6-864b-dd9d0f38edfc', 1, 1, 0, 0, '{1}', '{1}', 12, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('a3117a6c-0c12-42d6-864b-dd9d0f38edfc', 2, 1, 0, 0, '{1}', '{1}', 12, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('b24ad4d2-533d-491c-ade3-cf9d91a4dde6', 0, 1, 0, 0, '{1}', '{1}', 12, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('d43c2ef3-d2d6-4993-ab9e-91bb96464652', 0, 1, 0, 0, '{1}', '{1}', 12, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('47899c6d-b133-48eb-a895-c2be7c5a56fa', 0, 1, 0, 0, '{1}', '{1}', 12, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('1aad3de8-2e6c-40e7-8884-935c39128f6d', 0, 1, 0, 0, '{1}', '{1}', 34, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('a9d5c8e9-e2be-4eeb-90af-aa4e239944bc', 0, 1, 0, 0, '{1}', '{1}', 56, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('6a2b5ae8-df35-4c98-8455-e35a3e993e55', 0, 1, 0, 0, '{1}', '{1}', 59, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('12da24fe-3eae-4040-aa40-d897a3e9c12b', 0, 1, 0, 0, '{1}', '{1}', 63, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('fb9a9309-5705-4c84-858e-533f08f0072f', 0, 1, 0, 0, '{1}', '{1}', 64, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('2cb7a7a2-7085-49fc-ae92-efe87192512c', 0, 1, 0, 0, '{1}', '{1}', 67, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('43411fa0-598f-4893-8944-2e8f434a890d', 0, 1, 0, 0, '{1}', '{1}', 68, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('1c0a127c-d6ae-4124-925e-e5cdd9cdc05a', 0, 1, 0, 0, '{1}', '{1}', 71, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('59e5c743-ebe6-459a-81fe-c9c5d21f76b5', 0, 1, 0, 0, '{1}', '{1}', 87, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('fc6d06a2-4c1a-4398-bbc8-71056a69cb61', 0, 1, 0, 0, '{1}', '{1}', 97, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('efd59555-2a72-4a1f-85f8-fc1b8ebe2fc5', 0, 1, 0, 0, '{1}', '{1}', 113, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('0777826a-cc39-4a87-a398-78f66512baa3', 0, 1, 0, 0, '{1}', '{1}', 134, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('bdd30ba3-f2ec-4c6b-b0bf-a384980687c0', 0, 1, 0, 0, '{1}', '{1}', 138, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('3f928974-0924-4e84-8d39-05e49d5d03ec', 0, 1, 0, 0, '{1}', '{1}', 166, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('e733771d-999c-46a4-bef1-1e9e8dba65a0', 0, 1, 0, 0, '{1}', '{1}', 171, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('e733771d-999c-46a4-bef1-1e9e8dba65a0', 1, 1, 0, 0, '{1}', '{1}', 171, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('e733771d-999c-46a4-bef1-1e9e8dba65a0', 2, 1, 0, 0, '{1}', '{1}', 171, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('e733771d-999c-46a4-bef1-1e9e8dba65a0', 3, 1, 0, 0, '{1}', '{1}', 171, NULL, '{}', NULL, NULL, 1, NULL);
INSERT INTO rowlock.topic_partition VALUES ('dcf2008c-2610-4e91-a273-f78d657b3f88', 0, 1, 0, 0, '{1}', '{1}', 173, NULL, '{}', NULL, NULL, 1, NULL);


--
-- Data for Name: transaction_writer; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.transaction_writer VALUES ('9d99c656-8f2f-4b41-b66b-3ebe834614bc', 63);


--
-- Data for Name: unclean_election; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Name: outbox_id; Type: SEQUENCE SET; Schema: rowlock; Owner: -
--

SELECT pg_catalog.setval('rowlock.outbox_id', 13, true);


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
-- Name: link_report link_report_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.link_report
    ADD CONSTRAINT link_report_pkey PRIMARY KEY (link);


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
-- Name: scheduled scheduled_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.scheduled
    ADD CONSTRAINT scheduled_pkey PRIMARY KEY (id);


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
-- Name: sink_parked sink_parked_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.sink_parked
    ADD CONSTRAINT sink_parked_pkey PRIMARY KEY (id);


--
-- Name: sink sink_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.sink
    ADD CONSTRAINT sink_pkey PRIMARY KEY (id);


--
-- Name: sink_position sink_position_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.sink_position
    ADD CONSTRAINT sink_position_pkey PRIMARY KEY (sink_id, partition);


--
-- Name: sink sink_target_table_key; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.sink
    ADD CONSTRAINT sink_target_table_key UNIQUE (target_table);


--
-- Name: sink sink_target_topic_key; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.sink
    ADD CONSTRAINT sink_target_topic_key UNIQUE (target_topic);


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
-- Name: scheduled_due; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX scheduled_due ON rowlock.scheduled USING btree (due, number);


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
-- Name: sink_parked sink_parked_sink_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.sink_parked
    ADD CONSTRAINT sink_parked_sink_id_fkey FOREIGN KEY (sink_id) REFERENCES rowlock.sink(id) ON DELETE CASCADE;


--
-- Name: sink_position sink_position_sink_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.sink_position
    ADD CONSTRAINT sink_position_sink_id_fkey FOREIGN KEY (sink_id) REFERENCES rowlock.sink(id) ON DELETE CASCADE;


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
-- Name: FUNCTION cancel(id text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.cancel(id text) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.cancel(id text) TO shop_app;


--
-- Name: FUNCTION check_creator(creator text, subject text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.check_creator(creator text, subject text) FROM PUBLIC;


--
-- Name: FUNCTION check_sink_count(); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.check_sink_count() FROM PUBLIC;


--
-- Name: FUNCTION close_intake(topic text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.close_intake(topic text) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.close_intake(topic text) TO shop_app;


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
-- Name: FUNCTION discard_sink_parked(id bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.discard_sink_parked(id bigint) FROM PUBLIC;


--
-- Name: FUNCTION grant_access(role_name name); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.grant_access(role_name name) FROM PUBLIC;


--
-- Name: FUNCTION grant_new_function(signature regprocedure, description text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.grant_new_function(signature regprocedure, description text) FROM PUBLIC;


--
-- Name: FUNCTION open_intake(topic text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.open_intake(topic text) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.open_intake(topic text) TO shop_app;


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
-- Name: FUNCTION outbox_poll(rows_max integer, bytes_max integer, OUT has_rows boolean, OUT next_due_ms bigint, OUT has_sinks boolean); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_poll(rows_max integer, bytes_max integer, OUT has_rows boolean, OUT next_due_ms bigint, OUT has_sinks boolean) FROM PUBLIC;


--
-- Name: FUNCTION outbox_read(lanes text[], rows_max integer, bytes_max integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_read(lanes text[], rows_max integer, bytes_max integer) FROM PUBLIC;


--
-- Name: FUNCTION outbox_varint_bytes(length bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_varint_bytes(length bigint) FROM PUBLIC;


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
-- Name: FUNCTION produce(topic text, key bytea, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key bytea, value json, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key bytea, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key bytea, value jsonb, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key bytea, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.produce(topic text, key bytea, value text, headers jsonb, partition integer) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.produce(topic text, key bytea, value text, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key bigint, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key bigint, value bytea, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key bigint, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key bigint, value json, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key bigint, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key bigint, value jsonb, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key bigint, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key bigint, value text, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key text, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.produce(topic text, key text, value bytea, headers jsonb, partition integer) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.produce(topic text, key text, value bytea, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key text, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key text, value json, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key text, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key text, value jsonb, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key text, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.produce(topic text, key text, value text, headers jsonb, partition integer) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.produce(topic text, key text, value text, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key uuid, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key uuid, value bytea, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key uuid, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key uuid, value json, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key uuid, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key uuid, value jsonb, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce(topic text, key uuid, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key uuid, value text, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION produce_many(topic text, record_keys bytea[], record_values bytea[], headers jsonb[], partitions integer[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.produce_many(topic text, record_keys bytea[], record_values bytea[], headers jsonb[], partitions integer[]) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.produce_many(topic text, record_keys bytea[], record_values bytea[], headers jsonb[], partitions integer[]) TO shop_app;


--
-- Name: FUNCTION produce_many(topic text, record_keys bytea[], record_values text[], headers jsonb[], partitions integer[]); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce_many(topic text, record_keys bytea[], record_values text[], headers jsonb[], partitions integer[]) TO shop_app;


--
-- Name: FUNCTION produce_many(topic text, record_keys text[], record_values bytea[], headers jsonb[], partitions integer[]); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce_many(topic text, record_keys text[], record_values bytea[], headers jsonb[], partitions integer[]) TO shop_app;


--
-- Name: FUNCTION produce_many(topic text, record_keys text[], record_values text[], headers jsonb[], partitions integer[]); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce_many(topic text, record_keys text[], record_values text[], headers jsonb[], partitions integer[]) TO shop_app;


--
-- Name: FUNCTION retry_parked(id bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.retry_parked(id bigint) FROM PUBLIC;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bytea, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value bytea, headers jsonb, partition integer) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value bytea, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bytea, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value json, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bytea, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value jsonb, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bytea, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value text, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bigint, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bigint, value bytea, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bigint, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bigint, value json, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bigint, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bigint, value jsonb, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bigint, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bigint, value text, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key text, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key text, value bytea, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key text, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key text, value json, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key text, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key text, value jsonb, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key text, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key text, value text, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key uuid, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key uuid, value bytea, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key uuid, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key uuid, value json, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key uuid, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key uuid, value jsonb, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key uuid, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key uuid, value text, headers jsonb, partition integer) TO shop_app;


--
-- Name: FUNCTION session_may_read(resource_type text, resource_name text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.session_may_read(resource_type text, resource_name text) FROM PUBLIC;


--
-- Name: FUNCTION sink_advance(wanted_id bigint, expected_token bigint, next_token bigint, read_topic_id uuid, partitions integer[], leader_epochs integer[], next_offsets bigint[], end_offsets bigint[], park_partitions integer[], park_offsets bigint[], park_keys bytea[], park_values bytea[], park_reasons text[], park_messages text[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.sink_advance(wanted_id bigint, expected_token bigint, next_token bigint, read_topic_id uuid, partitions integer[], leader_epochs integer[], next_offsets bigint[], end_offsets bigint[], park_partitions integer[], park_offsets bigint[], park_keys bytea[], park_values bytea[], park_reasons text[], park_messages text[]) FROM PUBLIC;


--
-- Name: FUNCTION sink_report(wanted_id bigint, new_problem text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.sink_report(wanted_id bigint, new_problem text) FROM PUBLIC;


--
-- Name: FUNCTION sink_write_intake(intake rowlock.sink, partitions integer[], offsets bigint[], record_keys bytea[], record_values bytea[], headers text[], ids text[], due_millis bigint[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.sink_write_intake(intake rowlock.sink, partitions integer[], offsets bigint[], record_keys bytea[], record_values bytea[], headers text[], ids text[], due_millis bigint[]) FROM PUBLIC;


--
-- Name: FUNCTION sink_write_table(advanced rowlock.sink, partitions integer[], offsets bigint[], record_keys bytea[], record_values bytea[], headers text[], times bigint[], key_json text[], value_json text[], cleared_partitions integer[], cleared_offsets bigint[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.sink_write_table(advanced rowlock.sink, partitions integer[], offsets bigint[], record_keys bytea[], record_values bytea[], headers text[], times bigint[], key_json text[], value_json text[], cleared_partitions integer[], cleared_offsets bigint[]) FROM PUBLIC;


--
-- Name: FUNCTION table_register(topic text, target regclass, mode text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.table_register(topic text, target regclass, mode text) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.table_register(topic text, target regclass, mode text) TO shop_app;


--
-- Name: FUNCTION table_store(sink_id bigint, statement text, p integer[], o bigint[], k bytea[], v bytea[], h text[], t bigint[], kj text[], vj text[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.table_store(sink_id bigint, statement text, p integer[], o bigint[], k bytea[], v bytea[], h text[], t bigint[], kj text[], vj text[]) FROM PUBLIC;


--
-- Name: FUNCTION table_unregister(target regclass); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.table_unregister(target regclass) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.table_unregister(target regclass) TO shop_app;


--
-- PostgreSQL database dump complete
--


-- Not part of the dump: the transactions start when this file is loaded, so that the open one has not timed out.
UPDATE rowlock.producer_transaction
SET started_at_ms = extract(epoch FROM now()) * 1000, updated_at_ms = extract(epoch FROM now()) * 1000;
