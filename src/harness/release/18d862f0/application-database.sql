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
-- Name: consume(text, text, integer, bigint, bigint, uuid, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.consume("group" text, topic text, partition integer, "offset" bigint, expected bigint DEFAULT NULL::bigint, topic_id uuid DEFAULT NULL::uuid, leader_epoch integer DEFAULT NULL::integer) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    label text := format('group "%s" in %s-%s', "group", topic, partition);
    record_epoch integer := CASE WHEN leader_epoch >= 0 THEN leader_epoch END;
    stored rowlock.consumer_position;
BEGIN
    PERFORM rowlock.position_check_key("group", topic, partition);
    LOOP
        SELECT * INTO stored FROM rowlock.consumer_position AS p
        WHERE p.group_id = "group" AND p.topic = consume.topic AND p.partition_index = partition
        FOR NO KEY UPDATE;
        EXIT WHEN FOUND;
        INSERT INTO rowlock.consumer_position VALUES ("group", topic, partition) ON CONFLICT DO NOTHING;
    END LOOP;
    IF stored.topic_id <> topic_id THEN
        RAISE EXCEPTION 'The position of % belongs to topic id %, but the record has %', label, stored.topic_id, topic_id
            USING ERRCODE = 'RL002', HINT = 'The topic was re-created. Stop the consumers and reset the group''s offsets.';
    END IF;
    IF NOT rowlock.position_admits(label, stored.next_offset, stored.leader_epoch, stored.leader_epoch, "offset", record_epoch, expected) THEN
        RETURN false;
    END IF;
    UPDATE rowlock.consumer_position AS p
    SET next_offset = "offset" + 1, topic_id = coalesce(consume.topic_id, p.topic_id), leader_epoch = record_epoch,
        version = p.version + 1, updated_at = clock_timestamp()
    WHERE p.group_id = "group" AND p.topic = consume.topic AND p.partition_index = partition;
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
-- Name: move_positions(text, uuid, bigint[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.move_positions(topic text, topic_id uuid, boundaries bigint[]) RETURNS TABLE(group_id text, partition integer, old_offset bigint, next_offset bigint)
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    last_partition integer;
BEGIN
    PERFORM rowlock.position_check_key('any', topic, 0);
    IF topic_id IS NULL OR (array_ndims(boundaries) = 1 AND array_lower(boundaries, 1) = 1 AND 0 <= ALL (boundaries)) IS NOT TRUE THEN
        RAISE EXCEPTION 'The topic id or the boundaries of topic "%" are invalid', topic
            USING ERRCODE = 'invalid_parameter_value', HINT = 'Copy both from rowlock.v_link_topics, after the promotion has ended.';
    END IF;
    LOCK rowlock.position_move IN EXCLUSIVE MODE;
    IF EXISTS (SELECT FROM rowlock.position_move AS m WHERE m.topic_id = move_positions.topic_id AND m.boundaries = move_positions.boundaries) THEN
        RETURN;
    END IF;
    SELECT max(p.partition_index) INTO last_partition FROM rowlock.consumer_position AS p
    WHERE p.topic = move_positions.topic AND p.topic_id IS DISTINCT FROM move_positions.topic_id;
    IF last_partition >= cardinality(boundaries) THEN
        RAISE EXCEPTION 'Partition %-% has a position, but there are only % boundaries', topic, last_partition, cardinality(boundaries)
            USING ERRCODE = 'invalid_parameter_value', HINT = 'Append 0 for each partition that the link has not copied.';
    END IF;
    INSERT INTO rowlock.position_move VALUES (move_positions.topic_id, move_positions.boundaries);
    -- The leader epochs of the two clusters are unrelated.
    RETURN QUERY
    WITH old AS MATERIALIZED (
        SELECT p.group_id, p.partition_index, p.next_offset FROM rowlock.consumer_position AS p
        WHERE p.topic = move_positions.topic AND p.topic_id IS DISTINCT FROM move_positions.topic_id AND p.next_offset IS NOT NULL
        ORDER BY p.group_id, p.partition_index
        FOR NO KEY UPDATE
    ), moved AS (
        UPDATE rowlock.consumer_position AS p
        SET next_offset = least(p.next_offset, move_positions.boundaries[p.partition_index + 1]), topic_id = move_positions.topic_id,
            leader_epoch = NULL, version = p.version + 1, updated_at = clock_timestamp()
        FROM old AS o
        WHERE p.group_id = o.group_id AND p.topic = move_positions.topic AND p.partition_index = o.partition_index
        RETURNING p.group_id, p.partition_index, o.next_offset AS before, p.next_offset
    )
    SELECT * FROM moved ORDER BY 1, 2;
END
$$;


--
-- Name: FUNCTION move_positions(topic text, topic_id uuid, boundaries bigint[]); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.move_positions(topic text, topic_id uuid, boundaries bigint[]) IS 'Moves the positions of a topic to its promoted copy, and lowers them to the boundaries. A repeated call changes nothing';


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
-- Name: reset_position(text, text, integer, bigint, bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.reset_position("group" text, topic text, partition integer, "offset" bigint, version bigint DEFAULT NULL::bigint) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    PERFORM rowlock.position_check_key("group", topic, partition);
    IF "offset" IS NULL OR "offset" < 0 THEN
        RAISE EXCEPTION 'Offset % is invalid: pass 0 or more', "offset" USING ERRCODE = 'invalid_parameter_value';
    END IF;
    INSERT INTO rowlock.consumer_position AS p VALUES ("group", topic, partition, "offset", NULL, NULL, 1)
    ON CONFLICT ON CONSTRAINT consumer_position_pkey DO UPDATE
    SET next_offset = "offset", topic_id = NULL, leader_epoch = NULL, version = p.version + 1, updated_at = clock_timestamp()
    WHERE p.version = coalesce(reset_position.version, p.version);
    RETURN FOUND;
END
$$;


--
-- Name: FUNCTION reset_position("group" text, topic text, partition integer, "offset" bigint, version bigint); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.reset_position("group" text, topic text, partition integer, "offset" bigint, version bigint) IS 'Sets a position. False if a version is given and the position has another one; a missing position has version 0';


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
-- Name: stored_position(text, text, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.stored_position("group" text, topic text, partition integer) RETURNS TABLE(next_offset bigint, leader_epoch integer, version bigint)
    LANGUAGE sql STABLE SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
    SELECT p.next_offset, p.leader_epoch, p.version FROM rowlock.consumer_position AS p
    WHERE p.group_id = $1 AND p.topic = $2 AND p.partition_index = $3
$_$;


--
-- Name: FUNCTION stored_position("group" text, topic text, partition integer); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.stored_position("group" text, topic text, partition integer) IS 'The offset at which a consumer resumes. No row if the group has no position';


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
-- Name: customer; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.customer (
    key text NOT NULL,
    value jsonb,
    headers jsonb,
    record_partition integer,
    record_offset bigint,
    record_time timestamp with time zone
);


--
-- Name: customer_history; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.customer_history (
    key text,
    value jsonb,
    headers jsonb,
    record_partition integer NOT NULL,
    record_offset bigint NOT NULL,
    record_time timestamp with time zone
);


--
-- Name: consumer_position; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.consumer_position (
    group_id text NOT NULL,
    topic text NOT NULL,
    partition_index integer NOT NULL,
    next_offset bigint,
    topic_id uuid,
    leader_epoch integer,
    version bigint DEFAULT 0 NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0', vacuum_truncate='false');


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
-- Name: position_move; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.position_move (
    topic_id uuid NOT NULL,
    boundaries bigint[] NOT NULL,
    moved_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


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
-- Name: v_positions; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_positions AS
 SELECT consumer_position.group_id,
    consumer_position.topic,
    consumer_position.partition_index AS partition,
    consumer_position.next_offset,
    consumer_position.leader_epoch,
    consumer_position.updated_at,
    consumer_position.topic_id
   FROM rowlock.consumer_position
  ORDER BY consumer_position.group_id, consumer_position.topic, consumer_position.partition_index;


--
-- Name: VIEW v_positions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_positions IS 'The positions that rowlock.consume has stored';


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
-- Data for Name: customer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.customer VALUES ('ada', '1', NULL, 0, 0, '2100-01-01 00:00:00+00');
INSERT INTO public.customer VALUES ('bob', '2', NULL, 0, 2, '2100-01-01 00:00:00+00');
INSERT INTO public.customer VALUES ('eve', '3', NULL, 0, 3, '2100-01-01 00:00:00+00');


--
-- Data for Name: customer_history; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.customer_history VALUES ('ada', '1', NULL, 0, 0, '2100-01-01 00:00:00+00');
INSERT INTO public.customer_history VALUES ('bob', '2', NULL, 0, 2, '2100-01-01 00:00:00+00');
INSERT INTO public.customer_history VALUES ('eve', '3', NULL, 0, 3, '2100-01-01 00:00:00+00');


--
-- Data for Name: consumer_position; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.consumer_position VALUES ('unlisted-sql-shop', 'orders', 0, 5, NULL, NULL, 1, '2026-12-30 10:39:19.825175+00');


--
-- Data for Name: outbox; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox VALUES (15, '2026-12-30 10:41:09.07244+00', 27, 0, 'a9d5c8e9-e2be-4eeb-90af-aa4e239944bc:0', 'shop_app', 'unlisted-sql-shop', '\x6b6579', '\x756e636f6e6669726d6564', '{unit}', '{"\\x6772c3b6c39f65"}');
INSERT INTO rowlock.outbox VALUES (16, '2026-12-30 10:41:13.385023+00', 23, 0, '', 'shop_app', 'unlisted-sql-shop', '\x6b6579', '\x70656e64696e67', '{unit}', '{"\\x6772c3b6c39f65"}');


--
-- Data for Name: outbox_batch; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox_batch VALUES ('a9d5c8e9-e2be-4eeb-90af-aa4e239944bc:0', 5741835888223781273, 2, 0, 1, '{15}');


--
-- Data for Name: outbox_parked; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox_parked VALUES (2, '2026-12-30 10:39:19.98476+00', 22, 1, 'shop_app', 'unlisted-sql-shop', '\x6b6579', '\x7061726b6564', '{unit}', '{"\\x6772c3b6c39f65"}', 'UNKNOWN_PARTITION', 'Topic unlisted-sql-shop has no partition 1', '2026-12-30 10:39:20.780318+00');


--
-- Data for Name: outbox_relay; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox_relay VALUES (true, 'GwysWHIOQci7xZH18GlhcQ', 1, 2575330548215145101, '2026-12-30 10:37:04.49371+00', '2026-12-30 10:41:11.418319+00');


--
-- Data for Name: position_move; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: scheduled; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.scheduled VALUES ('2100-01-01 00:00:00+00', 4, '2026-12-30 10:39:23.315606+00', 29, 0, 'sql cancelled', 'shop_app', 'unlisted-reminders-shop', '\x6b6579', '\x73716c2063616e63656c6c6564', '{unit}', '{"\\x6772c3b6c39f65"}');
INSERT INTO rowlock.scheduled VALUES ('2100-01-01 00:00:00+00', 5, '2026-12-30 10:39:23.416862+00', 24, 0, 'sql kept', 'shop_app', 'unlisted-reminders-shop', '\x6b6579', '\x73716c206b657074', '{unit}', '{"\\x6772c3b6c39f65"}');
INSERT INTO rowlock.scheduled VALUES ('2100-01-01 00:00:00+00', 6, '2026-12-30 10:39:23.574923+00', 16, NULL, 'unlisted-reminders-shop.scheduled/unwanted', 'shop_app', 'unlisted-reminders-shop', NULL, '\x696e74616b652063616e63656c6c6564', NULL, NULL);
INSERT INTO rowlock.scheduled VALUES ('2100-01-01 00:00:00+00', 7, '2026-12-30 10:39:23.676799+00', 11, NULL, 'unlisted-reminders-shop.scheduled@8d18d05d-18d7-4ec1-a665-be0b8d1333b2', 'shop_app', 'unlisted-reminders-shop', NULL, '\x696e74616b65206b657074', NULL, NULL);
INSERT INTO rowlock.scheduled VALUES ('2000-01-01 00:00:00+00', 17, '2026-12-30 10:41:13.935658+00', 23, 0, 'overdue', 'shop_app', 'unlisted-reminders-shop', '\x6b6579', '\x6f766572647565', '{unit}', '{"\\x6772c3b6c39f65"}');


--
-- Data for Name: sink; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.sink VALUES (3, 8007053761741150450, 'fb9a9309-5705-4c84-858e-533f08f0072f', true, 'intake', 'unlisted-reminders-shop.scheduled', 'shop_app', 'unlisted-reminders-shop', NULL, NULL);
INSERT INTO rowlock.sink VALUES (11, 2490972471160433676, '1c0a127c-d6ae-4124-925e-e5cdd9cdc05a', true, 'latest', 'customers', 'shop', NULL, 'public.customer', NULL);
INSERT INTO rowlock.sink VALUES (12, 7264623915099062005, '1c0a127c-d6ae-4124-925e-e5cdd9cdc05a', true, 'all', 'customers', 'shop', NULL, 'public.customer_history', NULL);


--
-- Data for Name: sink_parked; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.sink_parked VALUES (8, 3, 2, '2026-12-30 10:39:23.784725+00', 0, NULL, '\x7061726b6564', 'INVALID', 'The header rowlock-due is ''never'': send milliseconds since 1970, or a time such as 2030-01-31T12:00:00Z, up to the year 9999');
INSERT INTO rowlock.sink_parked VALUES (13, 11, 1, '2026-12-30 10:39:27.46338+00', 0, '\x616461', '\x6e6f74204a534f4e', 'REJECTED', 'invalid input syntax for type json: Token "not" is invalid.');
INSERT INTO rowlock.sink_parked VALUES (14, 12, 1, '2026-12-30 10:39:27.483667+00', 0, '\x616461', '\x6e6f74204a534f4e', 'REJECTED', 'invalid input syntax for type json: Token "not" is invalid.');


--
-- Data for Name: sink_position; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.sink_position VALUES (3, 0, 0, 4, 4);
INSERT INTO rowlock.sink_position VALUES (11, 0, 0, 4, 4);
INSERT INTO rowlock.sink_position VALUES (12, 0, 0, 4, 4);


--
-- Name: outbox_id; Type: SEQUENCE SET; Schema: rowlock; Owner: -
--

SELECT pg_catalog.setval('rowlock.outbox_id', 17, true);


--
-- Name: customer_history customer_history_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.customer_history
    ADD CONSTRAINT customer_history_pkey PRIMARY KEY (record_partition, record_offset);


--
-- Name: customer customer_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.customer
    ADD CONSTRAINT customer_pkey PRIMARY KEY (key);


--
-- Name: consumer_position consumer_position_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.consumer_position
    ADD CONSTRAINT consumer_position_pkey PRIMARY KEY (group_id, topic, partition_index);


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
-- Name: scheduled scheduled_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.scheduled
    ADD CONSTRAINT scheduled_pkey PRIMARY KEY (id);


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
-- Name: scheduled_due; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX scheduled_due ON rowlock.scheduled USING btree (due, number);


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
-- Name: FUNCTION move_positions(topic text, topic_id uuid, boundaries bigint[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.move_positions(topic text, topic_id uuid, boundaries bigint[]) FROM PUBLIC;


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
-- Name: FUNCTION reset_position("group" text, topic text, partition integer, "offset" bigint, version bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.reset_position("group" text, topic text, partition integer, "offset" bigint, version bigint) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.reset_position("group" text, topic text, partition integer, "offset" bigint, version bigint) TO shop_app;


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
-- Name: FUNCTION stored_position("group" text, topic text, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.stored_position("group" text, topic text, partition integer) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.stored_position("group" text, topic text, partition integer) TO shop_app;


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


