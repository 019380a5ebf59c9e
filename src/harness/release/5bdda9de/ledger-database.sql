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
-- Name: outbox_cursor; Type: TYPE; Schema: rowlock; Owner: -
--

CREATE TYPE rowlock.outbox_cursor AS (
	seen pg_snapshot,
	first_id bigint,
	due timestamp with time zone,
	number bigint,
	late_dues timestamp with time zone[],
	late_numbers bigint[]
);


--
-- Name: sink_record; Type: TYPE; Schema: rowlock; Owner: -
--

CREATE TYPE rowlock.sink_record AS (
	p integer,
	o bigint,
	k bytea,
	v bytea,
	h text,
	t bigint,
	kj text,
	vj text,
	reason text,
	message text,
	is_transient boolean
);


--
-- Name: access_functions(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.access_functions() RETURNS name[]
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
    SELECT '{produce, produce_many, consume, stored_position, reset_position, schedule, cancel, open_intake, close_intake,
        table_register, table_unregister, open_inbox}'::name[]
$$;


--
-- Name: acting_role(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.acting_role() RETURNS text
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
    SELECT coalesce(nullif(current_setting('role'), 'none'), session_user::text)
$$;


--
-- Name: advance_ids(bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.advance_ids(used bigint) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    highest bigint := greatest(used, (SELECT max(id) FROM rowlock.outbox_parked), (SELECT max(id) FROM rowlock.sink),
        (SELECT max(id) FROM rowlock.sink_parked), (SELECT max(id) FROM rowlock.inbox_record));
BEGIN
    PERFORM setval('rowlock.outbox_id', highest) FROM rowlock.outbox_id WHERE last_value < highest OR last_value = highest AND NOT is_called;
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
    placeholder tid;
BEGIN
    WHILE placeholder IS NULL AND octet_length(id) <= 500 LOOP
        DELETE FROM rowlock.scheduled AS s WHERE s.id = cancel.id COLLATE "C" RETURNING coalesce(s.owner_role, s.role_name) INTO creator;
        IF FOUND THEN
            PERFORM rowlock.check_creator(creator, format('The scheduled record "%s"', id));
            RETURN true;
        END IF;
        INSERT INTO rowlock.scheduled (id, due, number, size, role_name, topic) VALUES (id, 'infinity', 0, 0, '', '')
        ON CONFLICT ON CONSTRAINT scheduled_pkey DO NOTHING RETURNING ctid INTO placeholder;
    END LOOP;
    DELETE FROM rowlock.scheduled WHERE ctid = placeholder;
    RETURN false;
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
    IF creator <> session_user AND NOT pg_has_role(session_user, current_user, 'MEMBER') AND (to_regclass('rowlock.cluster') IS NOT NULL
            OR EXISTS (SELECT FROM rowlock.role_group WHERE pg_has_role(session_user, to_regrole(quote_ident(role_name)), 'MEMBER')))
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
-- Name: clear_copy(boolean); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.clear_copy(force boolean DEFAULT false) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '5s'
    SET client_min_messages TO 'warning'
    AS $$
DECLARE
    lease_end timestamptz := (SELECT lease_until FROM rowlock.outbox_relay);
BEGIN
    -- A fresh copy has the original's lease, which nobody renews. Under a higher isolation level, the row lock fails after a renewal.
    PERFORM pg_sleep_until(least(lease_end, now() + interval '1 min')) WHERE lease_end IS NOT NULL;
    IF (SELECT lease_until FROM rowlock.outbox_relay FOR UPDATE) > lease_end THEN
        RAISE EXCEPTION 'A cluster serves database "%", so it may be the original', current_database()
            USING ERRCODE = 'object_in_use', HINT = 'Clear a copy before you attach it.';
    ELSIF force IS NOT TRUE AND EXISTS (SELECT FROM rowlock.outbox_origin JOIN pg_database ON oid = database_id
        WHERE datname = current_database() AND server_started_at = pg_postmaster_start_time()) THEN
        RAISE EXCEPTION 'A cluster has served database "%", so it may be the original', current_database()
            USING ERRCODE = 'object_in_use', HINT = 'If it is a copy that was attached too early, pass force => true.';
    END IF;
    TRUNCATE rowlock.outbox, rowlock.outbox_batch, rowlock.outbox_parked, rowlock.outbox_relay, rowlock.scheduled, rowlock.consumer_position,
        rowlock.outbox_origin, rowlock.position_move, rowlock.position_fence, rowlock.inbox_record, rowlock.sink CASCADE;
END
$$;


--
-- Name: FUNCTION clear_copy(force boolean); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.clear_copy(force boolean) IS 'Deletes all records, positions, sinks and inboxes that a copy has from its original';


--
-- Name: close_inbox(text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.close_inbox(name text) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    box rowlock.inbox := rowlock.inbox_find(name, true);
BEGIN
    UPDATE rowlock.sink SET active = false WHERE id = box.sink_id AND active;
    RETURN FOUND;
END
$$;


--
-- Name: FUNCTION close_inbox(name text); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.close_inbox(name text) IS 'Stops filling an inbox, which keeps its records and positions. False if it is not open';


--
-- Name: close_intake(text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.close_intake(topic text) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
DECLARE
    closed rowlock.sink;
BEGIN
    UPDATE rowlock.sink SET active = false, problem = NULL WHERE target_topic = $1 AND active AND mode = 'intake' RETURNING * INTO closed;
    PERFORM rowlock.check_creator(coalesce(closed.owner_role, closed.role_name), format('The intake "%s"', closed.topic)) WHERE FOUND;
    RETURN FOUND;
END
$_$;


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
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    label text;
    record_epoch integer := CASE WHEN leader_epoch >= 0 THEN leader_epoch END;
    stored rowlock.consumer_position;
BEGIN
    -- One statement passes a new record that certainly passes all checks. The rest of the function decides the other calls.
    UPDATE rowlock.consumer_position AS p
    SET next_offset = "offset" + 1, leader_epoch = record_epoch, version = p.version + 1, updated_at = clock_timestamp()
    WHERE p.group_id = "group" AND p.topic = consume.topic AND p.partition_index = partition
        AND p.next_offset = "offset" AND "offset" < 9223372036854775807 AND coalesce(expected, 0) BETWEEN 0 AND "offset"
        AND coalesce(p.topic_id = consume.topic_id, consume.topic_id IS NULL) AND (record_epoch < p.leader_epoch) IS NOT TRUE
        AND NOT EXISTS (SELECT FROM rowlock.role_group);
    IF FOUND THEN
        RETURN true;
    END IF;
    label := format('group "%s" in %s-%s', "group", topic, partition);
    PERFORM rowlock.position_check_key("group", topic, partition), rowlock.position_check_group("group");
    LOOP
        SELECT * INTO stored FROM rowlock.consumer_position AS p
        WHERE p.group_id = "group" AND p.topic = consume.topic AND p.partition_index = partition
        FOR NO KEY UPDATE;
        EXIT WHEN FOUND;
        INSERT INTO rowlock.consumer_position VALUES ("group", topic, partition) ON CONFLICT DO NOTHING;
    END LOOP;
    IF stored.topic_id <> topic_id THEN
        RAISE EXCEPTION 'The position of % belongs to topic id %, but the record has %', label, stored.topic_id, topic_id
            USING ERRCODE = 'RL002', HINT = 'Stop the consumers. If the topic was restored or promoted, call rowlock.move_positions. '
                'If it was re-created, or the group has read a re-created topic before the restore, reset the group''s offsets.';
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
    SELECT CASE WHEN rowlock.table_unregister(found_table) THEN true ELSE rowlock.table_release_name($1, pg_catalog.current_schemas(false)) END
    FROM rowlock.table_resolve($1, pg_catalog.current_schemas(false))
$_$;


--
-- Name: FUNCTION dematerialize(table_name text); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.dematerialize(table_name text) IS 'Stops the writes to a table, which keeps its rows. False if it holds no topic';


--
-- Name: discard_inbox_record(bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.discard_inbox_record(id bigint) RETURNS boolean
    LANGUAGE sql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
    SELECT rowlock.inbox_remove((rowlock.inbox_lock($1, true)).id)
$_$;


--
-- Name: FUNCTION discard_inbox_record(id bigint); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.discard_inbox_record(id bigint) IS 'Deletes the first record of a key, which then continues. False for any other id';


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
-- Name: drop_inbox(text, boolean); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.drop_inbox(name text, force boolean DEFAULT false) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    box rowlock.inbox := rowlock.inbox_find(name, true);
BEGIN
    PERFORM FROM rowlock.sink WHERE id = box.sink_id FOR UPDATE;
    IF FOUND AND box.from_group IS NOT NULL THEN
        IF force IS NOT TRUE AND EXISTS (SELECT FROM rowlock.inbox_record WHERE sink_id = box.sink_id) THEN
            RAISE EXCEPTION 'Inbox "%" has records, which group "%" would skip', name, box.from_group
                USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Close it and let its workers finish, or pass force => true.';
        ELSIF force IS NOT TRUE AND EXISTS (SELECT FROM rowlock.inbox_replay WHERE sink_id = box.sink_id) THEN
            RAISE EXCEPTION 'Inbox "%" is in a replay, so group "%" would also repeat older records', name, box.from_group
                USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Keep it open until it has no lag, or pass force => true.';
        ELSIF force IS NOT TRUE AND to_regclass('rowlock.cluster') IS NOT NULL THEN
            IF EXISTS (SELECT FROM rowlock.sink AS s LEFT JOIN rowlock.topic AS t USING (topic_id)
                WHERE s.id = box.sink_id AND s.topic_id IS NOT NULL AND t.name IS NULL) THEN
                RAISE EXCEPTION 'The positions of inbox "%" belong to a deleted topic, so group "%" would not get them', name, box.from_group
                    USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Open the inbox, and wait until a node has read the restored topic. To discard the positions, pass force => true.';
            END IF;
        END IF;
        PERFORM rowlock.inbox_hand_back(box);
    END IF;
    DELETE FROM rowlock.sink WHERE id = box.sink_id;
    DELETE FROM rowlock.inbox_record WHERE sink_id = box.sink_id;
END
$$;


--
-- Name: FUNCTION drop_inbox(name text, force boolean); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.drop_inbox(name text, force boolean) IS 'Deletes an inbox with its records, and returns its positions to its group';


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
    FOR signature IN SELECT oid FROM pg_proc WHERE pronamespace = 'rowlock'::regnamespace AND proname = ANY (rowlock.access_functions()) LOOP
        EXECUTE format('GRANT EXECUTE ON FUNCTION %s TO %I', signature, role_name);
    END LOOP;
END
$$;


--
-- Name: FUNCTION grant_access(role_name name); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.grant_access(role_name name) IS 'Lets a role call rowlock.produce and rowlock.consume';


--
-- Name: grant_inbox(text, name); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.grant_inbox(name text, role_name name) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    box rowlock.inbox := rowlock.inbox_find(name, true);
BEGIN
    IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = role_name) THEN
        RAISE EXCEPTION 'Role % does not exist', quote_nullable(role_name) USING ERRCODE = 'undefined_object';
    ELSIF NOT has_schema_privilege(role_name, 'rowlock', 'USAGE') THEN
        EXECUTE format('GRANT USAGE ON SCHEMA rowlock TO %I', role_name);
    END IF;
    UPDATE rowlock.inbox SET workers = array_remove(workers, role_name::text) || role_name::text WHERE sink_id = box.sink_id;
END
$$;


--
-- Name: FUNCTION grant_inbox(name text, role_name name); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.grant_inbox(name text, role_name name) IS 'Lets a role and its members take from an inbox';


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


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: inbox; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.inbox (
    name text NOT NULL,
    sink_id bigint NOT NULL,
    topic text NOT NULL,
    max_attempts integer NOT NULL,
    backoff interval NOT NULL,
    dead_letter_topic text,
    from_group text,
    creator text NOT NULL,
    workers text[] DEFAULT '{}'::text[] NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: inbox_record; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.inbox_record (
    id bigint NOT NULL,
    sink_id bigint NOT NULL,
    due timestamp with time zone,
    next_id bigint,
    after_id bigint,
    record_offset bigint NOT NULL,
    record_millis bigint NOT NULL,
    partition integer NOT NULL,
    size integer NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    is_reserved boolean DEFAULT false NOT NULL,
    last_error text,
    key_hash bytea,
    key bytea,
    value bytea,
    headers jsonb,
    crashes integer DEFAULT 0 NOT NULL,
    is_abandoned boolean DEFAULT false NOT NULL,
    reserved_on timestamp with time zone,
    aside_bytes integer
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0', vacuum_index_cleanup='on', vacuum_truncate='false');


--
-- Name: inbox_abandon(rowlock.inbox, rowlock.inbox_record); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_abandon(box rowlock.inbox, head rowlock.inbox_record) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    IF head.reserved_on IS DISTINCT FROM pg_postmaster_start_time() THEN
        UPDATE rowlock.inbox_record SET is_reserved = false, due = clock_timestamp() WHERE id = head.id;
        RETURN;
    END IF;
    head.attempts := head.attempts + 1;
    head.crashes := head.crashes + 1;
    head.is_abandoned := true;
    PERFORM rowlock.inbox_fail(box, head, head.attempts >= box.max_attempts AND head.crashes >= 3,
        (0.5 + 2 * random()) * interval '1 s' + CASE WHEN head.crashes > 1 THEN rowlock.inbox_backoff(box, head.attempts) ELSE '0' END,
        'A worker neither committed the record nor reported a failure, as after a crash');
END
$$;


--
-- Name: inbox_backoff(rowlock.inbox, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_backoff(box rowlock.inbox, attempts integer) RETURNS interval
    LANGUAGE sql IMMUTABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
    SELECT least(box.backoff * 2 ^ least(attempts - 1, 20), greatest(box.backoff, '5 min'))
$$;


--
-- Name: inbox_dead_letter(rowlock.inbox, rowlock.inbox_record, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_dead_letter(box rowlock.inbox, head rowlock.inbox_record, error text) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    added text[] := '{dead-letter-reason,dead-letter-topic,dead-letter-partition,dead-letter-offset}';
BEGIN
    INSERT INTO rowlock.outbox (size, role_name, topic, key, value, header_keys, header_values)
    SELECT bytes, (SELECT role_name FROM rowlock.sink WHERE id = box.sink_id), box.dead_letter_topic, head.key, head.value, names, contents FROM (
        SELECT array_agg(n) AS names, array_agg(c) AS contents, sum(2 + octet_length(n) + coalesce(octet_length(c), 0))
            + coalesce(octet_length(head.key), 0) + coalesce(octet_length(head.value), 0) AS bytes
        FROM (
            SELECT n, c FROM rowlock.outbox_headers(head.headers), unnest(header_keys, header_values) AS own (n, c) WHERE n <> ALL (added)
            UNION ALL SELECT * FROM unnest(added, rowlock.utf8_bytes(ARRAY[error, box.topic, head.partition::text, head.record_offset::text]))
        ) AS header) AS letter
    WHERE bytes <= 8388608 AND cardinality(names) <= 100000;
    RETURN FOUND;
END
$$;


--
-- Name: inbox_describe(bigint[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_describe(ids bigint[]) RETURNS text
    LANGUAGE plpgsql STABLE STRICT
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    RETURN (
        SELECT string_agg(format('%s (id %s, attempt %s): %s', coalesce('key "' || encode(substr(key, 1, 60), 'escape') || '"', 'no key'),
            id, attempts, coalesce(left(last_error, 200),
                'A worker crashed or rolled back after rowlock.take or an uncommitted rowlock.inbox_reserve, which counts no attempt. '
                'Commit rowlock.inbox_reserve before the work, or discard the record')), '; ' ORDER BY id)
        FROM rowlock.inbox_record WHERE id = ANY (ids[:3]));
END
$$;


--
-- Name: inbox_fail(rowlock.inbox, rowlock.inbox_record, boolean, interval, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_fail(box rowlock.inbox, head rowlock.inbox_record, is_last boolean, delay interval, error text) RETURNS text
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    IF is_last AND box.dead_letter_topic IS NOT NULL THEN
        IF rowlock.inbox_dead_letter(box, head, error) THEN
            PERFORM rowlock.inbox_remove(head.id);
            RETURN 'dead-letter';
        END IF;
        error := 'The record is too large for a dead letter. ' || error;
    END IF;
    UPDATE rowlock.inbox_record
    SET attempts = head.attempts, crashes = head.crashes, is_abandoned = head.is_abandoned, last_error = error, is_reserved = false,
        due = CASE WHEN is_last THEN 'infinity' ELSE clock_timestamp() + delay END
    WHERE id = head.id;
    RETURN CASE WHEN is_last THEN 'held' ELSE 'waiting' END;
END
$$;


--
-- Name: inbox_find(text, boolean); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_find(wanted text, to_manage boolean) RETURNS rowlock.inbox
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    box rowlock.inbox;
    allowed text[];
BEGIN
    SELECT * INTO box FROM rowlock.inbox WHERE name = wanted;
    IF NOT FOUND THEN
        RAISE EXCEPTION 'Inbox % does not exist: call rowlock.open_inbox', quote_nullable(left(wanted, 500)) USING ERRCODE = 'undefined_object';
    END IF;
    allowed := ARRAY[box.creator, current_user::text] || CASE WHEN NOT to_manage THEN box.workers END;
    IF session_user::text = ANY (allowed) THEN
        RETURN box;
    ELSIF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = ANY (allowed::name[]) AND pg_has_role(session_user, oid, 'MEMBER')) THEN
        RAISE EXCEPTION 'Role "%" may not % inbox "%"', session_user, CASE WHEN to_manage THEN 'manage' ELSE 'take from' END, wanted
            USING ERRCODE = 'insufficient_privilege', HINT = 'The role that opened it manages it, and adds workers with rowlock.grant_inbox.';
    END IF;
    RETURN box;
END
$$;


--
-- Name: inbox_hand_back(rowlock.inbox); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_hand_back(box rowlock.inbox) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '1s'
    AS $$
BEGIN
    -- A fenced consumer that retries would insert its row, and then wait for this fence.
    LOCK rowlock.consumer_position IN SHARE ROW EXCLUSIVE MODE;
    DELETE FROM rowlock.position_fence WHERE group_id = box.from_group AND topic = box.topic;
    IF to_regclass('rowlock.cluster') IS NULL THEN
        INSERT INTO rowlock.consumer_position (group_id, topic, partition_index, next_offset, topic_id, version)
        SELECT box.from_group, box.topic, p.partition, p.next_offset, s.topic_id, 1
        FROM rowlock.sink_position AS p JOIN rowlock.sink AS s ON s.id = p.sink_id WHERE s.id = box.sink_id;
    ELSE
        INSERT INTO rowlock.consumer_position (group_id, topic_id, partition_index, next_offset, max_epoch, ordinary_reset_at, updated_at)
        SELECT box.from_group, s.topic_id, p.partition, p.next_offset, t.leader_epoch, now(), now()
        FROM rowlock.sink_position AS p JOIN rowlock.sink AS s ON s.id = p.sink_id
        JOIN rowlock.topic_partition AS t ON (t.topic_id, t.partition_index) = (s.topic_id, p.partition) WHERE s.id = box.sink_id;
    END IF;
END
$$;


--
-- Name: inbox_is_first(timestamp with time zone, bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_is_first(due timestamp with time zone, after_id bigint) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
BEGIN
    RETURN $1 IS NOT NULL AND NOT EXISTS (SELECT FROM rowlock.inbox_record WHERE id = $2);
END
$_$;


--
-- Name: inbox_link(bigint, bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_link(last_id bigint, new_id bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    UPDATE rowlock.inbox_record SET next_id = new_id WHERE id = (SELECT id FROM rowlock.inbox_record WHERE id = last_id FOR UPDATE SKIP LOCKED);
    RETURN FOUND;
END
$$;


--
-- Name: inbox_lock(bigint, boolean); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_lock(wanted_id bigint, to_manage boolean) RETURNS rowlock.inbox_record
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    head rowlock.inbox_record;
BEGIN
    PERFORM rowlock.inbox_find(name, to_manage) FROM rowlock.inbox WHERE sink_id = (SELECT sink_id FROM rowlock.inbox_record WHERE id = wanted_id);
    IF FOUND THEN
        SELECT * INTO head FROM rowlock.inbox_record WHERE id = wanted_id AND rowlock.inbox_is_first(due, after_id) FOR UPDATE;
    END IF;
    RETURN head;
END
$$;


--
-- Name: inbox_next(bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_next(wanted_id bigint) RETURNS rowlock.inbox_record
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET "DateStyle" TO 'iso'
    AS $$
DECLARE
    setting text := 'rowlock.inbox_' || wanted_id::text;
    -- The place, the beginning and end of the last search from the start, and the time from which rolled-back records come first.
    hint timestamptz[] := nullif(current_setting(setting, true), '')::timestamptz[];
    began timestamptz := clock_timestamp();
    search_time interval := least(hint[3] - hint[2], '300 ms');
    place timestamptz := CASE WHEN began BETWEEN hint[3] AND hint[3] + interval '100 ms' + 200 * search_time THEN hint[1] ELSE '-infinity' END;
    head rowlock.inbox_record;
    tried_due timestamptz := coalesce(hint[4], began + interval '5 s');
BEGIN
    -- A session that takes a single record never gets old enough. One that keeps rolling a record back must also get others.
    IF began >= tried_due AND random() < 0.5 OR hint IS NULL AND random() < 0.01 THEN
        head := rowlock.inbox_next_tried(wanted_id, began);
        IF head.id IS NOT NULL THEN
            RETURN head;
        END IF;
        tried_due := began + least(interval '5 s' + 200 * (clock_timestamp() - began), '1 min');
    END IF;
    LOOP
        SELECT * INTO head FROM rowlock.inbox_record AS r
        WHERE sink_id = wanted_id AND due BETWEEN place AND began AND (xmax = '0' OR xmax = xmin)
            AND (after_id IS NULL OR (SELECT true FROM rowlock.inbox_record WHERE id = r.after_id) IS NULL)
        ORDER BY due LIMIT 1 FOR UPDATE SKIP LOCKED;
        EXIT WHEN FOUND OR place = '-infinity' OR search_time > '20 ms' AND began < hint[3] + 50 * search_time;
        place := '-infinity';
    END LOOP;
    IF place = '-infinity' THEN
        IF head.id IS NULL THEN
            head := rowlock.inbox_next_tried(wanted_id, began);
        END IF;
        hint := ARRAY[NULL, began, clock_timestamp()];
    END IF;
    hint[4] := tried_due;
    hint[1] := least(head.due, began - interval '250 ms');
    setting := set_config(setting, hint::text, false);
    RETURN head;
END
$$;


--
-- Name: inbox_next_tried(bigint, timestamp with time zone); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_next_tried(wanted_id bigint, due_by timestamp with time zone) RETURNS rowlock.inbox_record
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    head rowlock.inbox_record;
BEGIN
    SELECT * INTO head FROM rowlock.inbox_record AS r
    WHERE sink_id = wanted_id AND due <= due_by AND xmax <> '0' AND xmax <> xmin
        AND (after_id IS NULL OR (SELECT true FROM rowlock.inbox_record WHERE id = r.after_id) IS NULL)
    ORDER BY random() LIMIT 1 FOR UPDATE SKIP LOCKED;
    RETURN head;
END
$$;


--
-- Name: inbox_release(bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_release(id bigint) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    head rowlock.inbox_record := rowlock.inbox_lock(id, false);
BEGIN
    -- The random delay separates transactions that have conflicted.
    UPDATE rowlock.inbox_record AS r
    SET attempts = attempts - is_abandoned::integer, crashes = crashes - is_abandoned::integer, is_reserved = false, is_abandoned = false,
        last_error = CASE WHEN attempts > is_abandoned::integer THEN last_error END, due = clock_timestamp() + random() * interval '100 ms'
    WHERE r.id = head.id AND (is_reserved OR is_abandoned);
    RETURN FOUND;
END
$$;


--
-- Name: FUNCTION inbox_release(id bigint); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.inbox_release(id bigint) IS 'Ends a reservation without a counted attempt. False if the record has none';


--
-- Name: inbox_remove(bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_remove(head_id bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    successor bigint;
BEGIN
    DELETE FROM rowlock.inbox_record WHERE id = head_id RETURNING next_id INTO successor;
    IF successor IS NOT NULL THEN
        UPDATE rowlock.inbox_record SET due = clock_timestamp() WHERE id = successor;
    END IF;
    RETURN head_id IS NOT NULL;
END
$$;


--
-- Name: inbox_replayed(bigint, rowlock.sink_record[], rowlock.sink_record[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_replayed(wanted_id bigint, records rowlock.sink_record[], parked rowlock.sink_record[]) RETURNS rowlock.sink_record[]
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    read_topic_id uuid := (SELECT topic_id FROM rowlock.sink WHERE id = wanted_id);
BEGIN
    -- A restored or promoted topic has the same records under a new id. A re-created one comes with this notice.
    DELETE FROM rowlock.inbox_replay
    WHERE sink_id = wanted_id AND topic_id <> read_topic_id AND EXISTS (SELECT FROM unnest(parked) WHERE reason = 'RECORDS_DELETED');
    UPDATE rowlock.inbox_replay SET topic_id = read_topic_id WHERE sink_id = wanted_id AND topic_id <> read_topic_id;
    records := ARRAY(SELECT r FROM unnest(records) AS r WHERE (
        SELECT r.o >= end_offset OR r.t >= from_millis FROM rowlock.inbox_replay WHERE sink_id = wanted_id AND partition = r.p) IS NOT FALSE);
    DELETE FROM rowlock.inbox_replay AS r USING rowlock.sink_position AS p
    WHERE r.sink_id = wanted_id AND (p.sink_id, p.partition) = (r.sink_id, r.partition) AND p.next_offset >= least(r.end_offset, p.end_offset);
    RETURN records;
END
$$;


--
-- Name: inbox_reserve(text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_reserve(name text) RETURNS SETOF rowlock.inbox_record
    LANGUAGE plpgsql SECURITY DEFINER ROWS 1
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $_$
DECLARE
    box rowlock.inbox := rowlock.inbox_find(name, false);
    head rowlock.inbox_record;
    obstacle text;
BEGIN
    FOR step IN 1 .. 100 LOOP
        head := rowlock.inbox_next(box.sink_id);
        IF head.is_reserved THEN
            PERFORM rowlock.inbox_abandon(box, head);
        ELSE
            EXIT WHEN head.id IS NULL OR head.crashes = 0;
            -- The records of a crash are tried one at a time, so that the next crash blames only one of them.
            IF pg_try_advisory_xact_lock(hashtextextended('rowlock inbox', box.sink_id)) THEN
                EXIT WHEN NOT EXISTS (SELECT FROM rowlock.inbox_record WHERE sink_id = box.sink_id AND is_reserved AND crashes > 0);
            END IF;
            UPDATE rowlock.inbox_record SET due = clock_timestamp() + (0.1 + random()) * interval '1 s' WHERE id = head.id;
        END IF;
        head := NULL;
    END LOOP;
    IF head.id IS NULL THEN
        -- An inbox that no node can fill looks idle. A missing topic is no fault, because the application may create it later.
        SELECT s.problem INTO obstacle FROM rowlock.inbox AS i JOIN rowlock.sink AS s ON s.id = i.sink_id
        WHERE i.name = $1 AND i.created_at < now() - interval '30 s' AND s.problem NOT LIKE '%does not exist'
            AND NOT EXISTS (SELECT FROM rowlock.sink_position WHERE sink_id = s.id AND end_offset >= 0);
        IF FOUND THEN
            RAISE EXCEPTION 'No node fills inbox "%": %', name, obstacle USING HINT = 'Is this database attached to the cluster?';
        END IF;
    END IF;
    SET LOCAL synchronous_commit = off;
    RETURN QUERY UPDATE rowlock.inbox_record SET due = clock_timestamp() + interval '10 s', is_reserved = true, is_abandoned = false,
        -- At a higher level, the caller is a library of release 1.1.0, which lets the reservation expire after each conflict.
        reserved_on = CASE WHEN current_setting('transaction_isolation') = 'read committed' THEN pg_postmaster_start_time() END
    WHERE id = head.id RETURNING *;
END
$_$;


--
-- Name: inbox_set_aside(bigint, bytea[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_set_aside(wanted_id bigint, hashes bytea[], OUT freed bigint, OUT freed_bytes bigint) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '200ms'
    AS $$
DECLARE
    began timestamptz := clock_timestamp();
    aside rowlock.inbox_aside;
BEGIN
    PERFORM FROM rowlock.sink WHERE id = wanted_id FOR KEY SHARE SKIP LOCKED;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    INSERT INTO rowlock.inbox_aside VALUES (wanted_id) ON CONFLICT DO NOTHING;
    SELECT * INTO aside FROM rowlock.inbox_aside WHERE sink_id = wanted_id FOR UPDATE;
    IF (aside.records >= 1000000 OR aside.bytes >= 1 << 30) AND began >= aside.recount_at THEN
        SELECT count(*), coalesce(sum(aside_bytes), 0) INTO aside.records, aside.bytes
        FROM rowlock.inbox_record WHERE sink_id = wanted_id AND due IS NULL AND aside_bytes IS NOT NULL;
        aside.recount_at := began + 100 * (clock_timestamp() - began);
    END IF;
    WITH marked AS (
        UPDATE rowlock.inbox_record SET aside_bytes = size WHERE aside.records < 1000000 AND aside.bytes < 1 << 30 AND ctid = ANY (ARRAY(
            SELECT ctid FROM rowlock.inbox_record
            WHERE sink_id = wanted_id AND due IS NULL AND aside_bytes IS NULL AND (key_hash IN (SELECT unnest(hashes))) IS TRUE FOR UPDATE SKIP LOCKED))
        RETURNING size)
    SELECT count(*), coalesce(sum(size), 0) INTO freed, freed_bytes FROM marked;
    UPDATE rowlock.inbox_aside SET records = aside.records + freed, bytes = aside.bytes + freed_bytes, recount_at = aside.recount_at WHERE sink_id = wanted_id;
END
$$;


--
-- Name: inbox_status(bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_status(wanted_id bigint, OUT records bigint, OUT bytes bigint, OUT overdue_ms bigint, OUT waiting bigint, OUT first_waiting text, OUT held bigint, OUT first_held text) RETURNS record
    LANGUAGE plpgsql STRICT
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    stuck bytea[];
BEGIN
    SELECT count(*), coalesce(sum(size), 0),
        1000 * date_part('epoch', now() - min(due) FILTER (WHERE due < now() AND (after_id IS NULL OR rowlock.inbox_is_first(due, after_id)))),
        count(*) FILTER (WHERE due < 'infinity' AND has_failed),
        rowlock.inbox_describe(array_agg(id ORDER BY id) FILTER (WHERE due < 'infinity' AND has_failed)),
        count(*) FILTER (WHERE due = 'infinity'), rowlock.inbox_describe(array_agg(id ORDER BY id) FILTER (WHERE due = 'infinity')),
        array_agg(key_hash) FILTER (WHERE has_failed OR aside_bytes IS NOT NULL)
    INTO records, bytes, overdue_ms, waiting, first_waiting, held, first_held, stuck
    FROM (
        SELECT id, due, after_id, size, key_hash, aside_bytes,
            last_error IS NOT NULL OR due < now() - interval '30 s' AND xmax <> '0' AND rowlock.inbox_was_rolled_back(xmax) AS has_failed
        FROM rowlock.inbox_record WHERE sink_id = wanted_id AND due IS NOT NULL) AS heads;
    SELECT records + count(*), bytes + coalesce(sum(size), 0) INTO records, bytes
    FROM rowlock.inbox_record WHERE sink_id = wanted_id AND due IS NULL AND aside_bytes IS NULL;
    IF stuck IS NOT NULL AND (records >= 1000 OR bytes >= 8 << 20) THEN
        SELECT records - coalesce(freed, 0), bytes - coalesce(freed_bytes, 0) INTO records, bytes FROM rowlock.inbox_set_aside(wanted_id, stuck);
    END IF;
END
$$;


--
-- Name: inbox_take_over(rowlock.inbox); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_take_over(box rowlock.inbox) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    in_cluster boolean := to_regclass('rowlock.cluster') IS NOT NULL;
    topic_ids uuid[];
BEGIN
    PERFORM rowlock.position_check_key(box.from_group, box.topic, 0), rowlock.position_check_group(box.from_group);
    IF current_setting('transaction_isolation') <> 'read committed' THEN
        RAISE EXCEPTION 'An inbox needs the latest positions of group "%": open it under READ COMMITTED', box.from_group
            USING ERRCODE = 'object_not_in_prerequisite_state';
    ELSIF in_cluster THEN
        IF NOT (rowlock.session_may_read('GROUP', box.from_group) AND rowlock.session_may_read('TOPIC', box.topic)) THEN
            RAISE EXCEPTION 'User:% needs the operation Read on group "%" and on topic "%"', session_user, box.from_group, box.topic
                USING ERRCODE = 'insufficient_privilege';
        END IF;
    END IF;
    PERFORM pg_advisory_xact_lock(rowlock.position_lock_key(box.from_group, box.topic));
    INSERT INTO rowlock.position_fence VALUES (box.from_group, box.topic) ON CONFLICT DO NOTHING;
    IF EXISTS (SELECT FROM rowlock.inbox WHERE from_group = box.from_group AND topic = box.topic AND name <> box.name) THEN
        RAISE EXCEPTION 'Another inbox has taken over topic "%" from group "%": see rowlock.v_inboxes', box.topic, box.from_group
            USING ERRCODE = 'duplicate_object';
    END IF;
    IF in_cluster THEN
        topic_ids := ARRAY(SELECT topic_id FROM rowlock.topic WHERE name = box.topic);
        PERFORM FROM rowlock.consumer_position WHERE group_id = box.from_group AND topic_id = topic_ids[1] ORDER BY partition_index FOR NO KEY UPDATE;
        IF EXISTS (SELECT FROM rowlock.current_position WHERE group_id = box.from_group AND topic_id = topic_ids[1] AND awaits_truncation) THEN
            RAISE EXCEPTION 'A position of group "%" is unknown until the leader of an unclean election reports its log end', box.from_group
                USING ERRCODE = 'serialization_failure', HINT = 'Retry the transaction.';
        END IF;
        -- The epoch of an ordinary commit need not be that of the record before it.
        INSERT INTO rowlock.sink_position
        SELECT box.sink_id, partition_index, CASE WHEN p.leader_epoch IS NULL THEN -1 ELSE o.leader_epoch END, o.committed_offset, -1
        FROM rowlock.group_offset AS o LEFT JOIN rowlock.current_position AS p USING (group_id, topic_id, partition_index)
        WHERE group_id = box.from_group AND topic_id = topic_ids[1] AND o.committed_offset >= 0;
        DELETE FROM rowlock.consumer_position WHERE group_id = box.from_group AND topic_id = topic_ids[1];
    ELSE
        PERFORM FROM rowlock.consumer_position WHERE group_id = box.from_group AND topic = box.topic ORDER BY partition_index FOR NO KEY UPDATE;
        WITH taken AS (DELETE FROM rowlock.consumer_position WHERE group_id = box.from_group AND topic = box.topic RETURNING *),
        stored AS (
            INSERT INTO rowlock.sink_position
            SELECT box.sink_id, partition_index, coalesce(leader_epoch, -1), next_offset, -1 FROM taken WHERE next_offset IS NOT NULL)
        SELECT array_agg(DISTINCT topic_id) INTO topic_ids FROM taken WHERE topic_id IS NOT NULL;
        IF cardinality(topic_ids) > 1 THEN
            RAISE EXCEPTION 'The positions of group "%" belong to several topics with the name "%"', box.from_group, box.topic
                USING ERRCODE = 'RL002', HINT = 'Call rowlock.move_positions if the topic was restored or promoted, or else rowlock.reset_position.';
        END IF;
    END IF;
    UPDATE rowlock.sink SET topic_id = topic_ids[1] WHERE id = box.sink_id;
END
$$;


--
-- Name: inbox_take_reserved(bigint, integer, bigint, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_take_reserved(id bigint, partition integer, record_offset bigint, attempts integer) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    head rowlock.inbox_record := rowlock.inbox_lock(id, false);
BEGIN
    RETURN rowlock.inbox_remove(CASE WHEN (head.is_reserved OR head.is_abandoned)
        AND (head.partition, head.record_offset) = (partition, record_offset) AND attempts BETWEEN head.attempts - head.crashes AND head.attempts THEN id END);
END
$$;


--
-- Name: inbox_was_rolled_back(xid); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.inbox_was_rolled_back(deleter xid) RETURNS boolean
    LANGUAGE sql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
    SELECT pg_xact_status(greatest(newest - ((newest - $1::text::bigint) & 4294967295), 3)::text::xid8) = 'aborted'
    FROM (SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint - 1 AS newest) AS now
$_$;


--
-- Name: install_lock(regclass[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.install_lock(VARIADIC relations regclass[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '100ms'
    AS $$
BEGIN
    FOR attempt IN 1 .. 8 LOOP
        BEGIN
            PERFORM set_config('lock_timeout', attempt * 100 || 'ms', true);
            EXECUTE 'LOCK ' || array_to_string(relations, ', ');
            RETURN;
        EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
            PERFORM pg_sleep(0.2);
        END;
    END LOOP;
    RAISE EXCEPTION 'The upgrade must lock Rowlock''s tables, but other transactions use them: %', coalesce((
        SELECT string_agg(DISTINCT format('pid %s (%s)', pid, a.application_name), ', ') FROM pg_locks AS l JOIN pg_stat_activity AS a USING (pid)
        WHERE l.relation = ANY (relations) AND a.datname = current_database() AND pid <> pg_backend_pid()), 'see pg_prepared_xacts')
        USING ERRCODE = 'lock_not_available', HINT = 'Run it again when they have ended.';
END
$$;


--
-- Name: materialize(text, text, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.materialize(topic text, table_name text, mode text DEFAULT 'latest'::text) RETURNS void
    LANGUAGE sql
    AS $_$
    SELECT rowlock.table_open($1, $2, $3, pg_catalog.current_schemas(false), false)
$_$;


--
-- Name: FUNCTION materialize(topic text, table_name text, mode text); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.materialize(topic text, table_name text, mode text) IS 'Keeps a table equal to a topic: the latest value of each key, or all records';


--
-- Name: materialize_as_owner(text, text, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.materialize_as_owner(topic text, table_name text, mode text DEFAULT 'latest'::text) RETURNS void
    LANGUAGE sql
    AS $_$
    SELECT rowlock.table_open($1, $2, $3, pg_catalog.current_schemas(false), true)
$_$;


--
-- Name: FUNCTION materialize_as_owner(topic text, table_name text, mode text); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.materialize_as_owner(topic text, table_name text, mode text) IS 'Like materialize, for any table. The nodes write it with the login of the caller';


--
-- Name: move_positions(text, uuid, bigint[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.move_positions(topic text, topic_id uuid, boundaries bigint[]) RETURNS TABLE(group_id text, partition integer, old_offset bigint, next_offset bigint)
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    last_partition integer;
    is_doubtful boolean;
BEGIN
    PERFORM rowlock.position_check_key('any', topic, 0);
    IF topic_id IS NULL OR (array_ndims(boundaries) = 1 AND array_lower(boundaries, 1) = 1 AND 0 <= ALL (boundaries)) IS NOT TRUE THEN
        RAISE EXCEPTION 'The topic id or the boundaries of topic "%" are invalid', topic
            USING ERRCODE = 'invalid_parameter_value', HINT = 'Copy the call that the restore has printed. After a promotion, copy both from rowlock.v_link_topics.';
    END IF;
    LOCK rowlock.position_move IN EXCLUSIVE MODE;
    IF EXISTS (SELECT FROM rowlock.position_move AS m WHERE m.topic_id = move_positions.topic_id AND m.boundaries = move_positions.boundaries) THEN
        RETURN;
    END IF;
    SELECT max(p.partition_index) INTO last_partition FROM rowlock.consumer_position AS p
    WHERE p.topic = move_positions.topic AND p.topic_id IS DISTINCT FROM move_positions.topic_id;
    IF last_partition >= cardinality(boundaries) THEN
        RAISE EXCEPTION 'Partition %-% has a position, but there are only % boundaries', topic, last_partition, cardinality(boundaries)
            USING ERRCODE = 'invalid_parameter_value', HINT = 'Append 0 for each partition that was not copied or restored.';
    END IF;
    INSERT INTO rowlock.position_move VALUES (move_positions.topic_id, move_positions.boundaries);
    -- The leader epochs of the two clusters are unrelated.
    FOR group_id, partition, old_offset, next_offset, is_doubtful IN
    WITH old AS MATERIALIZED (
        SELECT p.group_id, p.partition_index, p.next_offset, p.topic_id FROM rowlock.consumer_position AS p
        WHERE p.topic = move_positions.topic AND p.topic_id IS DISTINCT FROM move_positions.topic_id AND p.next_offset IS NOT NULL
        ORDER BY p.group_id, p.partition_index
        FOR NO KEY UPDATE
    ), moved AS (
        UPDATE rowlock.consumer_position AS p
        SET next_offset = least(p.next_offset, move_positions.boundaries[p.partition_index + 1]), topic_id = move_positions.topic_id,
            leader_epoch = NULL, version = p.version + 1, updated_at = clock_timestamp()
        FROM old AS o
        WHERE p.group_id = o.group_id AND p.topic = move_positions.topic AND p.partition_index = o.partition_index
        RETURNING p.group_id, p.partition_index, o.next_offset AS before, p.next_offset,
            o.topic_id IS NULL OR o.topic_id IN (SELECT m.topic_id FROM rowlock.position_move AS m)
    )
    SELECT * FROM moved ORDER BY 1, 2
    LOOP
        IF is_doubtful AND next_offset < old_offset THEN
            RAISE WARNING 'The position of group "%" in %-% is lowered from % to %. If the group has already read the new topic, it will repeat records',
                group_id, topic, partition, old_offset, next_offset
                USING HINT = format('Only in that case, run this before its consumers start: SELECT rowlock.reset_position(%L, %L, %s, %s);',
                    group_id, topic, partition, old_offset);
        END IF;
        RETURN NEXT;
    END LOOP;
END
$$;


--
-- Name: FUNCTION move_positions(topic text, topic_id uuid, boundaries bigint[]); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.move_positions(topic text, topic_id uuid, boundaries bigint[]) IS 'Moves the positions of a topic to its promoted copy, and lowers them to the boundaries. A repeated call changes nothing';


--
-- Name: open_inbox(text, text, integer, interval, text, text, bigint[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.open_inbox(name text, topic text, max_attempts integer DEFAULT 20, backoff interval DEFAULT '00:00:01'::interval, dead_letter_topic text DEFAULT NULL::text, from_group text DEFAULT NULL::text, start_offsets bigint[] DEFAULT NULL::bigint[]) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '5s'
    AS $$
#variable_conflict use_variable
DECLARE
    box rowlock.inbox;
    ignored text;
    mistake text := CASE
        WHEN name IS NULL OR octet_length(name) NOT BETWEEN 1 AND 500 THEN 'its name needs 1 to 500 bytes'
        WHEN (max_attempts > 0) IS NOT TRUE THEN format('max_attempts is %L, but must be 1 or more', max_attempts)
        WHEN (backoff BETWEEN '0' AND '1 day') IS NOT TRUE THEN format('backoff is %L, but must be from 0 to 1 day', backoff)
        WHEN dead_letter_topic = topic THEN 'dead_letter_topic must differ from its topic'
        WHEN 0 > ANY (start_offsets) OR array_ndims(start_offsets) > 1 OR cardinality(start_offsets) > 100000
            THEN 'start_offsets needs NULL or an offset from 0 for each partition, and at most 100000 of them' END;
BEGIN
    PERFORM rowlock.check_topic_name(topic), rowlock.check_topic_name(coalesce(dead_letter_topic, topic));
    IF mistake IS NOT NULL THEN
        RAISE EXCEPTION 'Cannot open inbox %: %', quote_nullable(left(name, 100)), mistake USING ERRCODE = 'invalid_parameter_value';
    END IF;
    -- The views of sinks show target_topic. No topic has a space in its name.
    INSERT INTO rowlock.sink (mode, topic, role_name, target_topic, problem)
    VALUES ('inbox', topic, session_user, 'inbox ' || name, 'No node has read the topic yet. Nodes of release 1.0.0 do not serve inboxes')
    ON CONFLICT (target_topic) DO NOTHING RETURNING id INTO box.sink_id;
    IF FOUND THEN
        INSERT INTO rowlock.inbox VALUES (name, box.sink_id, topic, max_attempts, backoff, dead_letter_topic, from_group, rowlock.acting_role())
        RETURNING * INTO box;
        -- Taking another team's name would stop its application. The libraries use the name group/topic.
        PERFORM rowlock.position_check_group(coalesce(substring(name FROM '^(.*)/'), name));
        IF from_group IS NOT NULL THEN
            PERFORM rowlock.inbox_take_over(box);
            IF start_offsets IS NULL AND NOT EXISTS (SELECT FROM rowlock.sink_position WHERE sink_id = box.sink_id) THEN
                RAISE EXCEPTION 'Group "%" has no position in topic "%" in this database', from_group, topic USING ERRCODE = 'undefined_object',
                    HINT = 'Check both names. Or pass start_offsets: the group''s committed offsets, or ''{}'' for the beginning.';
            END IF;
        END IF;
        INSERT INTO rowlock.sink_position
        SELECT box.sink_id, n - 1, -1, o, -1 FROM unnest(start_offsets) WITH ORDINALITY AS s (o, n) WHERE o IS NOT NULL ON CONFLICT DO NOTHING;
    END IF;
    box := rowlock.inbox_find(name, false);
    IF box.creator = session_user::text AND box.creator <> rowlock.acting_role() THEN
        UPDATE rowlock.inbox SET creator = rowlock.acting_role() WHERE sink_id = box.sink_id;
    END IF;
    SELECT format('Partition %s continues at %s, and not at %s', n - 1, coalesce(p.next_offset::text, 'its start'), o) INTO ignored
    FROM unnest(start_offsets) WITH ORDINALITY AS s (o, n) LEFT JOIN rowlock.sink_position AS p ON p.sink_id = box.sink_id AND p.partition = n - 1
    WHERE o <> coalesce(p.next_offset, 0) ORDER BY n LIMIT 1;
    IF FOUND THEN
        RAISE WARNING 'start_offsets has no effect where inbox "%" or its group has a position. %', name, ignored
            USING HINT = 'To read records again, call rowlock.replay_inbox.';
    END IF;
    IF box.topic <> topic OR box.from_group IS DISTINCT FROM coalesce(from_group, box.from_group) THEN
        RAISE EXCEPTION 'Inbox "%" already exists, with topic "%" and from_group %', name, box.topic, quote_nullable(box.from_group)
            USING ERRCODE = 'duplicate_object', HINT = 'Choose another name, or call rowlock.drop_inbox.';
    ELSIF (box.max_attempts, box.backoff, box.dead_letter_topic) IS DISTINCT FROM (max_attempts, backoff, dead_letter_topic)
        OR NOT (SELECT active FROM rowlock.sink WHERE id = box.sink_id) THEN
        PERFORM rowlock.inbox_find(name, true);
        UPDATE rowlock.sink SET active = true WHERE id = box.sink_id AND NOT active;
        UPDATE rowlock.inbox SET max_attempts = max_attempts, backoff = backoff, dead_letter_topic = dead_letter_topic WHERE sink_id = box.sink_id;
    END IF;
    PERFORM rowlock.check_sink_count();
END
$$;


--
-- Name: FUNCTION open_inbox(name text, topic text, max_attempts integer, backoff interval, dead_letter_topic text, from_group text, start_offsets bigint[]); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.open_inbox(name text, topic text, max_attempts integer, backoff interval, dead_letter_topic text, from_group text, start_offsets bigint[]) IS 'Makes the nodes fill an inbox from a topic, or changes its settings';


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
    PERFORM rowlock.check_creator(coalesce(s.owner_role, s.role_name), format('The intake "%s"', intake))
    FROM rowlock.sink AS s WHERE s.target_topic = open_intake.topic AND s.active;
    -- A node may have read records with the rights of the previous role. The new token rejects that write.
    UPDATE rowlock.sink AS s SET active = true, role_name = session_user, owner_role = DEFAULT, problem = NULL, token = (random() * 4e18)::bigint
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
-- Name: outbox_apply(bigint, bigint, bigint[], text[], text[], text[], text[], text[], text[], bigint[], text[], text[], bigint[], integer[], integer[], bigint[], text[], bigint[], integer[], tid); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_apply(expected_token bigint, lease_ms bigint, park_ids bigint[], park_lanes text[], park_reasons text[], park_messages text[], finished_lanes text[], cancelled_lanes text[], released_lanes text[], hold_ids bigint[], hold_lanes text[], batch_lanes text[], producer_ids bigint[], producer_epochs integer[], leader_epochs integer[], high_watermarks bigint[], batch_rows text[], ended_producer_ids bigint[], ended_producer_epochs integer[], lease_place tid) RETURNS tid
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
    ended tid[];
    finished tid[];
    finished_ids bigint[];
    first_id bigint;
    last_id bigint;
    deleted bigint := 0;
BEGIN
    lease_place := coalesce((SELECT ctid FROM rowlock.outbox_relay WHERE ctid = lease_place), (SELECT ctid FROM rowlock.outbox_relay WHERE singleton));
    UPDATE rowlock.outbox_relay SET token = token + 1, lease_until = clock_timestamp() + lease_ms * interval '1 ms'
    WHERE ctid = lease_place AND token = expected_token AND server_started_at = pg_postmaster_start_time()
    RETURNING ctid INTO lease_place;
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    -- A batch must be durable before it is sent. Any other lost change is simply made again.
    IF cardinality(batch_lanes) = 0 THEN
        SET LOCAL synchronous_commit = off;
    ELSIF current_setting('synchronous_commit') = 'off' THEN
        SET LOCAL synchronous_commit = on;
    END IF;
    FOR i IN 1 .. cardinality(park_ids) LOOP
        PERFORM rowlock.outbox_park(park_ids[i], park_lanes[i], park_reasons[i], park_messages[i]);
    END LOOP;
    IF cardinality(ended_producer_ids) > 0 THEN
        ended := ARRAY(
            SELECT (SELECT ctid FROM rowlock.outbox_batch WHERE lane = e.lane COLLATE "C" AND producer_id = e.id AND producer_epoch = e.epoch)
            FROM unnest(finished_lanes || cancelled_lanes, ended_producer_ids, ended_producer_epochs) AS e (lane, id, epoch));
        finished := ended[:cardinality(finished_lanes)];
        SELECT array_agg(r.id), min(r.id), max(r.id) INTO finished_ids, first_id, last_id
        FROM (SELECT unnest(row_ids) AS id FROM rowlock.outbox_batch WHERE ctid = ANY (finished)) AS r;
        -- One scan of a dense range is cheaper than a lookup for each row. IS TRUE makes PostgreSQL hash the ids instead of joining them.
        IF last_id - first_id < 8 * cardinality(finished_ids) THEN
            DELETE FROM rowlock.outbox WHERE lane = '' AND id BETWEEN first_id AND last_id AND (id IN (SELECT unnest(finished_ids))) IS TRUE;
            GET DIAGNOSTICS deleted = ROW_COUNT;
        END IF;
        -- Each other row is found by its whole key. For id = ANY (...), a plan for an empty outbox would scan the whole lane.
        IF deleted < cardinality(finished_ids) THEN
            DELETE FROM rowlock.outbox WHERE ctid = ANY (ARRAY(
                SELECT coalesce(
                    (SELECT ctid FROM rowlock.outbox WHERE lane = b.lane AND id = wanted), (SELECT ctid FROM rowlock.outbox WHERE lane = '' AND id = wanted))
                FROM rowlock.outbox_batch AS b, unnest(b.row_ids) AS wanted WHERE b.ctid = ANY (finished)));
        END IF;
        DELETE FROM rowlock.outbox_batch WHERE ctid = ANY (ended);
    END IF;
    IF cardinality(released_lanes) > 0 THEN
        UPDATE rowlock.outbox SET lane = '', xact = DEFAULT WHERE lane = ANY (released_lanes);
    END IF;
    FOR i IN 1 .. cardinality(hold_ids) LOOP
        UPDATE rowlock.outbox SET lane = hold_lanes[i], xact = NULL WHERE lane = '' AND id = hold_ids[i];
    END LOOP;
    INSERT INTO rowlock.outbox_batch
    SELECT b.lane, b.producer_id, b.producer_epoch, b.leader_epoch, b.high_watermark, b.row_ids::bigint[]
    FROM unnest(batch_lanes, producer_ids, producer_epochs, leader_epochs, high_watermarks, batch_rows)
        AS b (lane, producer_id, producer_epoch, leader_epoch, high_watermark, row_ids);
    RETURN lease_place;
END
$$;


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
    PERFORM rowlock.advance_ids((SELECT max(id) FROM rowlock.outbox WHERE lane = ''));
    INSERT INTO rowlock.outbox_origin SELECT true, oid, pg_postmaster_start_time() FROM pg_database WHERE datname = current_database()
    ON CONFLICT (singleton) DO UPDATE SET database_id = excluded.database_id, server_started_at = excluded.server_started_at;
    INSERT INTO rowlock.outbox_relay AS r
    VALUES (true, cluster, node, new_token, pg_postmaster_start_time(), clock_timestamp() + lease_ms * interval '1 ms')
    ON CONFLICT (singleton) DO UPDATE
    SET cluster_id = cluster, node_id = node, token = new_token, server_started_at = excluded.server_started_at, lease_until = excluded.lease_until
    WHERE r.lease_until <= clock_timestamp() OR (r.cluster_id, r.node_id) = (cluster, node);
    RETURN FOUND;
END
$$;


--
-- Name: outbox_count_from(text[], bigint[], integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_count_from(lanes text[], first_ids bigint[], rows_max integer, OUT waiting bigint, OUT oldest timestamp with time zone) RETURNS record
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
BEGIN
    waiting := 0;
    FOR i IN 1 .. cardinality(lanes) LOOP
        SELECT least(rows_max, waiting + count(*)), least(oldest, min(created_at)) INTO waiting, oldest FROM (
            SELECT created_at FROM rowlock.outbox WHERE lane = lanes[i] AND id >= first_ids[i] ORDER BY id LIMIT greatest(1, rows_max - waiting)) AS o;
    END LOOP;
END
$$;


--
-- Name: outbox_ended_since(pg_snapshot); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_ended_since(seen pg_snapshot) RETURNS xid8[]
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    RETURN ARRAY(SELECT xact FROM pg_snapshot_xip(seen) AS xact WHERE pg_visible_in_snapshot(xact, (SELECT pg_current_snapshot())));
END
$$;


--
-- Name: outbox_first_id(rowlock.outbox_cursor); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_first_id(c rowlock.outbox_cursor) RETURNS bigint
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    ended xid8[] := rowlock.outbox_ended_since(c.seen);
BEGIN
    IF (rowlock.outbox_valid_cursor(c)).first_id IS NULL THEN
        RETURN -9223372036854775808;
    END IF;
    RETURN (
        SELECT least(c.first_id, min(id)) FROM (
            SELECT lane, id FROM rowlock.outbox WHERE xact >= pg_snapshot_xmax(c.seen) AND xact < pg_snapshot_xmax(pg_current_snapshot())
            UNION ALL SELECT lane, id FROM rowlock.outbox WHERE xact = ANY (ended) AND xact IS NOT NULL OFFSET 0) AS added
        WHERE lane = '');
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
-- Name: outbox_park(bigint, text, text, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_park(row_id bigint, row_lane text, why text, explanation text) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    parked_id bigint := row_id;
BEGIN
    IF EXISTS (SELECT FROM rowlock.outbox_parked WHERE id = row_id) THEN
        PERFORM rowlock.advance_ids(row_id);
        parked_id := nextval('rowlock.outbox_id');
    END IF;
    WITH parked AS (DELETE FROM rowlock.outbox WHERE lane IN ('', row_lane) AND id = row_id RETURNING *)
    INSERT INTO rowlock.outbox_parked
    SELECT parked_id, created_at, size, partition, role_name, topic, key, value, header_keys, header_values, why, explanation FROM parked;
END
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
-- Name: outbox_poll_from(rowlock.outbox_cursor, integer, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_poll_from(previous rowlock.outbox_cursor, rows_max integer, bytes_max integer, OUT has_rows boolean, OUT next_due_ms bigint, OUT next_cursor text) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    c rowlock.outbox_cursor := rowlock.outbox_refresh_cursor(previous);
    polled_at timestamptz := clock_timestamp();
    end_due timestamptz := polled_at;
    end_number bigint := 0;
    last_moved record;
    more boolean;
BEGIN
    has_rows := c.first_id IS NOT NULL;
    c.first_id := coalesce(c.first_id, (SELECT last_value FROM rowlock.outbox_id));
    IF c.late_dues IS NOT NULL OR (SELECT true FROM rowlock.scheduled WHERE (due, number) >= (c.due, c.number) AND due <= polled_at ORDER BY due LIMIT 1) THEN
        -- The relay must not read a row that a crash can put back. Behind a pooler, it would not notice that a backend has crashed.
        IF current_setting('synchronous_commit') = 'off' THEN
            SET LOCAL synchronous_commit = on;
        END IF;
        WITH late AS MATERIALIZED (
            SELECT s.* FROM unnest(c.late_dues, c.late_numbers) AS l (due, number), LATERAL (
                SELECT ctid AS place, due, number, size FROM rowlock.scheduled WHERE due = l.due AND number = l.number FOR UPDATE SKIP LOCKED) AS s
            WHERE l.due <= polled_at
        ), ahead AS MATERIALIZED (
            SELECT ctid AS place, due, number, size FROM rowlock.scheduled WHERE (due, number) >= (c.due, c.number) AND due <= polled_at
                -- A transaction that has committed since the refresh may have earlier records behind the cursor. All of its records wait.
                AND (pg_visible_in_snapshot(xact, c.seen) OR NOT pg_visible_in_snapshot(xact, pg_current_snapshot())) IS NOT FALSE
            ORDER BY due, number LIMIT rows_max FOR UPDATE SKIP LOCKED
        ), moved AS (
            DELETE FROM rowlock.scheduled WHERE ctid = ANY (ARRAY(
                SELECT place FROM (
                    SELECT place, sum(size) OVER (ORDER BY due, number) - size AS bytes_before
                    FROM (TABLE late UNION ALL TABLE ahead ORDER BY due, number LIMIT rows_max) AS locked) AS l
                WHERE bytes_before < bytes_max))
            RETURNING *
        ), queued AS (
            INSERT INTO rowlock.outbox (size, partition, role_name, topic, key, value, header_keys, header_values)
            SELECT size, partition, role_name, topic, key, value, header_keys, header_values
            FROM (SELECT * FROM moved ORDER BY due, number) AS m
        )
        SELECT due, number, (SELECT count(*) >= rows_max OR sum(size) >= bytes_max FROM moved) AS is_full INTO last_moved
        FROM moved ORDER BY due DESC, number DESC LIMIT 1;
        has_rows := has_rows OR FOUND;
        more := last_moved.is_full;
        IF more THEN
            end_due := last_moved.due;
            end_number := last_moved.number;
        END IF;
        -- The cursor passes the locked rows, and lists them.
        SELECT array_agg(due), array_agg(number) INTO c.late_dues, c.late_numbers FROM (
            SELECT * FROM unnest(c.late_dues, c.late_numbers) AS l (due, number)
            WHERE (SELECT true FROM rowlock.scheduled WHERE due = l.due AND number = l.number LIMIT 1)
            UNION ALL SELECT * FROM (
                SELECT due, number FROM rowlock.scheduled WHERE (due, number) >= (c.due, c.number) AND due <= end_due
                ORDER BY due, number LIMIT 1001) AS remaining
            WHERE (due, number) < (end_due, end_number)) AS passed;
    END IF;
    IF (end_due, end_number) > (c.due, c.number) THEN
        c.due := end_due;
        c.number := end_number;
    END IF;
    next_cursor := c::text;
    -- A locked row does not count, or the relay would poll without a pause until its transaction ends.
    next_due_ms := CASE WHEN more THEN 0 ELSE (
        SELECT ceil(1000 * date_part('epoch', due - polled_at)) FROM rowlock.scheduled
        WHERE due > polled_at AND due <= polled_at + interval '1 s' ORDER BY due LIMIT 1) END;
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
    header_values bytea[],
    xact xid8 DEFAULT pg_current_xact_id()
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
-- Name: outbox_read_from(text[], bigint[], integer, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_read_from(lanes text[], first_ids bigint[], rows_max integer, bytes_max integer) RETURNS SETOF rowlock.outbox
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    next_row rowlock.outbox;
    bytes bigint;
BEGIN
    FOR i IN 1 .. cardinality(lanes) LOOP
        bytes := 0;
        FOR next_row IN SELECT * FROM rowlock.outbox WHERE lane = lanes[i] AND id >= first_ids[i] ORDER BY id LIMIT rows_max LOOP
            RETURN NEXT next_row;
            bytes := bytes + next_row.size;
            EXIT WHEN bytes >= bytes_max;
        END LOOP;
    END LOOP;
END
$$;


--
-- Name: outbox_refresh_cursor(rowlock.outbox_cursor); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_refresh_cursor(c rowlock.outbox_cursor) RETURNS rowlock.outbox_cursor
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    ended xid8[] := rowlock.outbox_ended_since(c.seen);
    lowest bigint := rowlock.outbox_first_id(c);
BEGIN
    c := rowlock.outbox_valid_cursor(c);
    SELECT array_agg(due), array_agg(number) INTO c.late_dues, c.late_numbers FROM (
        SELECT DISTINCT * FROM (
            SELECT due, number FROM rowlock.scheduled WHERE xact >= pg_snapshot_xmax(c.seen) AND xact < pg_snapshot_xmax(pg_current_snapshot())
            UNION ALL SELECT due, number FROM rowlock.scheduled WHERE xact = ANY (ended) AND xact IS NOT NULL
            UNION ALL SELECT * FROM unnest(c.late_dues, c.late_numbers) OFFSET 0) AS added
        WHERE (due, number) < (c.due, c.number) ORDER BY due, number LIMIT 1001) AS late;
    IF c.due IS NULL OR cardinality(c.late_dues) > 1000 THEN
        c := ROW(NULL, NULL, coalesce(c.late_dues[1], '-infinity'), coalesce(c.late_numbers[1], 0), NULL, NULL);
    END IF;
    c.seen := pg_current_snapshot();
    c.first_id := (SELECT id FROM rowlock.outbox WHERE lane = '' AND id >= lowest ORDER BY id LIMIT 1);
    RETURN c;
END
$$;


--
-- Name: outbox_valid_cursor(rowlock.outbox_cursor); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.outbox_valid_cursor(c rowlock.outbox_cursor) RETURNS rowlock.outbox_cursor
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    RETURN CASE WHEN pg_snapshot_xmax(c.seen) <= pg_snapshot_xmax(pg_current_snapshot()) THEN c END;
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
        PERFORM rowlock.outbox_park(park_ids[i], park_lanes[i], park_reasons[i], park_messages[i]);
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
-- Name: position_check_fence(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.position_check_fence() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    topic_name text := to_jsonb(NEW) ->> 'topic';
BEGIN
    IF topic_name IS NULL AND NEW.next_offset IS NOT NULL THEN
        -- A node restores the cluster's positions. It could need more locks than PostgreSQL has.
        RETURN NULL;
    ELSIF topic_name IS NULL THEN
        topic_name := coalesce((SELECT name FROM rowlock.topic WHERE topic_id = NEW.topic_id), '');
    END IF;
    PERFORM pg_advisory_xact_lock_shared(rowlock.position_lock_key(NEW.group_id, topic_name));
    -- Under REPEATABLE READ, a query would miss a fence that is newer than the snapshot. An insertion conflicts with it, and is undone otherwise.
    BEGIN
        INSERT INTO rowlock.position_fence VALUES (NEW.group_id, topic_name);
        RAISE SQLSTATE 'RL999';
    EXCEPTION
        WHEN SQLSTATE 'RL999' THEN
            RETURN NULL;
        WHEN unique_violation THEN
            RAISE EXCEPTION 'An inbox has taken over topic "%" from group "%"', topic_name, NEW.group_id
                USING ERRCODE = 'RL005', HINT = 'Stop this consumer. rowlock.v_inboxes names the inbox.';
    END;
END
$$;


--
-- Name: position_check_group(text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.position_check_group(group_id text) RETURNS void
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'on'
    AS $_$
BEGIN
    IF NOT (SELECT bool_or(EXISTS (
                SELECT FROM unnest(g.groups) AS allowed WHERE allowed = $1 OR right(allowed, 1) = '*' AND starts_with($1, left(allowed, -1))))
            FROM rowlock.role_group AS g WHERE pg_has_role(session_user, to_regrole(quote_ident(g.role_name)), 'MEMBER'))
        AND NOT pg_has_role(session_user, current_user, 'MEMBER') THEN
        RAISE EXCEPTION 'Role "%" may not use group %', session_user, quote_nullable(left($1, 260))
            USING ERRCODE = 'insufficient_privilege', HINT = 'The owner of the schema rowlock lists its groups with rowlock.restrict_groups.';
    END IF;
END
$_$;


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
-- Name: position_lock_key(text, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.position_lock_key(group_id text, topic text) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
    SELECT hashtextextended('rowlock position ' || $2 || ' ' || $1, 0)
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
    header_count bigint;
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
    -- PostgreSQL prepares each expression that runs once in every transaction, so a small record skips the exact size.
    IF headers IS NOT NULL OR bytes > least(bytes_max, encoded_max - 80, 8388608) THEN
        -- A record starts with 3 bytes of attributes and deltas. Its batch adds the record's length and a header of 61 bytes.
        encoded := 3 + bytes + rowlock.outbox_varint_bytes(octet_length(key)) + rowlock.outbox_varint_bytes(octet_length(value))
            + rowlock.outbox_varint_bytes(coalesce(header_count, 0)) + coalesce(encoded_headers, 0);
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
-- Name: replay_inbox(text, bigint[], timestamp with time zone); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.replay_inbox(name text, start_offsets bigint[] DEFAULT NULL::bigint[], start_time timestamp with time zone DEFAULT NULL::timestamp with time zone) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '5s'
    AS $$
DECLARE
    box rowlock.inbox := rowlock.inbox_find(name, true);
    mistake text := CASE
        WHEN (start_offsets IS NULL) = (start_time IS NULL) THEN 'pass either start_offsets or start_time'
        WHEN start_time NOT BETWEEN 'epoch' AND clock_timestamp() THEN format('start_time is %L, but must be from 1970 to now', start_time)
        WHEN start_time IS NULL AND ((0 <= ANY (start_offsets)) IS NOT TRUE OR 0 > ANY (start_offsets) OR array_ndims(start_offsets) > 1
            OR cardinality(start_offsets) > 100000) THEN 'start_offsets needs 1 to 100000 offsets from 0, or NULL for a partition that stays' END;
    read_topic_id uuid;
BEGIN
    -- The new token rejects a write that a node has prepared from the former positions.
    UPDATE rowlock.sink SET active = true, token = (random() * 4e18)::bigint WHERE id = box.sink_id RETURNING topic_id INTO read_topic_id;
    mistake := coalesce(mistake, (
        SELECT format('it has not reached offset %s of partition %s', o, n - 1)
        FROM unnest(start_offsets) WITH ORDINALITY AS s (o, n) LEFT JOIN rowlock.sink_position AS p ON p.sink_id = box.sink_id AND p.partition = n - 1
        WHERE o > greatest(p.next_offset, -1, (SELECT end_offset FROM rowlock.inbox_replay WHERE sink_id = box.sink_id AND partition = n - 1)) LIMIT 1));
    IF mistake IS NOT NULL THEN
        RAISE EXCEPTION 'Cannot replay inbox "%": %', name, mistake USING ERRCODE = 'invalid_parameter_value';
    ELSIF EXISTS (SELECT FROM rowlock.inbox_record WHERE sink_id = box.sink_id) THEN
        RAISE EXCEPTION 'Inbox "%" has records, which a replay would deliver twice', name
            USING ERRCODE = 'object_not_in_prerequisite_state',
                HINT = 'Call rowlock.close_inbox, retry or discard its held records, and let its workers finish. The replay opens it again.';
    END IF;
    IF start_time IS NULL THEN
        WITH wanted AS (SELECT n - 1 AS partition, o FROM unnest(start_offsets) WITH ORDINALITY AS s (o, n) WHERE o IS NOT NULL),
        ended AS (DELETE FROM rowlock.inbox_replay WHERE sink_id = box.sink_id AND partition IN (SELECT partition FROM wanted))
        INSERT INTO rowlock.sink_position SELECT box.sink_id, partition, -1, o, -1 FROM wanted
        ON CONFLICT (sink_id, partition) DO UPDATE SET next_offset = excluded.next_offset, leader_epoch = -1;
    ELSE
        WITH former AS (DELETE FROM rowlock.sink_position WHERE sink_id = box.sink_id RETURNING *)
        INSERT INTO rowlock.inbox_replay SELECT sink_id, partition, read_topic_id, next_offset, floor(1000 * extract(epoch FROM start_time)) FROM former
        ON CONFLICT DO NOTHING;
        -- A running replay still owes the records from its own time on.
        UPDATE rowlock.inbox_replay SET from_millis = least(from_millis, floor(1000 * extract(epoch FROM start_time))) WHERE sink_id = box.sink_id;
    END IF;
    PERFORM rowlock.check_sink_count();
END
$$;


--
-- Name: FUNCTION replay_inbox(name text, start_offsets bigint[], start_time timestamp with time zone); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.replay_inbox(name text, start_offsets bigint[], start_time timestamp with time zone) IS 'Makes an empty inbox deliver its records again, from offsets or from a time';


--
-- Name: reset_position(text, text, integer, bigint, bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.reset_position("group" text, topic text, partition integer, "offset" bigint, version bigint DEFAULT NULL::bigint) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    PERFORM rowlock.position_check_key("group", topic, partition), rowlock.position_check_group("group");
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
-- Name: restrict_groups(name, text[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.restrict_groups(role_name name, groups text[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
BEGIN
    DELETE FROM rowlock.role_group AS g WHERE g.role_name = $1::text;
    IF groups IS NULL THEN
        RETURN;
    ELSIF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = $1) THEN
        RAISE EXCEPTION 'Role % does not exist', quote_nullable($1) USING ERRCODE = 'undefined_object';
    ELSIF pg_has_role($1, (SELECT proowner FROM pg_proc WHERE oid = 'rowlock.restrict_groups'::regproc), 'MEMBER') THEN
        RAISE EXCEPTION 'Role "%" cannot be restricted, because it owns Rowlock''s functions', $1 USING ERRCODE = 'invalid_parameter_value';
    ELSIF cardinality(groups) > 1000 THEN
        RAISE EXCEPTION 'The list has % groups, but the limit is 1000: use prefixes such as billing-*', cardinality(groups)
            USING ERRCODE = 'program_limit_exceeded';
    END IF;
    PERFORM rowlock.position_check_key(each, 'any', 0) FROM unnest(groups) AS each;
    INSERT INTO rowlock.role_group VALUES ($1, groups);
END
$_$;


--
-- Name: FUNCTION restrict_groups(role_name name, groups text[]); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.restrict_groups(role_name name, groups text[]) IS 'Limits a role and its members to these groups. A final * makes a prefix, and NULL lifts the limit';


--
-- Name: retry(bigint, interval, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.retry(id bigint, delay interval DEFAULT NULL::interval, error text DEFAULT NULL::text) RETURNS text
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    head rowlock.inbox_record;
    box rowlock.inbox;
BEGIN
    IF delay NOT BETWEEN '0' AND '30 days' THEN
        RAISE EXCEPTION 'The delay % is invalid: pass 0 to 30 days, or NULL for the backoff of the inbox', delay USING ERRCODE = 'invalid_parameter_value';
    END IF;
    head := rowlock.inbox_lock(id, false);
    IF head.id IS NULL THEN
        RETURN 'gone';
    ELSIF head.due = 'infinity' THEN
        RETURN 'held';
    END IF;
    SELECT * INTO box FROM rowlock.inbox WHERE sink_id = head.sink_id;
    error := coalesce(left(error, 1000), 'The worker passed no error to rowlock.retry');
    IF error ~ '^([^ ]+: +){0,3}(could not serialize access|deadlock detected|canceling statement due to lock timeout)' THEN
        -- A worker that does not call inbox_release passes PostgreSQL's message. The record is not at fault.
        PERFORM rowlock.inbox_release(id);
        RETURN rowlock.inbox_fail(box, rowlock.inbox_lock(id, false), false, random() * interval '1 s', error);
    ELSIF head.is_abandoned THEN
        -- The worker was only slow, and its attempt is already counted.
        head.crashes := head.crashes - 1;
        head.is_abandoned := false;
    ELSIF head.is_reserved OR head.last_error IS NULL OR head.due <= clock_timestamp() THEN
        head.attempts := head.attempts + 1;
    END IF;
    -- Otherwise the record already waits: this worker took it between another one's rollback and its call.
    RETURN rowlock.inbox_fail(box, head, head.attempts >= box.max_attempts, coalesce(delay, rowlock.inbox_backoff(box, head.attempts)), error);
END
$$;


--
-- Name: FUNCTION retry(id bigint, delay interval, error text); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.retry(id bigint, delay interval, error text) IS 'Counts a failed attempt after its rollback. Returns waiting, held, dead-letter or gone';


--
-- Name: retry_inbox_record(bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.retry_inbox_record(id bigint) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    head rowlock.inbox_record := rowlock.inbox_lock(id, true);
BEGIN
    UPDATE rowlock.inbox_record AS r SET attempts = 0, crashes = 0, due = clock_timestamp(), is_reserved = false, is_abandoned = false WHERE r.id = head.id;
    RETURN FOUND;
END
$$;


--
-- Name: FUNCTION retry_inbox_record(id bigint); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.retry_inbox_record(id bigint) IS 'Makes the first record of a key due, with all its attempts. False for any other id';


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
-- Name: retry_sink_parked(bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.retry_sink_parked(id bigint) RETURNS boolean
    LANGUAGE sql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
    WITH due AS (UPDATE rowlock.sink_parked AS p SET retry_at = now() WHERE p.id = $1 AND p.record_millis IS NOT NULL AND NOT p.is_replaced RETURNING 1),
    replaced AS (DELETE FROM rowlock.sink_parked AS p WHERE p.id = $1 AND p.is_replaced RETURNING 1)
    SELECT EXISTS (TABLE due UNION ALL TABLE replaced)
$_$;


--
-- Name: FUNCTION retry_sink_parked(id bigint); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.retry_sink_parked(id bigint) IS 'Makes a sink try a parked record again. False unless the row has a whole record';


--
-- Name: revoke_inbox(text, name); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.revoke_inbox(name text, role_name name) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    box rowlock.inbox := rowlock.inbox_find(name, true);
BEGIN
    UPDATE rowlock.inbox SET workers = array_remove(workers, role_name::text) WHERE sink_id = box.sink_id AND role_name::text = ANY (workers);
    RETURN FOUND;
END
$$;


--
-- Name: FUNCTION revoke_inbox(name text, role_name name); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.revoke_inbox(name text, role_name name) IS 'Undoes rowlock.grant_inbox. False if the role had no grant';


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
-- Name: set_xact(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.set_xact() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    NEW.xact := pg_current_xact_id();
    RETURN NEW;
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
    problem text,
    table_name text,
    former_name text,
    file_node oid,
    as_owner boolean DEFAULT false NOT NULL,
    has_shared_keys boolean DEFAULT false NOT NULL,
    has_reused_offsets boolean DEFAULT false NOT NULL,
    owner_role text DEFAULT NULLIF(current_setting('role'::text), 'none'::text)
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
-- Name: sink_begin(bigint, bigint, bigint, uuid, integer[], integer[], bigint[], bigint[], bigint[], integer[], bigint[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.sink_begin(wanted_id bigint, expected_token bigint, next_token bigint, read_topic_id uuid, partitions integer[], leader_epochs integer[], next_offsets bigint[], end_offsets bigint[], retried bigint[], compacted_partitions integer[], tombstone_ms bigint[]) RETURNS rowlock.sink
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '200ms'
    AS $$
DECLARE
    advanced rowlock.sink;
BEGIN
    PERFORM rowlock.sink_check_writer(wanted_id);
    SELECT * INTO advanced FROM rowlock.sink WHERE id = wanted_id AND token = expected_token AND active FOR NO KEY UPDATE;
    IF NOT FOUND OR cardinality(retried) > 0 AND cardinality(retried) > (
        SELECT count(*) FROM (SELECT FROM rowlock.sink_parked WHERE id = ANY (retried) AND sink_id = wanted_id FOR UPDATE) AS p) THEN
        RETURN NULL;
    END IF;
    FOR i IN 1 .. cardinality(compacted_partitions) LOOP
        INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, reason, message)
        SELECT sink_id, partition, next_offset, 'TOMBSTONES_EXPIRED',
            'The table was behind for longer than delete.retention.ms, and compaction has removed records that it had not read. It may have '
            'deleted keys: call rowlock.dematerialize, empty it, and call rowlock.materialize again'
        FROM rowlock.sink_position
        WHERE sink_id = wanted_id AND partition = compacted_partitions[i] AND next_offset > 0
            AND 1000 * date_part('epoch', now() - current_at) > tombstone_ms[i]
            AND NOT EXISTS (SELECT FROM rowlock.sink_parked WHERE sink_id = wanted_id AND reason = 'TOMBSTONES_EXPIRED');
    END LOOP;
    IF advanced.topic_id <> read_topic_id THEN
        DELETE FROM rowlock.sink_position WHERE sink_id = wanted_id AND partition <> ALL (partitions);
    END IF;
    UPDATE rowlock.sink SET token = next_token, topic_id = read_topic_id WHERE id = wanted_id;
    INSERT INTO rowlock.sink_position AS p SELECT wanted_id, * FROM unnest(partitions, leader_epochs, next_offsets, end_offsets)
    ON CONFLICT (sink_id, partition) DO UPDATE
    SET leader_epoch = excluded.leader_epoch, next_offset = excluded.next_offset, end_offset = excluded.end_offset,
        current_at = CASE WHEN p.next_offset <= 0 OR excluded.next_offset >= excluded.end_offset THEN now() ELSE p.current_at END;
    RETURN advanced;
END
$$;


--
-- Name: sink_check_writer(bigint); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.sink_check_writer(wanted_id bigint) RETURNS void
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    IF NOT pg_has_role(session_user, current_user, 'MEMBER')
        AND NOT EXISTS (SELECT FROM rowlock.sink WHERE id = wanted_id AND as_owner AND role_name = session_user) THEN
        RAISE EXCEPTION 'Role "%" does not write the table of sink %', session_user, wanted_id USING ERRCODE = 'insufficient_privilege';
    END IF;
END
$$;


--
-- Name: sink_park(bigint, rowlock.sink_record[], bigint[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.sink_park(wanted_id bigint, parked rowlock.sink_record[], retried bigint[]) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    earlier rowlock.sink_parked[];
BEGIN
    PERFORM rowlock.sink_check_writer(wanted_id);
    IF cardinality(parked) + cardinality(retried) = 0 THEN
        RETURN;
    END IF;
    WITH deleted AS (DELETE FROM rowlock.sink_parked AS p WHERE id = ANY (retried) AND sink_id = wanted_id RETURNING p)
    SELECT array_agg(p) INTO earlier FROM deleted;
    INSERT INTO rowlock.sink_parked (id, parked_at, sink_id, partition, record_offset, key, value, headers, record_millis, reason, message, retry_at)
    SELECT coalesce(e.id, nextval('rowlock.outbox_id')), coalesce(e.parked_at, clock_timestamp()), wanted_id, r.p, r.o, r.k, r.v, r.h, r.t,
        r.reason, r.message,
        CASE WHEN r.is_transient THEN clock_timestamp() + least(greatest((now() - e.parked_at) / 4, interval '1 s'), interval '5 min') END
    FROM unnest(parked) AS r LEFT JOIN unnest(earlier) AS e ON (e.partition, e.record_offset) = (r.p, r.o) AND r.t IS NOT NULL;
END
$$;


--
-- Name: sink_records(integer[], bigint[], bytea[], bytea[], text[], bigint[], text[], text[], text[], text[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.sink_records(partitions integer[], offsets bigint[], record_keys bytea[], record_values bytea[], headers text[], times bigint[], key_json text[], value_json text[], reasons text[], messages text[]) RETURNS rowlock.sink_record[]
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
BEGIN
    RETURN ARRAY(SELECT ROW(unnest(partitions), unnest(offsets), unnest(record_keys), unnest(record_values), unnest(headers), unnest(times),
        unnest(key_json), unnest(value_json), unnest(reasons), unnest(messages), false)::rowlock.sink_record);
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
-- Name: sink_store_commands(rowlock.sink, rowlock.sink_record[], bigint[], rowlock.sink_record[], text[], bigint[], integer[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.sink_store_commands(intake rowlock.sink, parked rowlock.sink_record[], retried bigint[], commands rowlock.sink_record[], ids text[], due_millis bigint[], target_partitions integer[]) RETURNS integer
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
    duplicates rowlock.sink_record[] := '{}';
BEGIN
    IF intake.id IS NULL THEN
        RETURN NULL;
    END IF;
    FOR r IN
        SELECT (command).*, own_id, millis, target, intake.topic || coalesce('/' || own_id, '@' || gen_random_uuid()) AS id
        FROM (SELECT unnest(commands) AS command, unnest(ids) AS own_id, unnest(due_millis) AS millis, unnest(target_partitions) AS target) AS u
    LOOP
        IF r.millis IS NULL THEN
            DELETE FROM rowlock.scheduled WHERE id = r.id COLLATE "C" AND topic = intake.target_topic;
            CONTINUE;
        END IF;
        names := NULL;
        contents := NULL;
        bytes := coalesce(octet_length(r.k), 0) + coalesce(octet_length(r.v), 0);
        IF r.h IS NOT NULL THEN
            SELECT * INTO names, contents FROM rowlock.outbox_headers(r.h::jsonb);
            bytes := bytes + (SELECT sum(2 + octet_length(n) + coalesce(octet_length(c), 0)) FROM unnest(names, contents) AS h (n, c));
        END IF;
        INSERT INTO rowlock.scheduled (id, due, size, partition, role_name, topic, key, value, header_keys, header_values, owner_role)
        VALUES (r.id, to_timestamp(r.millis / 1000) + r.millis % 1000 * interval '1 ms', bytes, r.target, intake.role_name, intake.target_topic,
            r.k, r.v, names, contents, intake.owner_role)
        ON CONFLICT ON CONSTRAINT scheduled_pkey DO NOTHING;
        IF NOT FOUND THEN
            duplicates := array_append(duplicates, ROW(r.p, r.o, r.k, r.v,
                coalesce(r.h, '[]')::jsonb || jsonb_build_object('key', 'rowlock-due', 'value', r.millis::text)
                    || jsonb_build_object('key', 'rowlock-schedule-id', 'value', r.own_id),
                r.t, NULL, NULL, 'DUPLICATE_ID', format('A record with the id "%s" is already scheduled', r.id), false)::rowlock.sink_record);
        END IF;
    END LOOP;
    PERFORM rowlock.sink_park(intake.id, parked || duplicates, retried);
    RETURN cardinality(duplicates);
END
$$;


--
-- Name: sink_store_inbox(rowlock.sink, rowlock.sink_record[], rowlock.sink_record[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.sink_store_inbox(advanced rowlock.sink, parked rowlock.sink_record[], records rowlock.sink_record[]) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '200ms'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET work_mem TO '64MB'
    AS $$
BEGIN
    IF advanced.id IS NULL THEN
        RETURN NULL;
    END IF;
    IF EXISTS (SELECT FROM rowlock.inbox_replay WHERE sink_id = advanced.id) THEN
        records := rowlock.inbox_replayed(advanced.id, records, parked);
    END IF;
    WITH numbered AS MATERIALIZED (
        SELECT nextval('rowlock.outbox_id') AS id, sha256(int8send(advanced.id) || k) AS hash, p, o, k, v, h, t FROM unnest(records)
    ), listed AS MATERIALIZED (
        SELECT *, CASE WHEN hash IS NOT NULL THEN lead(id) OVER same END AS next_id, hash IS NULL OR lag(id) OVER same IS NULL AS is_first,
            CASE WHEN lag(id) OVER same IS NULL THEN (
                SELECT max(id) FROM (SELECT id FROM rowlock.inbox_record WHERE key_hash = hash AND next_id IS NULL OFFSET 0) AS stored) END AS last_id
        FROM numbered WINDOW same AS (PARTITION BY hash ORDER BY id)
    ), linked AS MATERIALIZED (
        SELECT *, CASE WHEN last_id IS NOT NULL THEN rowlock.inbox_link(last_id, id) ELSE NOT is_first END AS is_linked FROM listed ORDER BY id
    )
    INSERT INTO rowlock.inbox_record (id, sink_id, due, next_id, after_id, record_offset, record_millis, partition, size, key_hash, key, value, headers)
    SELECT id, advanced.id, CASE WHEN NOT is_linked THEN clock_timestamp() END, next_id, CASE WHEN NOT is_linked THEN last_id END, o, t, p,
        coalesce(octet_length(k), 0) + coalesce(octet_length(v), 0) + coalesce(octet_length(h), 0), hash, k, v, h::jsonb
    FROM linked;
    PERFORM rowlock.sink_park(advanced.id, parked, '{}');
    RETURN 0;
END
$$;


--
-- Name: sink_store_rows(rowlock.sink, rowlock.sink_record[], bigint[], rowlock.sink_record[], integer[], bigint[], boolean); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.sink_store_rows(advanced rowlock.sink, parked rowlock.sink_record[], retried bigint[], records rowlock.sink_record[], cleared_partitions integer[], cleared_offsets bigint[], is_current boolean) RETURNS integer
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
    rejected rowlock.sink_record[] := '{}';
    has_rows boolean;
BEGIN
    IF advanced.id IS NULL THEN
        RETURN NULL;
    ELSIF kind IS NULL THEN
        RAISE EXCEPTION '%', rowlock.table_problem(NULL, advanced.table_name, NULL) USING ERRCODE = 'object_not_in_prerequisite_state';
    ELSIF advanced.as_owner AND advanced.role_name = session_user THEN
        SELECT * INTO qualified, key_type FROM rowlock.table_lock_as_owner(advanced.target_table);
    ELSE
        SELECT * INTO qualified, key_type FROM rowlock.table_lock(advanced.target_table, coalesce(advanced.owner_role, advanced.role_name));
    END IF;
    own_rows := CASE kind WHEN 'r' THEN 'ONLY ' ELSE '' END || qualified;
    -- A deferred constraint would fail the commit, where no record can be parked.
    SET CONSTRAINTS ALL IMMEDIATE;
    PERFORM rowlock.table_begin(advanced.id, parked, cleared_partitions, cleared_offsets);
    FOR i IN 1 .. cardinality(cleared_partitions) LOOP
        EXECUTE format('DELETE FROM %s WHERE record_partition = $1 AND record_offset >= $2', own_rows) USING cleared_partitions[i], cleared_offsets[i];
    END LOOP;
    IF cardinality(records) > 0 THEN
        rejected := rowlock.table_execute(advanced.id, rowlock.table_statement(advanced, qualified, own_rows, key_type, cardinality(retried) > 0), records);
    END IF;
    PERFORM rowlock.table_park(advanced.id, records, parked || rejected, retried);
    -- The query may pass many dead rows, so it runs only if the table may be empty.
    has_rows := advanced.file_node = pg_relation_filenode(advanced.target_table) AND cardinality(cleared_partitions) = 0
        AND NOT EXISTS (SELECT FROM unnest(records) WHERE v IS NULL);
    IF kind = 'r' AND has_rows IS NOT TRUE THEN
        EXECUTE format('SELECT EXISTS (SELECT FROM %s)', own_rows) INTO has_rows;
    END IF;
    PERFORM rowlock.table_end(advanced.id, CASE WHEN has_rows THEN pg_relation_filenode(advanced.target_table) END, is_current);
    RETURN cardinality(rejected);
END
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
        INSERT INTO rowlock.scheduled (id, due, size, role_name, topic, key, value, header_keys, header_values, owner_role)
        VALUES (r.id, to_timestamp(r.millis / 1000) + r.millis % 1000 * interval '1 ms', bytes, intake.role_name, intake.target_topic,
            r.key, r.value, names, contents, intake.owner_role)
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
    LANGUAGE sql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
    SELECT rowlock.sink_store_rows($1, '{}', '{}', rowlock.sink_records($2, $3, $4, $5, $6, $7, $8, $9, NULL, NULL), $10, $11, false)
$_$;


--
-- Name: sql_revision(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.sql_revision() RETURNS integer
    LANGUAGE sql STABLE
    AS $$SELECT 3$$;


--
-- Name: stored_position(text, text, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.stored_position("group" text, topic text, partition integer) RETURNS TABLE(next_offset bigint, leader_epoch integer, version bigint)
    LANGUAGE sql STABLE SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
    SELECT rowlock.position_check_group($1);
    SELECT p.next_offset, p.leader_epoch, p.version FROM rowlock.consumer_position AS p
    WHERE p.group_id = $1 AND p.topic = $2 AND p.partition_index = $3
$_$;


--
-- Name: FUNCTION stored_position("group" text, topic text, partition integer); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.stored_position("group" text, topic text, partition integer) IS 'The offset at which a consumer resumes. No row if the group has no position';


--
-- Name: table_add_index(regclass, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_add_index(target regclass, mode text) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    identity text := CASE mode WHEN 'all' THEN 'record_partition, record_offset' ELSE 'key' END;
    -- Null without such an index.
    is_unique boolean := (
        SELECT bool_or(indisunique AND indimmediate) FROM pg_index AS i WHERE indrelid = target AND indisvalid AND indpred IS NULL
            AND identity = array_to_string(ARRAY(SELECT pg_get_indexdef(i.indexrelid, n, true) FROM generate_series(1, i.indnkeyatts) AS n), ', '));
BEGIN
    IF is_unique IS NOT TRUE THEN
        EXECUTE format('ALTER TABLE %s ADD %s (%s)', target,
            CASE WHEN EXISTS (SELECT FROM pg_index WHERE indrelid = target AND indisprimary) THEN 'UNIQUE' ELSE 'PRIMARY KEY' END, identity);
    END IF;
EXCEPTION WHEN feature_not_supported THEN
    -- A unique index must include the partition key. In the mode all, the positions alone prevent repeats.
    IF mode <> 'all' THEN
        RAISE EXCEPTION 'Table % cannot have a unique index on "key": partition it by that column, or use the mode ''all''', target
            USING ERRCODE = 'feature_not_supported', DETAIL = SQLERRM;
    ELSIF is_unique IS NULL THEN
        EXECUTE format('CREATE INDEX ON %s (%s)', target, identity);
    END IF;
END
$$;


--
-- Name: table_begin(bigint, rowlock.sink_record[], integer[], bigint[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_begin(wanted_id bigint, parked rowlock.sink_record[], cleared_partitions integer[], cleared_offsets bigint[]) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    lost record;
BEGIN
    PERFORM rowlock.sink_check_writer(wanted_id);
    PERFORM rowlock.table_observe(s) FROM rowlock.sink AS s WHERE id = wanted_id;
    FOR lost IN SELECT p, o FROM unnest(parked) WHERE reason = 'TRUNCATED' LOOP
        UPDATE rowlock.sink_parked SET record_millis = NULL, retry_at = NULL WHERE sink_id = wanted_id AND partition = lost.p AND record_offset >= lost.o;
        IF lost.p <> ALL (cleared_partitions) THEN
            UPDATE rowlock.sink SET has_reused_offsets = true WHERE id = wanted_id;
        ELSE
            -- A lost record may have replaced a value from another partition. The new token makes the node load these positions.
            UPDATE rowlock.sink SET token = (random() * 4e18)::bigint WHERE id = wanted_id AND has_shared_keys;
            UPDATE rowlock.sink_position SET next_offset = -1, leader_epoch = -1 WHERE sink_id = wanted_id AND FOUND;
        END IF;
    END LOOP;
    FOR i IN 1 .. cardinality(cleared_partitions) LOOP
        DELETE FROM rowlock.table_mark WHERE sink_id = wanted_id AND partition = cleared_partitions[i] AND record_offset >= cleared_offsets[i];
    END LOOP;
END
$$;


--
-- Name: table_check_copy(regclass); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_check_copy(target regclass) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
DECLARE
    retry record;
    is_current boolean;
BEGIN
    FOR retry IN SELECT * FROM rowlock.table_last_retry(target) LOOP
        EXECUTE format('SELECT EXISTS (SELECT FROM %s WHERE (record_partition, record_offset) IN (SELECT * FROM unnest($1, $2))'
            ' OR record_offset >= coalesce($4[array_position($3, record_partition)], 0))', target)
        INTO is_current USING retry.stored_partitions, retry.stored_offsets, retry.partitions, retry.next_offsets;
        IF NOT is_current THEN
            PERFORM rowlock.table_report_outdated(target);
        END IF;
    END LOOP;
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
-- Name: table_confirm(regclass, boolean); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_confirm(target regclass, as_owner boolean) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    PERFORM rowlock.table_check_owner(target, session_user);
    UPDATE rowlock.sink SET table_name = target::text, former_name = NULL
    WHERE target_table = target AND (table_name <> target::text OR former_name IS NOT NULL);
    -- A node may have read records with the rights of the previous role. The new token rejects that write.
    UPDATE rowlock.sink SET owner_role = DEFAULT
    WHERE target_table = target AND owner_role IS NULL AND role_name = session_user AND role_name <> rowlock.acting_role()
        AND pg_has_role(rowlock.acting_role(), (SELECT relowner FROM pg_class WHERE oid = target), 'MEMBER');
    UPDATE rowlock.sink AS s SET as_owner = table_confirm.as_owner, role_name = session_user, owner_role = DEFAULT, token = (random() * 4e18)::bigint
    WHERE s.target_table = target AND (s.as_owner <> table_confirm.as_owner OR s.as_owner AND s.role_name <> session_user
        -- A restore may have dropped the table's grants, or changed its owner.
        OR NOT s.as_owner AND (has_table_privilege(target, 'INSERT') AND pg_has_role(
            to_regrole(quote_ident(coalesce(s.owner_role, s.role_name))), (SELECT relowner FROM pg_class WHERE oid = target), 'MEMBER')) IS NOT TRUE);
    RETURN FOUND;
END
$$;


--
-- Name: table_continue(regclass, integer[], bigint[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_continue(target regclass, partitions integer[], ends bigint[]) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    added rowlock.sink;
    kept bigint;
BEGIN
    PERFORM rowlock.table_check_owner(target, session_user);
    SELECT * INTO added FROM rowlock.sink WHERE target_table = target;
    SELECT s.id INTO kept FROM rowlock.sink AS s
    WHERE s.id <> added.id AND target::text IN (s.table_name, s.former_name) AND (s.topic, s.mode) = (added.topic, added.mode)
        AND rowlock.table_may_change(coalesce(s.owner_role, s.role_name))
    ORDER BY s.id DESC LIMIT 1 FOR UPDATE;
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    DELETE FROM rowlock.sink WHERE id = added.id;
    UPDATE rowlock.sink SET target_table = target, table_name = target::text, former_name = NULL, file_node = pg_relation_filenode(target), problem = NULL,
        role_name = added.role_name, owner_role = added.owner_role, as_owner = added.as_owner, token = (random() * 4e18)::bigint
    WHERE id = kept;
    UPDATE rowlock.sink_position SET next_offset = coalesce(ends[array_position(partitions, partition)], 0), leader_epoch = -1
    WHERE sink_id = kept AND next_offset > coalesce(ends[array_position(partitions, partition)], 0);
    RETURN true;
END
$$;


--
-- Name: table_end(bigint, oid, boolean); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_end(wanted_id bigint, new_file_node oid, is_current boolean) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    PERFORM rowlock.sink_check_writer(wanted_id);
    PERFORM rowlock.table_observe_partitions(s, true) FROM rowlock.sink AS s WHERE id = wanted_id AND new_file_node IS NULL;
    UPDATE rowlock.sink SET file_node = new_file_node WHERE id = wanted_id AND file_node IS DISTINCT FROM new_file_node;
    IF is_current AND NOT EXISTS (SELECT FROM rowlock.sink_parked WHERE sink_id = wanted_id AND record_millis IS NOT NULL) THEN
        DELETE FROM rowlock.table_mark WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM rowlock.table_mark WHERE sink_id = wanted_id AND marked_at < now() - interval '7 days' ORDER BY marked_at LIMIT 5000));
    END IF;
END
$$;


--
-- Name: table_execute(bigint, text, rowlock.sink_record[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_execute(wanted_id bigint, statement text, records rowlock.sink_record[]) RETURNS rowlock.sink_record[]
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    half integer := cardinality(records) / 2;
    rejected rowlock.sink_record := records[1];
    detail text;
    violated text;
BEGIN
    BEGIN
        EXECUTE statement USING records, wanted_id;
        RETURN '{}';
    EXCEPTION WHEN data_exception OR integrity_constraint_violation OR program_limit_exceeded OR cardinality_violation OR raise_exception THEN
        GET STACKED DIAGNOSTICS detail = PG_EXCEPTION_DETAIL, violated = CONSTRAINT_NAME;
        rejected.reason := 'REJECTED';
        rejected.message := left(concat_ws(': ', SQLERRM, nullif(detail, '')), 1000);
        -- Foreign keys, unique and exclusion constraints depend on rows that may not have been read yet. A check without a name is a missing partition.
        rejected.is_transient := SQLSTATE IN ('23001', '23503', '23505', '23P01') OR SQLSTATE = '23514' AND violated = '';
    END;
    IF half = 0 THEN
        RETURN ARRAY[rejected];
    END IF;
    RETURN rowlock.table_execute(wanted_id, statement, records[:half]) || rowlock.table_execute(wanted_id, statement, records[half + 1:]);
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
-- Name: table_key_type(regclass); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_key_type(target regclass, OUT key_type regtype) RETURNS regtype
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    key_type := (SELECT atttypid FROM pg_attribute WHERE attrelid = target AND attname = 'key');
    IF (key_type = ANY ('{text,varchar,bytea,int4,int8,uuid}'::regtype[])) IS NOT TRUE THEN
        RAISE EXCEPTION 'Table % needs a column "key" of type text, varchar, bytea, integer, bigint or uuid', target USING ERRCODE = 'datatype_mismatch';
    END IF;
    IF (SELECT count(*) FROM pg_attribute WHERE attrelid = target AND (attname::text, atttypid::regtype) IN (
        ('value', 'jsonb'::regtype), ('headers', 'jsonb'::regtype), ('record_partition', 'int4'::regtype), ('record_offset', 'int8'::regtype),
        ('record_time', 'timestamptz'::regtype))) < 5
    THEN
        RAISE EXCEPTION 'Table % needs the columns value jsonb, headers jsonb, record_partition integer, record_offset bigint and record_time timestamptz',
            target USING ERRCODE = 'datatype_mismatch';
    END IF;
END
$$;


--
-- Name: table_retry; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.table_retry (
    sink_id bigint NOT NULL,
    stored_partitions integer[] NOT NULL,
    stored_offsets bigint[] NOT NULL,
    partitions integer[] NOT NULL,
    next_offsets bigint[] NOT NULL
);


--
-- Name: table_last_retry(regclass); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_last_retry(target regclass) RETURNS SETOF rowlock.table_retry
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    PERFORM rowlock.table_check_owner(target, session_user);
    RETURN QUERY SELECT * FROM rowlock.table_retry WHERE sink_id = (SELECT id FROM rowlock.sink WHERE target_table = target);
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
        WHEN NOT rowlock.table_schema_is_trusted(t.relnamespace, writer) THEN 'is in a schema of such a role'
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
        RAISE EXCEPTION 'Table % can be changed by a role that lacks the rights of role %, and %. Call rowlock.materialize_as_owner, '
            'or give the table, its schema and what it uses to role %, and revoke TRIGGER and REFERENCES from others',
            qualified, writer::regrole, obstacle, writer::regrole USING ERRCODE = 'insufficient_privilege';
    END IF;
    key_type := rowlock.table_key_type(target);
END
$$;


--
-- Name: table_lock_as_owner(regclass); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_lock_as_owner(target regclass, OUT qualified text, OUT key_type regtype) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    qualified := target::text;
    EXECUTE format('LOCK ONLY %s IN ROW EXCLUSIVE MODE', qualified);
    IF to_regclass(qualified) IS DISTINCT FROM target THEN
        RAISE EXCEPTION 'Table % has just been changed', qualified USING ERRCODE = 'object_in_use';
    END IF;
    PERFORM rowlock.table_check_owner(target, session_user);
    IF (SELECT pg_has_role(session_user, n.nspowner, 'MEMBER') AND NOT pg_has_role(c.relowner, n.nspowner, 'MEMBER')
        FROM pg_class AS c, pg_namespace AS n WHERE c.oid = target AND n.nspname = 'rowlock')
    THEN
        RAISE EXCEPTION 'The code of table % would gain the rights of role "%": log in as the table''s owner', qualified, session_user
            USING ERRCODE = 'insufficient_privilege';
    END IF;
    key_type := rowlock.table_key_type(target);
END
$$;


--
-- Name: table_mark; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.table_mark (
    sink_id bigint NOT NULL,
    record_offset bigint NOT NULL,
    newest_millis bigint NOT NULL,
    marked_at timestamp with time zone NOT NULL,
    partition integer NOT NULL,
    key_hash bytea NOT NULL
);


--
-- Name: table_marks(bigint, bytea[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_marks(wanted_id bigint, key_hashes bytea[]) RETURNS SETOF rowlock.table_mark
    LANGUAGE plpgsql STABLE SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
BEGIN
    PERFORM rowlock.sink_check_writer(wanted_id);
    -- OFFSET 0 keeps the planner from reading all marks of the sink.
    RETURN QUERY SELECT * FROM (SELECT * FROM rowlock.table_mark WHERE key_hash = ANY (key_hashes) OFFSET 0) AS m WHERE sink_id = wanted_id;
END
$$;


--
-- Name: table_may_change(text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_may_change(creator text) RETURNS boolean
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
    SELECT EXISTS (SELECT FROM pg_roles WHERE rolname IN ($1, current_user) AND pg_has_role(session_user, oid, 'MEMBER'))
$_$;


--
-- Name: table_observe(rowlock.sink); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_observe(s rowlock.sink) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '200ms'
    AS $$
BEGIN
    PERFORM rowlock.table_observe_partitions(s, false);
    IF s.target_table IS NULL OR s.table_name = s.target_table::text AND (s.file_node = pg_relation_filenode(s.target_table)) IS NOT FALSE THEN
        RETURN;
    END IF;
    SELECT * INTO s FROM rowlock.sink WHERE id = s.id FOR UPDATE SKIP LOCKED;
    IF NOT EXISTS (SELECT FROM pg_class WHERE oid = s.target_table) THEN
        UPDATE rowlock.sink SET target_table = NULL WHERE id = s.id;
        RETURN;
    END IF;
    UPDATE rowlock.sink SET table_name = target_table::text,
        former_name = CASE WHEN rowlock.table_problem(target_table, NULL, former_name) IS NULL THEN table_name ELSE former_name END
    WHERE id = s.id AND table_name IS DISTINCT FROM target_table::text;
    IF s.file_node <> pg_relation_filenode(s.target_table) THEN
        INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, reason, message)
        SELECT s.id, -1, -1, 'TABLE_EMPTIED', 'TRUNCATE has removed the table''s rows: call rowlock.dematerialize, empty it, and call rowlock.materialize again'
        WHERE pg_relation_size(s.target_table) = 0;
        UPDATE rowlock.sink SET file_node = CASE WHEN NOT FOUND THEN pg_relation_filenode(target_table) END WHERE id = s.id;
    END IF;
EXCEPTION WHEN lock_not_available THEN
    -- The next load checks the table again, and so does each write once it has the table's lock.
    RETURN;
END
$$;


--
-- Name: table_observe_partitions(rowlock.sink, boolean); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_observe_partitions(s rowlock.sink, after_write boolean) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '200ms'
    SET jit TO 'off'
    AS $$
DECLARE
    changed record;
    emptied regclass[];
BEGIN
    IF NOT EXISTS (SELECT FROM pg_class WHERE oid = s.target_table AND relkind = 'p') THEN
        RETURN;
    END IF;
    FOR changed IN
        -- pg_partition_tree would lock every partition.
        WITH RECURSIVE tree (relation) AS (
            SELECT s.target_table::oid UNION ALL SELECT inhrelid FROM pg_inherits JOIN tree ON inhparent = relation)
        SELECT relation, known.file_node, c.relfilenode, c.reltablespace, pg_relation_size(c.oid) > 0 AS has_pages,
            -- A rewrite also gives an empty file if tombstones have deleted all rows. But VACUUM FULL counts the rows, and ALTER TABLE changes a column
            -- or the tablespace.
            c.reltuples < 0 AND c.reltablespace = known.table_space
                AND NOT EXISTS (SELECT FROM pg_attribute AS a WHERE a.attrelid = c.oid AND a.xmin = c.xmin) AS is_reset
        FROM tree JOIN pg_class AS c ON c.oid = relation AND c.relkind = 'r'
        FULL JOIN (SELECT * FROM rowlock.table_file WHERE sink_id = s.id) AS known USING (relation)
        WHERE known.file_node IS DISTINCT FROM c.relfilenode
    LOOP
        CONTINUE WHEN changed.file_node IS NULL AND changed.has_pages IS NOT TRUE;
        PERFORM FROM rowlock.sink WHERE id = s.id FOR UPDATE SKIP LOCKED;
        EXIT WHEN NOT FOUND;
        DELETE FROM rowlock.table_file WHERE sink_id = s.id AND relation = changed.relation AND file_node = changed.file_node;
        IF FOUND AND changed.is_reset AND (after_write OR NOT changed.has_pages) THEN
            emptied := emptied || changed.relation::regclass;
        END IF;
        INSERT INTO rowlock.table_file SELECT s.id, changed.relation, changed.relfilenode, changed.reltablespace
        WHERE changed.has_pages ON CONFLICT DO NOTHING;
    END LOOP;
    IF emptied IS NOT NULL THEN
        INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, reason, message)
        VALUES (s.id, -1, -1, 'TABLE_EMPTIED', format(
            'TRUNCATE has removed the rows of %s: call rowlock.dematerialize, empty the whole table, and call rowlock.materialize again',
            left(array_to_string(emptied, ', '), 800)));
    END IF;
EXCEPTION WHEN lock_not_available THEN
    -- The next load or write checks the partitions again.
    RETURN;
END
$$;


--
-- Name: table_open(text, text, text, name[], boolean); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_open(topic text, table_name text, mode text, schemas name[], as_owner boolean) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET client_min_messages TO 'warning'
    AS $$
DECLARE
    writer regrole := (SELECT nspowner FROM pg_namespace WHERE nspname = 'rowlock');
    target regclass;
    new_name text;
    is_new boolean;
    has_new_login boolean;
    partitions integer[];
    ends bigint[];
    is_copy boolean;
BEGIN
    SELECT * INTO target, new_name FROM rowlock.table_resolve(table_name, schemas);
    IF target IS NULL THEN
        EXECUTE format('CREATE TABLE %s (key text, value jsonb)', new_name);
        target := new_name::regclass;
    END IF;
    is_new := rowlock.table_register(topic, target, mode);
    has_new_login := rowlock.table_confirm(target, as_owner);
    IF is_new OR has_new_login THEN
        EXECUTE format('ALTER TABLE %s ADD IF NOT EXISTS headers jsonb, ADD IF NOT EXISTS record_partition integer,'
            ' ADD IF NOT EXISTS record_offset bigint, ADD IF NOT EXISTS record_time timestamptz', target);
        IF as_owner THEN
            PERFORM rowlock.table_lock_as_owner(target);
        ELSE
            PERFORM rowlock.table_lock(target, session_user);
            EXECUTE format('GRANT SELECT, INSERT, UPDATE, DELETE ON %s TO %s', target, writer);
            IF NOT has_schema_privilege(writer, (SELECT relnamespace FROM pg_class WHERE oid = target), 'USAGE') THEN
                RAISE EXCEPTION 'Role %, with which the nodes write, cannot use the schema of table %: grant it USAGE', writer, target
                    USING ERRCODE = 'insufficient_privilege';
            END IF;
        END IF;
    END IF;
    IF is_new THEN
        EXECUTE format('SELECT array_agg(p), array_agg(e), bool_and(p + e IS NOT NULL)'
            ' FROM (SELECT record_partition, max(record_offset) + 1 FROM %s GROUP BY 1) AS each (p, e)', target) INTO partitions, ends, is_copy;
        IF (CASE WHEN is_copy THEN NOT rowlock.table_continue(target, partitions, ends) ELSE partitions IS NOT NULL END) THEN
            RAISE EXCEPTION 'Table % has rows, so it would not equal topic "%"', target, topic USING ERRCODE = 'object_not_in_prerequisite_state',
                HINT = 'Empty the table, or name a new one. A copy of a materialized table needs the name, the mode and all columns of the original.';
        END IF;
        PERFORM rowlock.table_check_copy(target);
        PERFORM rowlock.table_add_index(target, mode);
    END IF;
    PERFORM rowlock.table_release_name(target::text, NULL);
END
$$;


--
-- Name: table_park(bigint, rowlock.sink_record[], rowlock.sink_record[], bigint[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_park(wanted_id bigint, records rowlock.sink_record[], failed rowlock.sink_record[], retried bigint[]) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    AS $$
DECLARE
    has_parked boolean := EXISTS (SELECT FROM rowlock.sink_parked WHERE sink_id = wanted_id AND record_millis IS NOT NULL);
    replaced bigint[];
BEGIN
    PERFORM rowlock.sink_check_writer(wanted_id);
    IF cardinality(retried) > 0 THEN
        INSERT INTO rowlock.table_retry
        SELECT wanted_id, stored.*, positions.*
        FROM (SELECT array_agg(p), array_agg(o) FROM unnest(records) WHERE (p, o) NOT IN (SELECT p, o FROM unnest(failed)) HAVING count(*) > 0) AS stored,
            (SELECT array_agg(partition), array_agg(next_offset) FROM rowlock.sink_position WHERE sink_id = wanted_id HAVING count(*) > 0) AS positions
        ON CONFLICT (sink_id) DO UPDATE SET stored_partitions = excluded.stored_partitions, stored_offsets = excluded.stored_offsets,
            partitions = excluded.partitions, next_offsets = excluded.next_offsets;
    END IF;
    IF has_parked THEN
        retried := retried || ARRAY(
            SELECT id FROM unnest(records || failed) AS r
            JOIN rowlock.sink_parked ON sink_id = wanted_id AND partition = r.p AND record_offset = r.o AND record_millis = r.t);
    END IF;
    PERFORM rowlock.sink_park(wanted_id, failed, retried);
    IF (has_parked OR cardinality(failed) > 0) AND EXISTS (SELECT FROM rowlock.sink WHERE id = wanted_id AND mode = 'latest') THEN
        replaced := ARRAY(
            SELECT id FROM (SELECT p, k, max(o) AS o FROM unnest(records) WHERE (p, o) NOT IN (SELECT p, o FROM unnest(failed) WHERE t IS NOT NULL) GROUP BY p, k) AS stored,
                LATERAL (SELECT * FROM rowlock.sink_parked WHERE sha256(key) = sha256(stored.k) AND record_millis IS NOT NULL OFFSET 0) AS same_key
            WHERE sink_id = wanted_id AND partition = stored.p AND record_offset < stored.o AND NOT is_replaced);
        UPDATE rowlock.sink_parked SET is_replaced = true WHERE id = ANY (replaced);
        DELETE FROM rowlock.sink_parked WHERE id = ANY (replaced) AND retry_at IS NOT NULL;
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
-- Name: table_problem(regclass, text, text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_problem(target regclass, table_name text, former_name text) RETURNS text
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    IF table_name IS NOT NULL AND NOT EXISTS (SELECT FROM pg_class WHERE oid = target) THEN
        RETURN format('Table %s was dropped or replaced: call rowlock.materialize to continue in a copy with that name, '
            'or rowlock.dematerialize to remove the sink', table_name);
    END IF;
    RETURN (
        SELECT format('The table was renamed to %s, and %s is now another table: call rowlock.materialize for the one that should hold the topic',
            target, known)
        FROM unnest(array_remove(ARRAY[table_name, former_name], NULL)) AS known, rowlock.table_resolve(known, '{}')
        WHERE found_table <> target AND (SELECT relkind IN ('r', 'p') FROM pg_class WHERE oid = found_table) LIMIT 1);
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
    INSERT INTO rowlock.sink (mode, topic, role_name, target_table, table_name)
    VALUES (table_register.mode, table_register.topic, session_user, target, target::text)
    ON CONFLICT (target_table) DO NOTHING;
    IF FOUND THEN
        -- At the limit, the oldest sink without a table makes room.
        DELETE FROM rowlock.sink WHERE (SELECT count(*) FROM rowlock.sink WHERE active) > 100 AND id = (
            SELECT min(id) FROM rowlock.sink WHERE table_name IS NOT NULL AND NOT EXISTS (SELECT FROM pg_class WHERE oid = target_table));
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
-- Name: table_release_name(text, name[]); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_release_name(released text, schemas name[]) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    parts text[] := parse_ident(released);
    names text[] := CASE cardinality(parts) WHEN 2 THEN ARRAY[format('%I.%I', parts[1], parts[2])]
        ELSE ARRAY(SELECT format('%I.%I', unnest(schemas), parts[1])) END;
BEGIN
    UPDATE rowlock.sink SET table_name = target_table::text, former_name = NULL
    WHERE array_remove(ARRAY[table_name, former_name], target_table::text) && names AND rowlock.table_may_change(coalesce(owner_role, role_name))
        AND EXISTS (SELECT FROM pg_class WHERE oid = target_table);
    DELETE FROM rowlock.sink
    WHERE ARRAY[table_name, former_name] && names AND rowlock.table_may_change(coalesce(owner_role, role_name)) AND NOT EXISTS (SELECT FROM pg_class WHERE oid = target_table);
    RETURN FOUND;
END
$$;


--
-- Name: table_report_outdated(regclass); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_report_outdated(target regclass) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    notice text := format('Table %s may lack parked records that were retried after it was copied. If the original was locked meanwhile, '
        'discard this notice. Otherwise call rowlock.dematerialize, empty it, and call rowlock.materialize again', target);
BEGIN
    PERFORM rowlock.table_check_owner(target, session_user);
    INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, reason, message)
    SELECT id, -1, -1, 'COPY_OUTDATED', notice FROM rowlock.sink AS s
    WHERE target_table = target AND NOT EXISTS (SELECT FROM rowlock.sink_parked WHERE sink_id = s.id AND reason = 'COPY_OUTDATED');
    RAISE WARNING '%', notice;
END
$$;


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
-- Name: table_schema_is_trusted(oid, oid); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_schema_is_trusted(schema_id oid, writer oid) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET jit TO 'off'
    AS $$
BEGIN
    RETURN (
        SELECT pg_has_role(CASE n.nspowner WHEN 'pg_database_owner'::regrole THEN d.datdba ELSE n.nspowner END, writer, 'MEMBER')
            OR NOT EXISTS (
                SELECT FROM pg_roles AS login,
                    (SELECT d.datdba UNION SELECT grantee FROM aclexplode(d.datacl) WHERE privilege_type = 'CREATE') AS creator (id)
                WHERE login.rolcanlogin AND NOT pg_has_role(login.oid, writer, 'MEMBER')
                    AND CASE creator.id WHEN 0 THEN true ELSE pg_has_role(login.oid, creator.id, 'MEMBER') END)
        FROM pg_namespace AS n, pg_database AS d WHERE n.oid = schema_id AND d.datname = current_database());
END
$$;


--
-- Name: table_set_marks(bigint, bytea[], rowlock.table_mark[], boolean); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_set_marks(wanted_id bigint, removed bytea[], added rowlock.table_mark[], shares_keys boolean) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
BEGIN
    PERFORM rowlock.sink_check_writer(wanted_id);
    DELETE FROM rowlock.table_mark WHERE key_hash = ANY (removed) AND (sink_id = wanted_id) IS TRUE;
    INSERT INTO rowlock.table_mark SELECT * FROM unnest(added) WHERE sink_id = wanted_id;
    UPDATE rowlock.sink SET has_shared_keys = true WHERE id = wanted_id AND shares_keys AND NOT has_shared_keys;
END
$$;


--
-- Name: table_statement(rowlock.sink, text, text, regtype, boolean); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.table_statement(s rowlock.sink, qualified text, own_rows text, key_type regtype, is_retry boolean) RETURNS text
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
DECLARE
    -- Without the COLLATE, a comparison would take the collation of the encoding's name, and could not use the table's index.
    records text := format('SELECT %s AS key, p, o, v, h, vj, CASE WHEN t BETWEEN 0 AND 253402300799999 THEN t ELSE -1 END AS t FROM unnest($1)',
        CASE key_type WHEN 'bytea'::regtype THEN 'k'
            ELSE format($key$(coalesce(kj::jsonb #>> '{}', convert_from(k, 'UTF8')) COLLATE "default")::%s$key$, key_type) END);
    insertion text := format($insert$
        INSERT INTO %s (key, value, headers, record_partition, record_offset, record_time)
        SELECT key, coalesce(vj, convert_from(v, 'UTF8'))::jsonb, h::jsonb, p, o,
            CASE WHEN t >= 0 THEN to_timestamp(t / 1000) + t %% 1000 * interval '1 ms' END
        FROM r$insert$, qualified);
BEGIN
    IF s.mode = 'all' THEN
        RETURN format('WITH r AS (%s) %s', records, insertion);
    END IF;
    RETURN format($latest$
        WITH last AS MATERIALIZED (
            SELECT *, sha256(%4$s) AS hash FROM (
                SELECT *, max(t) OVER same AS own_newest, max(o) OVER same AS last_offset FROM (%1$s) AS each WINDOW same AS (PARTITION BY key, p)) AS ranked
            WHERE o = last_offset
        ), compared AS MATERIALIZED (
            SELECT last.*, m.key_hash IS NOT NULL AS is_marked, coalesce(m.partition, stored.record_partition) AS stored_p,
                coalesce(m.record_offset, stored.record_offset) AS stored_o,
                coalesce(m.newest_millis, round(1000 * date_part('epoch', stored.record_time))::bigint, -1) AS stored_newest
            FROM last LEFT JOIN rowlock.table_marks($2, ARRAY(SELECT hash FROM last)) AS m ON m.key_hash = last.hash
            LEFT JOIN LATERAL (
                SELECT own.record_partition, own.record_offset, own.record_time FROM %2$s AS own WHERE own.key = last.key LIMIT 1) AS stored ON true
        ), r AS MATERIALIZED (
            SELECT DISTINCT ON (key) *, greatest(own_newest, stored_newest) AS newest FROM compared
            WHERE CASE WHEN stored_p IS NULL THEN true WHEN p = stored_p THEN %5$s ELSE (own_newest, p) > (stored_newest, stored_p) END
            ORDER BY key, newest DESC, p DESC
        ), upserted AS (
            %3$s WHERE v IS NOT NULL
            ON CONFLICT (key) DO UPDATE SET value = excluded.value, headers = excluded.headers, record_partition = excluded.record_partition,
                record_offset = excluded.record_offset, record_time = excluded.record_time
        ), deleted AS (DELETE FROM %2$s AS own WHERE own.key = ANY (ARRAY(SELECT key FROM r WHERE v IS NULL)))
        SELECT rowlock.table_set_marks($2, ARRAY(SELECT hash FROM r WHERE is_marked),
            ARRAY(SELECT ROW($2, o, newest, now(), p, hash)::rowlock.table_mark FROM r WHERE (v IS NULL OR newest > t) AND hash IS NOT NULL),
            EXISTS (SELECT FROM compared GROUP BY hash HAVING count(*) > 1 OR bool_or(p <> stored_p)))$latest$,
        records, own_rows, insertion, CASE key_type WHEN 'bytea'::regtype THEN 'key' ELSE 'convert_to(key::text, ''UTF8'')' END,
        -- table_park compares the bytes of keys, but two encodings can give one key. After a restore, a higher offset can be the older one.
        CASE WHEN is_retry AND NOT s.has_reused_offsets THEN 'o > stored_o' ELSE 'true' END);
END
$_$;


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
-- Name: take(text); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.take(name text) RETURNS TABLE(id bigint, key bytea, value bytea, headers jsonb, partition integer, record_offset bigint, record_millis bigint, attempts integer)
    LANGUAGE plpgsql SECURITY DEFINER ROWS 1
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    head rowlock.inbox_record := rowlock.inbox_next((rowlock.inbox_find(name, false)).sink_id);
BEGIN
    IF rowlock.inbox_remove(head.id) THEN
        RETURN QUERY SELECT head.id, head.key, head.value, head.headers, head.partition, head.record_offset, head.record_millis, head.attempts;
    END IF;
END
$$;


--
-- Name: FUNCTION take(name text); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.take(name text) IS 'Deletes and returns a due record that is the first of its key. No row if there is none';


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
-- Name: inbox_aside; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.inbox_aside (
    sink_id bigint NOT NULL,
    records bigint DEFAULT 0 NOT NULL,
    bytes bigint DEFAULT 0 NOT NULL,
    recount_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL
);


--
-- Name: inbox_replay; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.inbox_replay (
    sink_id bigint NOT NULL,
    partition integer NOT NULL,
    topic_id uuid,
    end_offset bigint NOT NULL,
    from_millis bigint NOT NULL
);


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
-- Name: outbox_origin; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.outbox_origin (
    singleton boolean NOT NULL,
    database_id oid NOT NULL,
    server_started_at timestamp with time zone NOT NULL,
    CONSTRAINT outbox_origin_singleton_check CHECK (singleton)
);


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
-- Name: position_fence; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.position_fence (
    group_id text NOT NULL,
    topic text NOT NULL
);


--
-- Name: position_move; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.position_move (
    topic_id uuid NOT NULL,
    boundaries bigint[] NOT NULL,
    moved_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: role_group; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.role_group (
    role_name text NOT NULL,
    groups text[] NOT NULL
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
    header_values bytea[],
    xact xid8 DEFAULT pg_current_xact_id(),
    owner_role text DEFAULT NULLIF(current_setting('role'::text), 'none'::text)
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
    message text NOT NULL,
    headers text,
    record_millis bigint,
    retry_at timestamp with time zone,
    is_replaced boolean DEFAULT false NOT NULL
);


--
-- Name: sink_position; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.sink_position (
    sink_id bigint NOT NULL,
    partition integer NOT NULL,
    leader_epoch integer NOT NULL,
    next_offset bigint NOT NULL,
    end_offset bigint NOT NULL,
    current_at timestamp with time zone DEFAULT now() NOT NULL
)
WITH (fillfactor='50', vacuum_truncate='false');


--
-- Name: table_file; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.table_file (
    sink_id bigint NOT NULL,
    relation oid NOT NULL,
    file_node oid NOT NULL,
    table_space oid NOT NULL
);


--
-- Name: v_inbox_keys; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_inbox_keys AS
 SELECT i.name AS inbox,
    i.topic,
    r.id,
    r.key,
        CASE
            WHEN (r.due = 'infinity'::timestamp with time zone) THEN 'held'::text
            WHEN (r.last_error IS NULL) THEN 'ready'::text
            ELSE 'waiting'::text
        END AS state,
    k.records,
    r.attempts,
    NULLIF(r.due, 'infinity'::timestamp with time zone) AS due,
    r.last_error,
    r.partition,
    r.record_offset,
    r.value
   FROM rowlock.inbox i,
    LATERAL ( SELECT min(inbox_record.id) AS id,
            count(*) AS records
           FROM rowlock.inbox_record
          WHERE (inbox_record.sink_id = i.sink_id)
          GROUP BY COALESCE(inbox_record.key_hash, int8send(inbox_record.id))) k,
    LATERAL ( SELECT inbox_record.id,
            inbox_record.sink_id,
            inbox_record.due,
            inbox_record.next_id,
            inbox_record.after_id,
            inbox_record.record_offset,
            inbox_record.record_millis,
            inbox_record.partition,
            inbox_record.size,
            inbox_record.attempts,
            inbox_record.is_reserved,
            inbox_record.last_error,
            inbox_record.key_hash,
            inbox_record.key,
            inbox_record.value,
            inbox_record.headers
           FROM rowlock.inbox_record
          WHERE (inbox_record.id = k.id)
         LIMIT 1) r;


--
-- Name: VIEW v_inbox_keys; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_inbox_keys IS 'One row for the first record of each key, and for each record without a key.';


--
-- Name: COLUMN v_inbox_keys.inbox; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inbox_keys.inbox IS 'The record''s inbox.';


--
-- Name: COLUMN v_inbox_keys.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inbox_keys.topic IS 'The record''s topic.';


--
-- Name: COLUMN v_inbox_keys.id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inbox_keys.id IS 'The record''s id, which the inbox''s functions take.';


--
-- Name: COLUMN v_inbox_keys.key; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inbox_keys.key IS 'The record''s key, or null.';


--
-- Name: COLUMN v_inbox_keys.state; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inbox_keys.state IS '`ready`, `waiting` after a failure, or `held`.';


--
-- Name: COLUMN v_inbox_keys.records; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inbox_keys.records IS 'The number of the key''s records in the inbox.';


--
-- Name: COLUMN v_inbox_keys.attempts; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inbox_keys.attempts IS 'The failed attempts so far.';


--
-- Name: COLUMN v_inbox_keys.due; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inbox_keys.due IS 'The time of the next attempt, or null if the key is held.';


--
-- Name: COLUMN v_inbox_keys.last_error; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inbox_keys.last_error IS 'What the worker has passed to `retry`.';


--
-- Name: COLUMN v_inbox_keys.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inbox_keys.partition IS 'The record''s partition.';


--
-- Name: COLUMN v_inbox_keys.record_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inbox_keys.record_offset IS 'The record''s offset.';


--
-- Name: COLUMN v_inbox_keys.value; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inbox_keys.value IS 'The record''s value, or null.';


--
-- Name: v_sinks; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_sinks AS
 SELECT s.topic,
    s.mode,
    COALESCE(s.target_topic, ( SELECT ((pg_class.oid)::regclass)::text AS oid
           FROM pg_class
          WHERE (pg_class.oid = (s.target_table)::oid)), s.table_name) AS target,
    s.role_name,
    COALESCE(rowlock.table_problem(s.target_table, s.table_name, s.former_name),
        CASE
            WHEN (NOT (EXISTS ( SELECT
               FROM rowlock.outbox_relay
              WHERE (outbox_relay.lease_until > (clock_timestamp() - '00:00:05'::interval))))) THEN 'No node serves this database: attach it, or search the nodes'' logs for "Relaying outbox"'::text
            ELSE NULL::text
        END, s.problem) AS problem,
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

COMMENT ON VIEW rowlock.v_sinks IS 'One row for each materialized table, inbox and scheduling topic. The SQL names call each of these a sink. Only the owner of the schema `rowlock` can read this view.';


--
-- Name: COLUMN v_sinks.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sinks.topic IS 'The topic that the nodes read.';


--
-- Name: COLUMN v_sinks.mode; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sinks.mode IS '`latest` or `all` for a table, `inbox` for an inbox, or `intake` for a scheduling topic.';


--
-- Name: COLUMN v_sinks.target; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sinks.target IS 'The table, `inbox <name>`, or the topic to which scheduled records are delivered.';


--
-- Name: COLUMN v_sinks.role_name; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sinks.role_name IS 'The `session_user` that created it.';


--
-- Name: COLUMN v_sinks.problem; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sinks.problem IS 'Why the nodes cannot continue, or null.';


--
-- Name: COLUMN v_sinks.lag; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sinks.lag IS 'The offsets that remained to be read at the last write. It does not grow during a problem.';


--
-- Name: COLUMN v_sinks.parked_records; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sinks.parked_records IS 'Its number of rows in `v_sink_parked`.';


--
-- Name: v_inboxes; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_inboxes AS
 SELECT i.name,
    i.topic,
    (s.topic IS NOT NULL) AS is_open,
    r.records,
    r.bytes,
    r.waiting_keys,
    r.held_keys,
    s.lag,
    s.problem,
    i.max_attempts,
    i.backoff,
    i.dead_letter_topic,
    i.from_group,
    i.creator,
    i.workers,
    ( SELECT jsonb_object_agg(sink_position.partition, sink_position.next_offset) AS jsonb_object_agg
           FROM rowlock.sink_position
          WHERE (sink_position.sink_id = i.sink_id)) AS next_offsets
   FROM (rowlock.inbox i
     LEFT JOIN rowlock.v_sinks s ON ((s.target = ('inbox '::text || i.name)))),
    LATERAL ( SELECT count(*) AS records,
            COALESCE(sum(inbox_record.size), (0)::bigint) AS bytes,
            count(inbox_record.last_error) FILTER (WHERE (inbox_record.due < 'infinity'::timestamp with time zone)) AS waiting_keys,
            count(*) FILTER (WHERE (inbox_record.due = 'infinity'::timestamp with time zone)) AS held_keys
           FROM rowlock.inbox_record
          WHERE (inbox_record.sink_id = i.sink_id)) r
  ORDER BY i.name;


--
-- Name: VIEW v_inboxes; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_inboxes IS 'One row for each inbox.';


--
-- Name: COLUMN v_inboxes.name; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.name IS 'The inbox''s name.';


--
-- Name: COLUMN v_inboxes.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.topic IS 'The topic that the inbox reads.';


--
-- Name: COLUMN v_inboxes.is_open; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.is_open IS 'False after `close_inbox`.';


--
-- Name: COLUMN v_inboxes.records; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.records IS 'The number of its records.';


--
-- Name: COLUMN v_inboxes.bytes; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.bytes IS 'The size of its records. One write can take it beyond the limit of 64 MiB.';


--
-- Name: COLUMN v_inboxes.waiting_keys; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.waiting_keys IS 'The number of keys that wait for a retry.';


--
-- Name: COLUMN v_inboxes.held_keys; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.held_keys IS 'The number of keys that are held.';


--
-- Name: COLUMN v_inboxes.lag; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.lag IS 'As in `v_sinks`. The lag also grows while the inbox is full.';


--
-- Name: COLUMN v_inboxes.problem; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.problem IS 'Why the nodes cannot continue, or null.';


--
-- Name: COLUMN v_inboxes.max_attempts; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.max_attempts IS 'The number of attempts for each record.';


--
-- Name: COLUMN v_inboxes.backoff; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.backoff IS 'The first delay after a failure.';


--
-- Name: COLUMN v_inboxes.dead_letter_topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.dead_letter_topic IS 'The topic that receives a record after its last attempt, or null.';


--
-- Name: COLUMN v_inboxes.from_group; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.from_group IS 'The group whose stored offsets the inbox has taken over, or null.';


--
-- Name: COLUMN v_inboxes.creator; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.creator IS 'The role that opened it.';


--
-- Name: COLUMN v_inboxes.workers; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.workers IS 'The roles that `grant_inbox` has allowed to work on it.';


--
-- Name: COLUMN v_inboxes.next_offsets; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_inboxes.next_offsets IS 'A JSON object with the next offset to read in each partition.';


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

COMMENT ON VIEW rowlock.v_outbox_backlog IS 'One row for each topic with committed rows that the relay has not confirmed yet.';


--
-- Name: COLUMN v_outbox_backlog.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_backlog.topic IS 'The topic.';


--
-- Name: COLUMN v_outbox_backlog.records; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_backlog.records IS 'The number of rows.';


--
-- Name: COLUMN v_outbox_backlog.bytes; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_backlog.bytes IS 'The size of their keys, values and headers.';


--
-- Name: COLUMN v_outbox_backlog.age; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_backlog.age IS 'The time since the oldest call of `produce`.';


--
-- Name: COLUMN v_outbox_backlog.blocked_partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_backlog.blocked_partitions IS 'The partitions for which the relay holds rows back.';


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

COMMENT ON VIEW rowlock.v_outbox_parked IS 'One row for each record that the relay cannot write, and has set aside.';


--
-- Name: COLUMN v_outbox_parked.id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_parked.id IS 'The result of `produce`.';


--
-- Name: COLUMN v_outbox_parked.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_parked.topic IS 'The topic that was passed to `produce`.';


--
-- Name: COLUMN v_outbox_parked.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_parked.partition IS 'The partition that was passed to `produce`.';


--
-- Name: COLUMN v_outbox_parked.key; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_parked.key IS 'The record''s key.';


--
-- Name: COLUMN v_outbox_parked.value; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_parked.value IS 'The record''s value.';


--
-- Name: COLUMN v_outbox_parked.header_keys; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_parked.header_keys IS 'The names of its headers, or null.';


--
-- Name: COLUMN v_outbox_parked.header_values; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_parked.header_values IS 'The values of its headers, or null.';


--
-- Name: COLUMN v_outbox_parked.role_name; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_parked.role_name IS 'The `session_user` that called `produce`.';


--
-- Name: COLUMN v_outbox_parked.created_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_parked.created_at IS 'When the row was inserted.';


--
-- Name: COLUMN v_outbox_parked.parked_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_parked.parked_at IS 'When the row was set aside.';


--
-- Name: COLUMN v_outbox_parked.reason; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_parked.reason IS 'Why the row was set aside.';


--
-- Name: COLUMN v_outbox_parked.message; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_parked.message IS 'The details of that reason.';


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

COMMENT ON VIEW rowlock.v_outbox_relay IS 'One row for the node that relays this outbox, or did so last.';


--
-- Name: COLUMN v_outbox_relay.cluster_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_relay.cluster_id IS 'The node''s cluster.';


--
-- Name: COLUMN v_outbox_relay.node_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_relay.node_id IS 'The node.';


--
-- Name: COLUMN v_outbox_relay.alive; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_relay.alive IS 'Whether its lease on the outbox is still valid.';


--
-- Name: COLUMN v_outbox_relay.lease_until; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_outbox_relay.lease_until IS 'The end of that lease.';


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

COMMENT ON VIEW rowlock.v_positions IS 'One row for each offset that `consume` controls.';


--
-- Name: COLUMN v_positions.group_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_positions.group_id IS 'The group.';


--
-- Name: COLUMN v_positions.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_positions.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_positions.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_positions.partition IS 'The partition.';


--
-- Name: COLUMN v_positions.next_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_positions.next_offset IS 'The offset of the next record to consume.';


--
-- Name: COLUMN v_positions.leader_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_positions.leader_epoch IS 'The leader epoch of the last consumed record; null if it is unknown.';


--
-- Name: COLUMN v_positions.updated_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_positions.updated_at IS 'The time of the last change.';


--
-- Name: COLUMN v_positions.topic_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_positions.topic_id IS 'The topic''s id. In an application database it is null until a caller passes it.';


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

COMMENT ON VIEW rowlock.v_scheduled IS 'One row for each pending record, by due time. Only the owner of the schema `rowlock` can read this view.';


--
-- Name: COLUMN v_scheduled.id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_scheduled.id IS 'The id that was passed to `schedule`.';


--
-- Name: COLUMN v_scheduled.due; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_scheduled.due IS 'The due time that was passed to `schedule`.';


--
-- Name: COLUMN v_scheduled.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_scheduled.topic IS 'The record''s topic.';


--
-- Name: COLUMN v_scheduled.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_scheduled.partition IS 'The record''s partition.';


--
-- Name: COLUMN v_scheduled.key; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_scheduled.key IS 'The record''s key.';


--
-- Name: COLUMN v_scheduled.value; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_scheduled.value IS 'The record''s value.';


--
-- Name: COLUMN v_scheduled.header_keys; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_scheduled.header_keys IS 'The names of its headers, or null.';


--
-- Name: COLUMN v_scheduled.header_values; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_scheduled.header_values IS 'The values of its headers, or null.';


--
-- Name: COLUMN v_scheduled.role_name; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_scheduled.role_name IS 'The `session_user` that scheduled it or opened its scheduling topic.';


--
-- Name: COLUMN v_scheduled.created_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_scheduled.created_at IS 'When it was stored.';


--
-- Name: v_sink_parked; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_sink_parked AS
 SELECT p.id,
    s.topic,
    COALESCE(s.target_topic, (s.target_table)::text, s.table_name) AS target,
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

COMMENT ON VIEW rowlock.v_sink_parked IS 'One row for each record that the nodes could not store in a table, an inbox or the schedule, and have set aside. The view also has warning rows, which have no record and report an event such as a range of lost records. Only the owner of the schema `rowlock` can read this view.';


--
-- Name: COLUMN v_sink_parked.id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sink_parked.id IS 'The row''s id.';


--
-- Name: COLUMN v_sink_parked.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sink_parked.topic IS 'The topic that the nodes read.';


--
-- Name: COLUMN v_sink_parked.target; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sink_parked.target IS 'As in `v_sinks`.';


--
-- Name: COLUMN v_sink_parked.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sink_parked.partition IS 'The partition of the record or the range.';


--
-- Name: COLUMN v_sink_parked.record_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sink_parked.record_offset IS 'The offset of the record, or the first one of a range.';


--
-- Name: COLUMN v_sink_parked.key; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sink_parked.key IS 'The record''s key.';


--
-- Name: COLUMN v_sink_parked.value; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sink_parked.value IS 'The record''s value.';


--
-- Name: COLUMN v_sink_parked.parked_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sink_parked.parked_at IS 'When the row was added.';


--
-- Name: COLUMN v_sink_parked.reason; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sink_parked.reason IS 'Why the row was added.';


--
-- Name: COLUMN v_sink_parked.message; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_sink_parked.message IS 'The details of that reason.';


--
-- Data for Name: consumer_position; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.consumer_position VALUES ('billing', 'continued', 0, 3, NULL, NULL, 1, '2027-01-04 19:06:47.136603+00');


--
-- Data for Name: inbox; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.inbox VALUES ('work', 1, 'held', 1, '00:00:01', NULL, NULL, 'ledger', '{}', '2027-01-04 19:06:47.155002+00');


--
-- Data for Name: inbox_aside; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: inbox_record; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: inbox_replay; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.inbox_replay VALUES (1, 0, '5f4cbe32-0c28-4325-88ae-97e8f1403c66', 3, 0);


--
-- Data for Name: outbox; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: outbox_batch; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: outbox_origin; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox_origin VALUES (true, 19256, '2027-01-04 19:05:02.342509+00');


--
-- Data for Name: outbox_parked; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: outbox_relay; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox_relay VALUES (true, 'yCG86JiATmyovvAsN9Z1xg', 1, 3860246015815369089, '2027-01-04 19:05:02.342509+00', '2027-01-04 19:07:00.171548+00');


--
-- Data for Name: position_fence; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: position_move; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: role_group; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.role_group VALUES ('ledger_app', '{billing}');


--
-- Data for Name: scheduled; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: sink; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.sink VALUES (1, 3892210333999328256, '5f4cbe32-0c28-4325-88ae-97e8f1403c66', true, 'inbox', 'held', 'ledger', 'inbox work', NULL, NULL, NULL, NULL, NULL, false, false, false, NULL);


--
-- Data for Name: sink_parked; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: sink_position; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: table_file; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: table_mark; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: table_retry; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Name: outbox_id; Type: SEQUENCE SET; Schema: rowlock; Owner: -
--

SELECT pg_catalog.setval('rowlock.outbox_id', 4, true);


--
-- Name: consumer_position consumer_position_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.consumer_position
    ADD CONSTRAINT consumer_position_pkey PRIMARY KEY (group_id, topic, partition_index);


--
-- Name: inbox_aside inbox_aside_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.inbox_aside
    ADD CONSTRAINT inbox_aside_pkey PRIMARY KEY (sink_id);


--
-- Name: inbox inbox_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (name);


--
-- Name: inbox_record inbox_record_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.inbox_record
    ADD CONSTRAINT inbox_record_pkey PRIMARY KEY (id);


--
-- Name: inbox_replay inbox_replay_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.inbox_replay
    ADD CONSTRAINT inbox_replay_pkey PRIMARY KEY (sink_id, partition);


--
-- Name: inbox inbox_sink_id_key; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.inbox
    ADD CONSTRAINT inbox_sink_id_key UNIQUE (sink_id);


--
-- Name: outbox_batch outbox_batch_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.outbox_batch
    ADD CONSTRAINT outbox_batch_pkey PRIMARY KEY (lane, producer_id, producer_epoch);


--
-- Name: outbox_origin outbox_origin_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.outbox_origin
    ADD CONSTRAINT outbox_origin_pkey PRIMARY KEY (singleton);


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
-- Name: position_fence position_fence_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.position_fence
    ADD CONSTRAINT position_fence_pkey PRIMARY KEY (group_id, topic);


--
-- Name: role_group role_group_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.role_group
    ADD CONSTRAINT role_group_pkey PRIMARY KEY (role_name);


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
-- Name: table_file table_file_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.table_file
    ADD CONSTRAINT table_file_pkey PRIMARY KEY (sink_id, relation);


--
-- Name: table_mark table_mark_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.table_mark
    ADD CONSTRAINT table_mark_pkey PRIMARY KEY (key_hash, sink_id);


--
-- Name: table_retry table_retry_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.table_retry
    ADD CONSTRAINT table_retry_pkey PRIMARY KEY (sink_id);


--
-- Name: inbox_record_due; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX inbox_record_due ON rowlock.inbox_record USING btree (sink_id, due, aside_bytes);


--
-- Name: inbox_record_last; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX inbox_record_last ON rowlock.inbox_record USING btree (key_hash) WHERE ((next_id IS NULL) AND (key_hash IS NOT NULL));


--
-- Name: inbox_record_suspect; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX inbox_record_suspect ON rowlock.inbox_record USING btree (sink_id, due) WHERE (is_reserved AND (crashes > 0));


--
-- Name: outbox_xact; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX outbox_xact ON rowlock.outbox USING btree (xact) WHERE (xact IS NOT NULL);


--
-- Name: scheduled_due; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX scheduled_due ON rowlock.scheduled USING btree (due, number);


--
-- Name: scheduled_xact; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX scheduled_xact ON rowlock.scheduled USING btree (xact) WHERE (xact IS NOT NULL);


--
-- Name: sink_parked_key; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX sink_parked_key ON rowlock.sink_parked USING btree (sha256(key)) WHERE (record_millis IS NOT NULL);


--
-- Name: sink_parked_offset; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX sink_parked_offset ON rowlock.sink_parked USING btree (sink_id, partition, record_offset) WHERE (record_millis IS NOT NULL);


--
-- Name: sink_parked_retry; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX sink_parked_retry ON rowlock.sink_parked USING btree (sink_id, retry_at);


--
-- Name: table_mark_age; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX table_mark_age ON rowlock.table_mark USING btree (sink_id, marked_at);


--
-- Name: consumer_position check_fence; Type: TRIGGER; Schema: rowlock; Owner: -
--

CREATE TRIGGER check_fence AFTER INSERT ON rowlock.consumer_position FOR EACH ROW EXECUTE FUNCTION rowlock.position_check_fence();


--
-- Name: scheduled set_xact; Type: TRIGGER; Schema: rowlock; Owner: -
--

CREATE TRIGGER set_xact BEFORE UPDATE ON rowlock.scheduled FOR EACH ROW EXECUTE FUNCTION rowlock.set_xact();


--
-- Name: inbox_aside inbox_aside_sink_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.inbox_aside
    ADD CONSTRAINT inbox_aside_sink_id_fkey FOREIGN KEY (sink_id) REFERENCES rowlock.sink(id) ON DELETE CASCADE;


--
-- Name: inbox_replay inbox_replay_sink_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.inbox_replay
    ADD CONSTRAINT inbox_replay_sink_id_fkey FOREIGN KEY (sink_id) REFERENCES rowlock.sink(id) ON DELETE CASCADE;


--
-- Name: inbox inbox_sink_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.inbox
    ADD CONSTRAINT inbox_sink_id_fkey FOREIGN KEY (sink_id) REFERENCES rowlock.sink(id) ON DELETE CASCADE;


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
-- Name: table_file table_file_sink_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.table_file
    ADD CONSTRAINT table_file_sink_id_fkey FOREIGN KEY (sink_id) REFERENCES rowlock.sink(id) ON DELETE CASCADE;


--
-- Name: table_mark table_mark_sink_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.table_mark
    ADD CONSTRAINT table_mark_sink_id_fkey FOREIGN KEY (sink_id) REFERENCES rowlock.sink(id) ON DELETE CASCADE;


--
-- Name: table_retry table_retry_sink_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.table_retry
    ADD CONSTRAINT table_retry_sink_id_fkey FOREIGN KEY (sink_id) REFERENCES rowlock.sink(id) ON DELETE CASCADE;


--
-- Name: SCHEMA rowlock; Type: ACL; Schema: -; Owner: -
--

GRANT USAGE ON SCHEMA rowlock TO ledger_app;


--
-- Name: FUNCTION access_functions(); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.access_functions() FROM PUBLIC;


--
-- Name: FUNCTION acting_role(); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.acting_role() FROM PUBLIC;


--
-- Name: FUNCTION advance_ids(used bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.advance_ids(used bigint) FROM PUBLIC;


--
-- Name: FUNCTION cancel(id text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.cancel(id text) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.cancel(id text) TO ledger_app;


--
-- Name: FUNCTION check_creator(creator text, subject text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.check_creator(creator text, subject text) FROM PUBLIC;


--
-- Name: FUNCTION check_sink_count(); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.check_sink_count() FROM PUBLIC;


--
-- Name: FUNCTION clear_copy(force boolean); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.clear_copy(force boolean) FROM PUBLIC;


--
-- Name: FUNCTION close_intake(topic text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.close_intake(topic text) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.close_intake(topic text) TO ledger_app;


--
-- Name: FUNCTION consume("group" text, topic text, partition integer, "offset" bigint, expected bigint, topic_id uuid, leader_epoch integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.consume("group" text, topic text, partition integer, "offset" bigint, expected bigint, topic_id uuid, leader_epoch integer) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.consume("group" text, topic text, partition integer, "offset" bigint, expected bigint, topic_id uuid, leader_epoch integer) TO ledger_app;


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
-- Name: FUNCTION inbox_abandon(box rowlock.inbox, head rowlock.inbox_record); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_abandon(box rowlock.inbox, head rowlock.inbox_record) FROM PUBLIC;


--
-- Name: FUNCTION inbox_backoff(box rowlock.inbox, attempts integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_backoff(box rowlock.inbox, attempts integer) FROM PUBLIC;


--
-- Name: FUNCTION inbox_dead_letter(box rowlock.inbox, head rowlock.inbox_record, error text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_dead_letter(box rowlock.inbox, head rowlock.inbox_record, error text) FROM PUBLIC;


--
-- Name: FUNCTION inbox_describe(ids bigint[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_describe(ids bigint[]) FROM PUBLIC;


--
-- Name: FUNCTION inbox_fail(box rowlock.inbox, head rowlock.inbox_record, is_last boolean, delay interval, error text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_fail(box rowlock.inbox, head rowlock.inbox_record, is_last boolean, delay interval, error text) FROM PUBLIC;


--
-- Name: FUNCTION inbox_find(wanted text, to_manage boolean); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_find(wanted text, to_manage boolean) FROM PUBLIC;


--
-- Name: FUNCTION inbox_hand_back(box rowlock.inbox); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_hand_back(box rowlock.inbox) FROM PUBLIC;


--
-- Name: FUNCTION inbox_is_first(due timestamp with time zone, after_id bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_is_first(due timestamp with time zone, after_id bigint) FROM PUBLIC;


--
-- Name: FUNCTION inbox_link(last_id bigint, new_id bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_link(last_id bigint, new_id bigint) FROM PUBLIC;


--
-- Name: FUNCTION inbox_lock(wanted_id bigint, to_manage boolean); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_lock(wanted_id bigint, to_manage boolean) FROM PUBLIC;


--
-- Name: FUNCTION inbox_next(wanted_id bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_next(wanted_id bigint) FROM PUBLIC;


--
-- Name: FUNCTION inbox_next_tried(wanted_id bigint, due_by timestamp with time zone); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_next_tried(wanted_id bigint, due_by timestamp with time zone) FROM PUBLIC;


--
-- Name: FUNCTION inbox_remove(head_id bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_remove(head_id bigint) FROM PUBLIC;


--
-- Name: FUNCTION inbox_replayed(wanted_id bigint, records rowlock.sink_record[], parked rowlock.sink_record[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_replayed(wanted_id bigint, records rowlock.sink_record[], parked rowlock.sink_record[]) FROM PUBLIC;


--
-- Name: FUNCTION inbox_set_aside(wanted_id bigint, hashes bytea[], OUT freed bigint, OUT freed_bytes bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_set_aside(wanted_id bigint, hashes bytea[], OUT freed bigint, OUT freed_bytes bigint) FROM PUBLIC;


--
-- Name: FUNCTION inbox_status(wanted_id bigint, OUT records bigint, OUT bytes bigint, OUT overdue_ms bigint, OUT waiting bigint, OUT first_waiting text, OUT held bigint, OUT first_held text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_status(wanted_id bigint, OUT records bigint, OUT bytes bigint, OUT overdue_ms bigint, OUT waiting bigint, OUT first_waiting text, OUT held bigint, OUT first_held text) FROM PUBLIC;


--
-- Name: FUNCTION inbox_take_over(box rowlock.inbox); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_take_over(box rowlock.inbox) FROM PUBLIC;


--
-- Name: FUNCTION inbox_was_rolled_back(deleter xid); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.inbox_was_rolled_back(deleter xid) FROM PUBLIC;


--
-- Name: FUNCTION install_lock(VARIADIC relations regclass[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.install_lock(VARIADIC relations regclass[]) FROM PUBLIC;


--
-- Name: FUNCTION move_positions(topic text, topic_id uuid, boundaries bigint[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.move_positions(topic text, topic_id uuid, boundaries bigint[]) FROM PUBLIC;


--
-- Name: FUNCTION open_inbox(name text, topic text, max_attempts integer, backoff interval, dead_letter_topic text, from_group text, start_offsets bigint[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.open_inbox(name text, topic text, max_attempts integer, backoff interval, dead_letter_topic text, from_group text, start_offsets bigint[]) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.open_inbox(name text, topic text, max_attempts integer, backoff interval, dead_letter_topic text, from_group text, start_offsets bigint[]) TO ledger_app;


--
-- Name: FUNCTION open_intake(topic text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.open_intake(topic text) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.open_intake(topic text) TO ledger_app;


--
-- Name: FUNCTION outbox_apply(expected_token bigint, lease_ms bigint, park_ids bigint[], park_lanes text[], park_reasons text[], park_messages text[], finished_lanes text[], cancelled_lanes text[], released_lanes text[], hold_ids bigint[], hold_lanes text[], batch_lanes text[], producer_ids bigint[], producer_epochs integer[], leader_epochs integer[], high_watermarks bigint[], batch_rows text[], ended_producer_ids bigint[], ended_producer_epochs integer[], lease_place tid); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_apply(expected_token bigint, lease_ms bigint, park_ids bigint[], park_lanes text[], park_reasons text[], park_messages text[], finished_lanes text[], cancelled_lanes text[], released_lanes text[], hold_ids bigint[], hold_lanes text[], batch_lanes text[], producer_ids bigint[], producer_epochs integer[], leader_epochs integer[], high_watermarks bigint[], batch_rows text[], ended_producer_ids bigint[], ended_producer_epochs integer[], lease_place tid) FROM PUBLIC;


--
-- Name: FUNCTION outbox_claim(cluster text, node integer, new_token bigint, lease_ms bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_claim(cluster text, node integer, new_token bigint, lease_ms bigint) FROM PUBLIC;


--
-- Name: FUNCTION outbox_count_from(lanes text[], first_ids bigint[], rows_max integer, OUT waiting bigint, OUT oldest timestamp with time zone); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_count_from(lanes text[], first_ids bigint[], rows_max integer, OUT waiting bigint, OUT oldest timestamp with time zone) FROM PUBLIC;


--
-- Name: FUNCTION outbox_ended_since(seen pg_snapshot); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_ended_since(seen pg_snapshot) FROM PUBLIC;


--
-- Name: FUNCTION outbox_first_id(c rowlock.outbox_cursor); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_first_id(c rowlock.outbox_cursor) FROM PUBLIC;


--
-- Name: FUNCTION outbox_headers(headers jsonb, OUT header_keys text[], OUT header_values bytea[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_headers(headers jsonb, OUT header_keys text[], OUT header_values bytea[]) FROM PUBLIC;


--
-- Name: FUNCTION outbox_lanes(); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_lanes() FROM PUBLIC;


--
-- Name: FUNCTION outbox_park(row_id bigint, row_lane text, why text, explanation text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_park(row_id bigint, row_lane text, why text, explanation text) FROM PUBLIC;


--
-- Name: FUNCTION outbox_poll(rows_max integer, bytes_max integer, OUT has_rows boolean, OUT next_due_ms bigint, OUT has_sinks boolean); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_poll(rows_max integer, bytes_max integer, OUT has_rows boolean, OUT next_due_ms bigint, OUT has_sinks boolean) FROM PUBLIC;


--
-- Name: FUNCTION outbox_poll_from(previous rowlock.outbox_cursor, rows_max integer, bytes_max integer, OUT has_rows boolean, OUT next_due_ms bigint, OUT next_cursor text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_poll_from(previous rowlock.outbox_cursor, rows_max integer, bytes_max integer, OUT has_rows boolean, OUT next_due_ms bigint, OUT next_cursor text) FROM PUBLIC;


--
-- Name: FUNCTION outbox_read(lanes text[], rows_max integer, bytes_max integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_read(lanes text[], rows_max integer, bytes_max integer) FROM PUBLIC;


--
-- Name: FUNCTION outbox_read_from(lanes text[], first_ids bigint[], rows_max integer, bytes_max integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_read_from(lanes text[], first_ids bigint[], rows_max integer, bytes_max integer) FROM PUBLIC;


--
-- Name: FUNCTION outbox_refresh_cursor(c rowlock.outbox_cursor); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_refresh_cursor(c rowlock.outbox_cursor) FROM PUBLIC;


--
-- Name: FUNCTION outbox_valid_cursor(c rowlock.outbox_cursor); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.outbox_valid_cursor(c rowlock.outbox_cursor) FROM PUBLIC;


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
-- Name: FUNCTION position_check_fence(); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.position_check_fence() FROM PUBLIC;


--
-- Name: FUNCTION position_check_group(group_id text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.position_check_group(group_id text) FROM PUBLIC;


--
-- Name: FUNCTION position_check_key(group_id text, topic text, partition_index integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.position_check_key(group_id text, topic text, partition_index integer) FROM PUBLIC;


--
-- Name: FUNCTION position_lock_key(group_id text, topic text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.position_lock_key(group_id text, topic text) FROM PUBLIC;


--
-- Name: FUNCTION produce(topic text, key bytea, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.produce(topic text, key bytea, value bytea, headers jsonb, partition integer) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.produce(topic text, key bytea, value bytea, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key bytea, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key bytea, value json, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key bytea, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key bytea, value jsonb, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key bytea, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key bytea, value text, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key bigint, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key bigint, value bytea, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key bigint, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key bigint, value json, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key bigint, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key bigint, value jsonb, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key bigint, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key bigint, value text, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key text, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key text, value bytea, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key text, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key text, value json, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key text, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key text, value jsonb, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key text, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key text, value text, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key uuid, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key uuid, value bytea, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key uuid, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key uuid, value json, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key uuid, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key uuid, value jsonb, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce(topic text, key uuid, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce(topic text, key uuid, value text, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION produce_many(topic text, record_keys bytea[], record_values bytea[], headers jsonb[], partitions integer[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.produce_many(topic text, record_keys bytea[], record_values bytea[], headers jsonb[], partitions integer[]) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.produce_many(topic text, record_keys bytea[], record_values bytea[], headers jsonb[], partitions integer[]) TO ledger_app;


--
-- Name: FUNCTION produce_many(topic text, record_keys bytea[], record_values text[], headers jsonb[], partitions integer[]); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce_many(topic text, record_keys bytea[], record_values text[], headers jsonb[], partitions integer[]) TO ledger_app;


--
-- Name: FUNCTION produce_many(topic text, record_keys text[], record_values bytea[], headers jsonb[], partitions integer[]); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce_many(topic text, record_keys text[], record_values bytea[], headers jsonb[], partitions integer[]) TO ledger_app;


--
-- Name: FUNCTION produce_many(topic text, record_keys text[], record_values text[], headers jsonb[], partitions integer[]); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.produce_many(topic text, record_keys text[], record_values text[], headers jsonb[], partitions integer[]) TO ledger_app;


--
-- Name: FUNCTION reset_position("group" text, topic text, partition integer, "offset" bigint, version bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.reset_position("group" text, topic text, partition integer, "offset" bigint, version bigint) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.reset_position("group" text, topic text, partition integer, "offset" bigint, version bigint) TO ledger_app;


--
-- Name: FUNCTION restrict_groups(role_name name, groups text[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.restrict_groups(role_name name, groups text[]) FROM PUBLIC;


--
-- Name: FUNCTION retry_parked(id bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.retry_parked(id bigint) FROM PUBLIC;


--
-- Name: FUNCTION retry_sink_parked(id bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.retry_sink_parked(id bigint) FROM PUBLIC;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bytea, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value bytea, headers jsonb, partition integer) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value bytea, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bytea, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value json, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bytea, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value jsonb, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bytea, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bytea, value text, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bigint, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bigint, value bytea, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bigint, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bigint, value json, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bigint, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bigint, value jsonb, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key bigint, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key bigint, value text, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key text, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key text, value bytea, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key text, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key text, value json, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key text, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key text, value jsonb, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key text, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key text, value text, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key uuid, value bytea, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key uuid, value bytea, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key uuid, value json, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key uuid, value json, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key uuid, value jsonb, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key uuid, value jsonb, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION schedule(id text, due timestamp with time zone, topic text, key uuid, value text, headers jsonb, partition integer); Type: ACL; Schema: rowlock; Owner: -
--

GRANT ALL ON FUNCTION rowlock.schedule(id text, due timestamp with time zone, topic text, key uuid, value text, headers jsonb, partition integer) TO ledger_app;


--
-- Name: FUNCTION sink_advance(wanted_id bigint, expected_token bigint, next_token bigint, read_topic_id uuid, partitions integer[], leader_epochs integer[], next_offsets bigint[], end_offsets bigint[], park_partitions integer[], park_offsets bigint[], park_keys bytea[], park_values bytea[], park_reasons text[], park_messages text[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.sink_advance(wanted_id bigint, expected_token bigint, next_token bigint, read_topic_id uuid, partitions integer[], leader_epochs integer[], next_offsets bigint[], end_offsets bigint[], park_partitions integer[], park_offsets bigint[], park_keys bytea[], park_values bytea[], park_reasons text[], park_messages text[]) FROM PUBLIC;


--
-- Name: FUNCTION sink_check_writer(wanted_id bigint); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.sink_check_writer(wanted_id bigint) FROM PUBLIC;


--
-- Name: FUNCTION sink_report(wanted_id bigint, new_problem text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.sink_report(wanted_id bigint, new_problem text) FROM PUBLIC;


--
-- Name: FUNCTION sink_store_commands(intake rowlock.sink, parked rowlock.sink_record[], retried bigint[], commands rowlock.sink_record[], ids text[], due_millis bigint[], target_partitions integer[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.sink_store_commands(intake rowlock.sink, parked rowlock.sink_record[], retried bigint[], commands rowlock.sink_record[], ids text[], due_millis bigint[], target_partitions integer[]) FROM PUBLIC;


--
-- Name: FUNCTION sink_store_inbox(advanced rowlock.sink, parked rowlock.sink_record[], records rowlock.sink_record[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.sink_store_inbox(advanced rowlock.sink, parked rowlock.sink_record[], records rowlock.sink_record[]) FROM PUBLIC;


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
GRANT ALL ON FUNCTION rowlock.stored_position("group" text, topic text, partition integer) TO ledger_app;


--
-- Name: FUNCTION table_may_change(creator text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.table_may_change(creator text) FROM PUBLIC;


--
-- Name: FUNCTION table_observe(s rowlock.sink); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.table_observe(s rowlock.sink) FROM PUBLIC;


--
-- Name: FUNCTION table_observe_partitions(s rowlock.sink, after_write boolean); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.table_observe_partitions(s rowlock.sink, after_write boolean) FROM PUBLIC;


--
-- Name: FUNCTION table_register(topic text, target regclass, mode text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.table_register(topic text, target regclass, mode text) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.table_register(topic text, target regclass, mode text) TO ledger_app;


--
-- Name: FUNCTION table_store(sink_id bigint, statement text, p integer[], o bigint[], k bytea[], v bytea[], h text[], t bigint[], kj text[], vj text[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.table_store(sink_id bigint, statement text, p integer[], o bigint[], k bytea[], v bytea[], h text[], t bigint[], kj text[], vj text[]) FROM PUBLIC;


--
-- Name: FUNCTION table_unregister(target regclass); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.table_unregister(target regclass) FROM PUBLIC;
GRANT ALL ON FUNCTION rowlock.table_unregister(target regclass) TO ledger_app;


--
-- PostgreSQL database dump complete
--


