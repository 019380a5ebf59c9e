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
-- Name: go_on_without(integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.go_on_without(missing_node integer) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
DECLARE
    runs_until timestamptz;
    awaited integer[];
BEGIN
    PERFORM FROM rowlock.cluster FOR UPDATE;
    UPDATE rowlock.roll_call SET waits_for = array_remove(waits_for, missing_node), given_up = given_up || missing_node
    WHERE missing_node = ANY (waits_for) AND waits_until IS NULL;
    IF NOT FOUND THEN
        SELECT waits_for INTO awaited FROM rowlock.v_roll_call WHERE waits_until IS NULL AND (missing_node = ANY (given_up)) IS NOT TRUE;
        IF FOUND THEN
            RAISE EXCEPTION 'the roll call waits for the nodes %, and not for node %', awaited, missing_node;
        END IF;
        RETURN rowlock.recover_without(missing_node);
    END IF;
    SELECT lease_until INTO runs_until FROM rowlock.node_lease WHERE node_id = missing_node AND lease_until > clock_timestamp();
    IF FOUND THEN
        RAISE EXCEPTION 'node % may still answer the roll call: its lease runs until %', missing_node, runs_until
        USING HINT = 'Call this again then, unless the node is back.';
    END IF;
    RETURN (SELECT count(*) FROM rowlock.topic_partition);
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
-- Name: incarnation(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.incarnation(OUT origin text, OUT wal_timeline text, OUT started_at timestamp with time zone, OUT synchronous boolean, OUT was_standby boolean) RETURNS record
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF pg_is_in_recovery() THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby';
    END IF;
    started_at := pg_postmaster_start_time();
    synchronous := current_setting('synchronous_standby_names') <> '';
    SELECT d.oid || '/' || 'rowlock.cluster'::regclass::oid INTO origin FROM pg_database AS d WHERE d.datname = current_database();
    wal_timeline := '';
    BEGIN
        wal_timeline := left(pg_walfile_name(pg_current_wal_lsn()), 8);
        -- A point-in-time recovery also begins a WAL timeline, but it replays only commits from before its start.
        was_standby := coalesce(pg_last_xact_replay_timestamp() > started_at, false);
    EXCEPTION WHEN insufficient_privilege OR feature_not_supported OR object_not_in_prerequisite_state OR undefined_function THEN
        -- Some managed services lack these functions. Without a WAL timeline, nodes treat each restart as a promotion.
        was_standby := false;
    END;
    BEGIN
        -- Neon restores into a new branch, which keeps the WAL timeline and the system identifier.
        origin := concat_ws('/', origin, nullif(current_setting('neon.timeline_id', true), ''));
        -- Two restores of one dump into new servers can get the same OIDs.
        origin := origin || '/' || (pg_control_system()).system_identifier;
    EXCEPTION WHEN insufficient_privilege OR feature_not_supported OR object_not_in_prerequisite_state OR undefined_function THEN
        -- The OIDs alone identify the origin then.
        RETURN;
    END;
END
$$;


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
-- Name: recover_without(integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.recover_without(missing_node integer) RETURNS bigint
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
-- Name: slot_of(text, integer); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.slot_of(id text, slot_count integer) RETURNS integer
    LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    hash integer := 0;
    code integer;
BEGIN
    FOR i IN 1..length(id) LOOP
        code := ascii(substr(id, i, 1));
        IF code > 65535 THEN
            -- Java hashes the two halves of a surrogate pair.
            hash := hash * 31 + 55296 + (code - 65536) / 1024;
            code := 56320 + code % 1024;
        END IF;
        hash := (hash * 31 + code) % slot_count;
    END LOOP;
    RETURN hash + CASE WHEN slot_count = 64 THEN 0 ELSE slot_count END;
END
$$;


--
-- Name: FUNCTION slot_of(id text, slot_count integer); Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON FUNCTION rowlock.slot_of(id text, slot_count integer) IS 'Internal: the coordinator slot of a group, as CoordinatorSlots computes it';


--
-- Name: sql_revision(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.sql_revision() RETURNS integer
    LANGUAGE sql STABLE
    AS $$SELECT 3$$;


--
-- Name: start_roll_call(); Type: FUNCTION; Schema: rowlock; Owner: -
--

CREATE FUNCTION rowlock.start_roll_call() RETURNS void
    LANGUAGE sql
    AS $$
    SELECT FROM rowlock.cluster FOR UPDATE;
    UPDATE rowlock.roll_call SET origin = '';
$$;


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
    packed_partitions bytea,
    entry_keys text[] DEFAULT '{}'::text[] NOT NULL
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
-- Name: COLUMN change.entry_keys; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.change.entry_keys IS 'For each changed entry, an array literal of its kind and key. If it is empty, nodes read the whole kinds';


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
-- Name: consumer_status; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.consumer_status (
    topic_id uuid NOT NULL,
    name text NOT NULL,
    kind text NOT NULL,
    database text NOT NULL,
    group_id text NOT NULL,
    is_named boolean NOT NULL,
    dead_letter_topic text NOT NULL,
    is_active boolean NOT NULL,
    running_until bigint NOT NULL,
    progress_at bigint NOT NULL,
    records_per_second double precision NOT NULL,
    lag bigint NOT NULL,
    inbox_records bigint NOT NULL,
    lag_since bigint NOT NULL,
    expires_at bigint NOT NULL,
    retention_percent integer NOT NULL,
    partitions_beyond_end integer NOT NULL,
    lost_records bigint NOT NULL,
    marks bigint[] NOT NULL
)
WITH (fillfactor='50', vacuum_truncate='false');


--
-- Name: TABLE consumer_status; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.consumer_status IS 'Internal: what the last survey has found. See v_consumers';


--
-- Name: COLUMN consumer_status.marks; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.consumer_status.marks IS 'For each partition: its index, and the five fields of ConsumerStatus.Mark';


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
-- Name: deleted_offset; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.deleted_offset (
    topic_id uuid NOT NULL,
    group_id text NOT NULL,
    partition_index integer NOT NULL,
    kind text NOT NULL,
    next_offset bigint,
    metadata text NOT NULL,
    position_updated_at timestamp with time zone
);

ALTER TABLE ONLY rowlock.deleted_offset REPLICA IDENTITY FULL;


--
-- Name: TABLE deleted_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.deleted_offset IS 'The offsets, positions and share start offsets of a topic at its deletion';


--
-- Name: COLUMN deleted_offset.next_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.deleted_offset.next_offset IS 'Null if the position or the group was deleted';


--
-- Name: COLUMN deleted_offset.position_updated_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.deleted_offset.position_updated_at IS 'Another value in consumer_position shows a commit after the deletion';


--
-- Name: deleted_topic; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.deleted_topic (
    topic_id uuid NOT NULL,
    keep_until timestamp with time zone NOT NULL,
    undecided_groups text[] NOT NULL,
    open_transactions text[] NOT NULL
);


--
-- Name: TABLE deleted_topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.deleted_topic IS 'The deleted topics whose group offsets and positions are kept';


--
-- Name: COLUMN deleted_topic.undecided_groups; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.deleted_topic.undecided_groups IS 'Those that had pending offsets';


--
-- Name: COLUMN deleted_topic.open_transactions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.deleted_topic.open_transactions IS 'The virtual ids of the transactions that had called rowlock.consume';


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
-- Name: former_reader; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.former_reader (
    topic text NOT NULL,
    group_id text NOT NULL,
    metadata text NOT NULL,
    deleted_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: TABLE former_reader; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.former_reader IS 'The groups that start at the beginning of a topic if it is re-created';


--
-- Name: COLUMN former_reader.metadata; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.former_reader.metadata IS 'For their new offsets';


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
-- Name: group_lag; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.group_lag AS
 WITH consumed AS (
         SELECT group_offset.group_id,
            group_offset.topic_id
           FROM rowlock.group_offset
        UNION
         SELECT g.group_id,
            t.topic_id
           FROM ((rowlock.consumer_group g
             CROSS JOIN LATERAL unnest(g.subscribed_topics) subscribed(name))
             JOIN rowlock.topic t USING (name))
          WHERE ((g.group_type <> 'share'::text) AND (g.phase <> 'Empty'::text))
        ), reported AS MATERIALIZED (
         SELECT topic_partition.topic_id,
            topic_partition.partition_index,
            p.log_start_offset,
            e.high_watermark,
            e.reported_at,
            e.valid_at
           FROM ((rowlock.topic_partition
             LEFT JOIN rowlock.partition_progress p USING (topic_id, partition_index))
             LEFT JOIN rowlock.reported_end e USING (topic_id, partition_index))
        )
 SELECT parts.group_id,
    parts.topic_id,
    parts.partition_index,
    max(parts.committed_offset) AS committed_offset,
    max(parts.high_watermark) AS high_watermark,
    (max(parts.high_watermark) - LEAST(COALESCE(max(parts.committed_offset) FILTER (WHERE (parts.committed_offset >= 0)), max(parts.log_start_offset)), max(parts.high_watermark))) AS lag,
    max(parts.reported_at) AS reported_at,
    (((max(parts.committed_offset) > max(parts.high_watermark)) AND (max(parts.committed_at) < max(parts.valid_at))) IS TRUE) AS beyond_end
   FROM ( SELECT consumed.group_id,
            reported.topic_id,
            reported.partition_index,
            reported.log_start_offset,
            reported.high_watermark,
            reported.reported_at,
            reported.valid_at,
            NULL::bigint AS committed_offset,
            NULL::timestamp with time zone AS committed_at
           FROM (consumed
             JOIN reported USING (topic_id))
        UNION ALL
         SELECT group_offset.group_id,
            group_offset.topic_id,
            group_offset.partition_index,
            NULL::bigint,
            NULL::bigint,
            NULL::timestamp with time zone,
            NULL::timestamp with time zone,
            group_offset.committed_offset,
            group_offset.committed_at
           FROM rowlock.group_offset) parts
  GROUP BY parts.group_id, parts.topic_id, parts.partition_index;


--
-- Name: VIEW group_lag; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.group_lag IS 'Internal: the rows of v_lag, without names and order';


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
    ended boolean DEFAULT false NOT NULL,
    roll_call_epoch bigint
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
-- Name: COLUMN node_lease.roll_call_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.node_lease.roll_call_epoch IS 'Equals broker_epoch if that registration answers roll calls, which older releases do not';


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
-- Name: position_fence; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.position_fence (
    group_id text NOT NULL,
    topic text NOT NULL
);


--
-- Name: position_only_group; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.position_only_group AS
 SELECT p.group_id,
    rowlock.slot_of(p.group_id, ( SELECT (count(*))::integer AS count
           FROM rowlock.coordinator_slot)) AS slot
   FROM (rowlock.current_position p
     JOIN rowlock.topic USING (topic_id))
  WHERE (NOT (EXISTS ( SELECT
           FROM rowlock.consumer_group g
          WHERE (g.group_id = p.group_id))))
  GROUP BY p.group_id;


--
-- Name: VIEW position_only_group; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.position_only_group IS 'Internal: the groups that have positions, but no row in consumer_group';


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
    given_up boolean DEFAULT false NOT NULL,
    history bigint[]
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
-- Name: COLUMN replica_report.history; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.replica_report.history IS 'The newest epoch led, the high watermark, and then each later epoch with its end offset. Null in reports of older releases';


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
-- Name: role_group; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.role_group (
    role_name text NOT NULL,
    groups text[] NOT NULL
);


--
-- Name: roll_call; Type: TABLE; Schema: rowlock; Owner: -
--

CREATE TABLE rowlock.roll_call (
    single boolean DEFAULT true NOT NULL,
    origin text NOT NULL,
    wal_timeline text NOT NULL,
    started_at timestamp with time zone NOT NULL,
    synchronous boolean NOT NULL,
    waits_for integer[] DEFAULT '{}'::integer[] NOT NULL,
    waits_until timestamp with time zone,
    given_up integer[] DEFAULT '{}'::integer[] NOT NULL,
    finding text DEFAULT 'NONE'::text NOT NULL,
    CONSTRAINT roll_call_finding_check CHECK ((finding = ANY (ARRAY['NONE'::text, 'TRUSTED'::text, 'DOUBT'::text, 'RECOVERY'::text]))),
    CONSTRAINT roll_call_single_check CHECK (single)
);


--
-- Name: TABLE roll_call; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON TABLE rowlock.roll_call IS 'The latest incarnation of the database, and the nodes that have yet to check it for lost commits';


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

COMMENT ON VIEW rowlock.v_acls IS 'One row for each ACL.';


--
-- Name: COLUMN v_acls.resource_type; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_acls.resource_type IS 'Kafka''s name, such as `TOPIC`, `GROUP` or `CLUSTER`.';


--
-- Name: COLUMN v_acls.pattern_type; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_acls.pattern_type IS '`LITERAL` or `PREFIXED`.';


--
-- Name: COLUMN v_acls.resource_name; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_acls.resource_name IS 'A name, a prefix, or `*`.';


--
-- Name: COLUMN v_acls.principal; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_acls.principal IS 'Such as `User:alice`.';


--
-- Name: COLUMN v_acls.host; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_acls.host IS 'An IP address, a CIDR range, or `*`.';


--
-- Name: COLUMN v_acls.operation; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_acls.operation IS 'Kafka''s name, such as `READ` or `ALL`.';


--
-- Name: COLUMN v_acls.permission; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_acls.permission IS '`ALLOW` or `DENY`.';


--
-- Name: COLUMN v_acls.changed_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_acls.changed_at IS 'When the ACL was stored.';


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

COMMENT ON VIEW rowlock.v_backup IS 'One row, once a node has tried to write to its bucket. The row stays if the bucket is removed from the settings.';


--
-- Name: COLUMN v_backup.location; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_backup.location IS 'The bucket''s URL.';


--
-- Name: COLUMN v_backup.manifest; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_backup.manifest IS 'The object that lists the contents of the newest backup; null before the first backup.';


--
-- Name: COLUMN v_backup.recoverable_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_backup.recoverable_at IS 'A restore has everything that was committed before this time. Null until the first backup is complete.';


--
-- Name: COLUMN v_backup.age; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_backup.age IS 'The time since `recoverable_at`.';


--
-- Name: COLUMN v_backup.bytes; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_backup.bytes IS 'The size of the records that the manifest lists. The bucket also stores those of earlier manifests.';


--
-- Name: COLUMN v_backup.problem; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_backup.problem IS 'Why the backup is behind or damaged, in at most 1,000 characters; otherwise null.';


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

COMMENT ON VIEW rowlock.v_balancer IS 'Shows the moves that the balancer is running, the last 100 moves that have ended, and its refusals, which are reasons why it does not start a move. Refusals come first, followed by the newest move.';


--
-- Name: COLUMN v_balancer.state; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_balancer.state IS '`refused`, `running`, `done`, `cancelled`, or `overridden` by an operator.';


--
-- Name: COLUMN v_balancer.reason; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_balancer.reason IS 'The kind of move.';


--
-- Name: COLUMN v_balancer.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_balancer.topic IS 'For a refusal, the topic of the first affected partition. Null if it is not about certain partitions.';


--
-- Name: COLUMN v_balancer.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_balancer.partition IS 'That partition.';


--
-- Name: COLUMN v_balancer.partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_balancer.partitions IS 'The number of affected partitions.';


--
-- Name: COLUMN v_balancer.from_replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_balancer.from_replicas IS 'The replicas before the move. Null for a refusal.';


--
-- Name: COLUMN v_balancer.to_replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_balancer.to_replicas IS 'The replicas after the move. Null for a refusal.';


--
-- Name: COLUMN v_balancer.bytes; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_balancer.bytes IS 'The estimated bytes to copy. Null for a refusal.';


--
-- Name: COLUMN v_balancer.started_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_balancer.started_at IS 'When the move started. Null for a refusal.';


--
-- Name: COLUMN v_balancer.ended_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_balancer.ended_at IS 'When the balancer noticed the move''s end. Null while it runs, if it was overridden, and for a refusal.';


--
-- Name: COLUMN v_balancer.explanation; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_balancer.explanation IS 'Why the partition moves, or why it does not.';


--
-- Name: COLUMN v_balancer.move; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_balancer.move IS 'The move''s sequence number in the cluster. Null for a refusal.';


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

COMMENT ON VIEW rowlock.v_committed_offsets IS 'One row for each group and partition with a committed offset.';


--
-- Name: COLUMN v_committed_offsets.group_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_committed_offsets.group_id IS 'The group.';


--
-- Name: COLUMN v_committed_offsets.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_committed_offsets.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_committed_offsets.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_committed_offsets.partition IS 'The partition.';


--
-- Name: COLUMN v_committed_offsets.committed_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_committed_offsets.committed_offset IS 'The offset of the next record to consume.';


--
-- Name: COLUMN v_committed_offsets.leader_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_committed_offsets.leader_epoch IS 'The leader epoch of the last consumed record; -1 if the client sent none.';


--
-- Name: COLUMN v_committed_offsets.metadata; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_committed_offsets.metadata IS 'The string that the client sent with the commit.';


--
-- Name: COLUMN v_committed_offsets.committed_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_committed_offsets.committed_at IS 'The time of the commit. Repeating the same commit within 1 s may not change it.';


--
-- Name: COLUMN v_committed_offsets.expires_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_committed_offsets.expires_at IS 'The expiry time, if the commit requested its own retention; otherwise null.';


--
-- Name: COLUMN v_committed_offsets.topic_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_committed_offsets.topic_id IS 'The topic''s id.';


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

COMMENT ON VIEW rowlock.v_configs IS 'One row for each topic setting and each dynamic broker setting. Settings from a node''s startup configuration are not listed.';


--
-- Name: COLUMN v_configs.scope; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_configs.scope IS '`topic`, `node` or `all nodes`.';


--
-- Name: COLUMN v_configs.name; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_configs.name IS 'The topic name or the node id; null for `all nodes`.';


--
-- Name: COLUMN v_configs.key; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_configs.key IS 'Kafka''s name of the setting.';


--
-- Name: COLUMN v_configs.value; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_configs.value IS 'Its value.';


--
-- Name: COLUMN v_configs.changed_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_configs.changed_at IS 'When the value was last written.';


--
-- Name: v_consumers; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_consumers AS
 SELECT t.name AS topic,
    c.name,
    c.kind,
    NULLIF(c.lag, '-1'::integer) AS lag,
        CASE
            WHEN (c.lag_since >= 0) THEN (GREATEST(floor((EXTRACT(epoch FROM statement_timestamp()) - ((c.lag_since)::numeric / 1000.0))), (0)::numeric))::bigint
            WHEN (c.lag = 0) THEN (0)::bigint
            ELSE NULL::bigint
        END AS lag_seconds,
    NULLIF(c.database, ''::text) AS database,
    (c.is_active OR (statement_timestamp() < to_timestamp((((c.running_until)::numeric / 1000.0))::double precision))) AS is_running,
    c.records_per_second,
    to_timestamp((((NULLIF(c.progress_at, '-1'::integer))::numeric / 1000.0))::double precision) AS last_progress_at,
    c.is_named AS holds_retention,
    to_timestamp((((NULLIF(c.expires_at, '-1'::integer))::numeric / 1000.0))::double precision) AS overtaken_at,
    c.lost_records,
    c.partitions_beyond_end,
    NULLIF(c.dead_letter_topic, ''::text) AS dead_letter_topic
   FROM (rowlock.consumer_status c
     JOIN rowlock.topic t USING (topic_id))
  ORDER BY t.name, c.name, c.kind, c.database;


--
-- Name: VIEW v_consumers; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_consumers IS 'Shows the consumers of all kinds, also those in attached databases, as of the last survey. One row for each consumer and topic.';


--
-- Name: COLUMN v_consumers.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_consumers.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_consumers.name; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_consumers.name IS 'The name of the group, the inbox or the table, or an intake''s target topic.';


--
-- Name: COLUMN v_consumers.kind; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_consumers.kind IS '`group`, `queue`, `position`, `inbox`, `table` or `intake`.';


--
-- Name: COLUMN v_consumers.lag; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_consumers.lag IS 'The offsets that it has not processed; null while a partition''s leader does not respond.';


--
-- Name: COLUMN v_consumers.lag_seconds; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_consumers.lag_seconds IS 'The age of the oldest of those records; 0 without lag, and null if it is unknown.';


--
-- Name: COLUMN v_consumers.database; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_consumers.database IS '`cluster`, or the attached database that has its progress; null for a group or a queue.';


--
-- Name: COLUMN v_consumers.is_running; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_consumers.is_running IS 'Whether it has members or is open, or has recently moved an offset without members.';


--
-- Name: COLUMN v_consumers.records_per_second; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_consumers.records_per_second IS 'Its progress between the last two surveys.';


--
-- Name: COLUMN v_consumers.last_progress_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_consumers.last_progress_at IS 'When it last moved an offset; null if that is unknown.';


--
-- Name: COLUMN v_consumers.holds_retention; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_consumers.holds_retention IS 'Whether the topic''s `retention.consumers` names it.';


--
-- Name: COLUMN v_consumers.overtaken_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_consumers.overtaken_at IS 'From when the limit on the age may delete its first unread record; otherwise null.';


--
-- Name: COLUMN v_consumers.lost_records; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_consumers.lost_records IS 'The deleted offsets that it has neither committed nor skipped yet.';


--
-- Name: COLUMN v_consumers.partitions_beyond_end; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_consumers.partitions_beyond_end IS 'The number of partitions in which its offset is beyond the end.';


--
-- Name: COLUMN v_consumers.dead_letter_topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_consumers.dead_letter_topic IS 'That of a queue or an inbox; otherwise null.';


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

COMMENT ON VIEW rowlock.v_coordinators IS 'Groups are hashed to slots, and each slot has one coordinator. This view has one row for each slot. There are 64 slots until the cluster has more nodes than that.';


--
-- Name: COLUMN v_coordinators.slot; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_coordinators.slot IS 'The slot, from 0 to 63. After a split into n slots, from n to 2n - 1.';


--
-- Name: COLUMN v_coordinators.node_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_coordinators.node_id IS 'The node that coordinates the slot''s groups; null until a node takes the slot.';


--
-- Name: COLUMN v_coordinators.broker_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_coordinators.broker_epoch IS 'That node''s broker epoch when it took the slot.';


--
-- Name: COLUMN v_coordinators.epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_coordinators.epoch IS 'Increases each time that a node takes the slot. It fences writes of earlier coordinators.';


--
-- Name: COLUMN v_coordinators.alive; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_coordinators.alive IS 'Whether that node''s lease is still valid.';


--
-- Name: COLUMN v_coordinators.groups; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_coordinators.groups IS 'The number of groups in the slot.';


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

COMMENT ON VIEW rowlock.v_declarations IS 'One row for each object that has an owner.';


--
-- Name: COLUMN v_declarations.owner; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_declarations.owner IS 'The `--owner` of `rowlock apply`.';


--
-- Name: COLUMN v_declarations.revision; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_declarations.revision IS 'The owner''s stored revision, or null.';


--
-- Name: COLUMN v_declarations.kind; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_declarations.kind IS '`topic`, `subject`, `user`, `acl` or `quota`.';


--
-- Name: COLUMN v_declarations.name; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_declarations.name IS 'The object. For an ACL its principal, and for a quota its entity.';


--
-- Name: COLUMN v_declarations.detail; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_declarations.detail IS 'The rest of an ACL, or the kind of a quota. Otherwise null.';


--
-- Name: COLUMN v_declarations.owned_since; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_declarations.owned_since IS 'When the owner got the object.';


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

COMMENT ON VIEW rowlock.v_delegation_tokens IS 'One row for each delegation token, until it is removed.';


--
-- Name: COLUMN v_delegation_tokens.token_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_delegation_tokens.token_id IS 'The username with which the token logs in.';


--
-- Name: COLUMN v_delegation_tokens.owner; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_delegation_tokens.owner IS 'The user as whom it logs in.';


--
-- Name: COLUMN v_delegation_tokens.requester; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_delegation_tokens.requester IS 'The user who created it.';


--
-- Name: COLUMN v_delegation_tokens.renewers; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_delegation_tokens.renewers IS 'The other users who may renew or expire it.';


--
-- Name: COLUMN v_delegation_tokens.issued_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_delegation_tokens.issued_at IS 'When it was created.';


--
-- Name: COLUMN v_delegation_tokens.expires_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_delegation_tokens.expires_at IS 'When it expires, unless it is renewed.';


--
-- Name: COLUMN v_delegation_tokens.renewable_until; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_delegation_tokens.renewable_until IS 'The latest possible expiry.';


--
-- Name: v_deletion; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_deletion WITH (security_barrier='true') AS
 WITH scope AS (
         SELECT NULL::text AS topic,
            'topic'::text AS kind,
            'topic'::text AS key
        UNION ALL
         SELECT topic.name,
            'trim'::text,
            'trim'::text
           FROM rowlock.topic
        UNION ALL
         SELECT topic.name,
            'tombstone'::text,
            (topic.topic_id)::text AS topic_id
           FROM rowlock.topic
        ), copies AS (
         SELECT found.topic,
            string_agg(found.place, ', '::text ORDER BY found.place) AS places
           FROM ( SELECT outbox_parked.topic,
                    'rowlock.v_outbox_parked'::text AS place
                   FROM rowlock.outbox_parked
                UNION
                 SELECT s_1.topic,
                    'rowlock.v_sink_parked'::text
                   FROM rowlock.sink s_1
                  WHERE (EXISTS ( SELECT
                           FROM rowlock.sink_parked p
                          WHERE (p.sink_id = s_1.id)))
                UNION
                 SELECT sink.topic,
                    sink.target_topic
                   FROM rowlock.sink
                  WHERE (sink.mode = 'inbox'::text)
                UNION
                 SELECT sink.topic,
                    (sink.target_table)::text AS target_table
                   FROM rowlock.sink
                  WHERE (sink.target_table IS NOT NULL)) found
          GROUP BY found.topic
        ), holders AS (
         SELECT holder.topic,
            string_agg(DISTINCT holder.name, ', '::text ORDER BY holder.name) AS names,
            min(holder.millis) AS millis
           FROM ( SELECT t.name AS topic,
                    c_1.name,
                    NULLIF(c_1.lag_since, '-1'::integer) AS millis
                   FROM (rowlock.consumer_status c_1
                     JOIN rowlock.topic t USING (topic_id))
                  WHERE (c_1.is_named AND (c_1.lag <> c_1.inbox_records))
                UNION ALL
                 SELECT t.name,
                    listed.name,
                    NULL::bigint
                   FROM ((rowlock.topic t
                     JOIN rowlock.config s_1 ON (((s_1.kind = 'topic'::text) AND (s_1.name = t.name) AND (s_1.key = 'retention.consumers'::text))))
                     CROSS JOIN LATERAL unnest(string_to_array(s_1.value, ','::text)) listed(name))
                  WHERE ((listed.name !~~ '%*'::text) AND (NOT (EXISTS ( SELECT
                           FROM rowlock.consumer_status c_1
                          WHERE ((c_1.topic_id = t.topic_id) AND ((listed.name = c_1.name) OR (listed.name = c_1.group_id)))))))) holder
          GROUP BY holder.topic
        )
 SELECT s.topic,
    s.kind,
    to_timestamp((((NULLIF(GREATEST((e.value[1])::bigint, restored.millis), restored.millis))::numeric / 1000.0))::double precision) AS final_before,
    to_timestamp((((NULLIF(GREATEST((e.value[2])::bigint, restored.millis), restored.millis))::numeric / 1000.0))::double precision) AS erased_before,
        CASE
            WHEN (e.key IS NULL) THEN 'the first erasure'::text
            ELSE NULLIF(e.value[3], ''::text)
        END AS waits_for,
        CASE
            WHEN (s.topic IS NOT NULL) THEN c.places
            ELSE ( SELECT string_agg((((copies.places || ' ('::text) || copies.topic) || ')'::text), ', '::text ORDER BY copies.topic) AS string_agg
               FROM copies
              WHERE (NOT (EXISTS ( SELECT
                       FROM rowlock.topic t
                      WHERE (t.name = copies.topic)))))
        END AS other_copies,
    h.names AS held_by,
    to_timestamp((((h.millis)::numeric / 1000.0))::double precision) AS held_from
   FROM ((((scope s
     LEFT JOIN rowlock.entry e ON (((e.kind = 'deletion'::text) AND (e.key = ARRAY[s.key]))))
     CROSS JOIN LATERAL ( SELECT COALESCE(max((split_part(config.value, ','::text, 2))::bigint), ('-1'::integer)::bigint) AS millis
           FROM rowlock.config
          WHERE ((config.kind = 'topic'::text) AND (config.name = s.topic) AND (config.key = 'rowlock.link.restored'::text))) restored)
     LEFT JOIN copies c ON ((c.topic = s.topic)))
     LEFT JOIN holders h ON ((h.topic = s.topic)))
  WHERE ((s.kind <> 'tombstone'::text) OR (e.key IS NOT NULL))
  ORDER BY s.topic, s.kind;


--
-- Name: VIEW v_deletion; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_deletion IS 'Shows the time up to which deleted data is erased for good. One row for each topic and kind of deletion, and one for all deleted topics.';


--
-- Name: COLUMN v_deletion.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_deletion.topic IS 'The topic''s name; null for the kind `topic`.';


--
-- Name: COLUMN v_deletion.kind; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_deletion.kind IS '`tombstone`, `trim` or `topic`. A topic has a `tombstone` row once an erasure has found that it is compacted.';


--
-- Name: COLUMN v_deletion.final_before; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_deletion.final_before IS 'What was deleted before this time is erased from all nodes and the bucket; null until the first erasure is final.';


--
-- Name: COLUMN v_deletion.erased_before; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_deletion.erased_before IS 'What was deleted before this time is erased everywhere except in earlier backups.';


--
-- Name: COLUMN v_deletion.waits_for; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_deletion.waits_for IS 'What delays the next erasure; otherwise null.';


--
-- Name: COLUMN v_deletion.other_copies; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_deletion.other_copies IS 'The inboxes, materialized tables and `*_parked` views in this database that may still have the topic''s records; otherwise null.';


--
-- Name: COLUMN v_deletion.held_by; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_deletion.held_by IS 'The consumers in `retention.consumers` that have unread records, and the names there that match no consumer; otherwise null.';


--
-- Name: COLUMN v_deletion.held_from; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_deletion.held_from IS 'The timestamp of their oldest such record. Retention and the removal of tombstones wait from there on.';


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

COMMENT ON VIEW rowlock.v_depositions IS 'The same rows as in `v_fencings`, with other names for two columns.';


--
-- Name: COLUMN v_depositions.deposed_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_depositions.deposed_at IS 'When the node was fenced.';


--
-- Name: COLUMN v_depositions.node_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_depositions.node_id IS 'The fenced node.';


--
-- Name: COLUMN v_depositions.broker_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_depositions.broker_epoch IS 'As in `v_fencings`.';


--
-- Name: COLUMN v_depositions.cause; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_depositions.cause IS 'As in `v_fencings`.';


--
-- Name: COLUMN v_depositions.deposed_by; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_depositions.deposed_by IS 'The node that ran the election.';


--
-- Name: COLUMN v_depositions.changed_partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_depositions.changed_partitions IS 'As in `v_fencings`.';


--
-- Name: COLUMN v_depositions.version; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_depositions.version IS 'The metadata version that the election created.';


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

COMMENT ON VIEW rowlock.v_features IS 'One row for each feature that is on.';


--
-- Name: COLUMN v_features.feature; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_features.feature IS 'Its name.';


--
-- Name: COLUMN v_features.level; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_features.level IS 'Its finalized level.';


--
-- Name: COLUMN v_features.changed_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_features.changed_at IS 'When the level was last raised.';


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

COMMENT ON VIEW rowlock.v_fencings IS 'One row for each time that a node was fenced in the last 30 days, newest first.';


--
-- Name: COLUMN v_fencings.fenced_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_fencings.fenced_at IS 'When the node was fenced.';


--
-- Name: COLUMN v_fencings.node_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_fencings.node_id IS 'The fenced node.';


--
-- Name: COLUMN v_fencings.broker_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_fencings.broker_epoch IS 'Its broker epoch at that time.';


--
-- Name: COLUMN v_fencings.cause; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_fencings.cause IS '`LEASE`: its lease expired; `REFUSED`: it refused connections from two nodes.';


--
-- Name: COLUMN v_fencings.fenced_by; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_fencings.fenced_by IS 'The node that ran the election.';


--
-- Name: COLUMN v_fencings.changed_partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_fencings.changed_partitions IS 'The number of partitions that the election changed, in total for all nodes that it fenced.';


--
-- Name: COLUMN v_fencings.version; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_fencings.version IS 'The metadata version that the election created.';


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

COMMENT ON VIEW rowlock.v_group_configs IS 'One row for each setting that is set on a group. Defaults are not listed, and the group need not exist.';


--
-- Name: COLUMN v_group_configs.group_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_configs.group_id IS 'The group.';


--
-- Name: COLUMN v_group_configs.key; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_configs.key IS 'The setting.';


--
-- Name: COLUMN v_group_configs.value; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_configs.value IS 'Its value.';


--
-- Name: COLUMN v_group_configs.changed_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_configs.changed_at IS 'When the value was last written.';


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

COMMENT ON VIEW rowlock.v_group_members IS 'One row for each member of a group. The columns from `member_epoch` on are null in a classic group.';


--
-- Name: COLUMN v_group_members.group_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.group_id IS 'The group.';


--
-- Name: COLUMN v_group_members.member_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.member_id IS 'The member.';


--
-- Name: COLUMN v_group_members.instance_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.instance_id IS 'The `group.instance.id` of a static member; otherwise null.';


--
-- Name: COLUMN v_group_members.client_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.client_id IS 'The client''s id.';


--
-- Name: COLUMN v_group_members.client_host; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.client_host IS 'The client''s address.';


--
-- Name: COLUMN v_group_members.leads; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.leads IS 'Whether the member is the group leader, which computes the assignment. Only a classic group has one.';


--
-- Name: COLUMN v_group_members.protocols; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.protocols IS 'The member''s assignors, in order of preference. Empty if it leaves the choice to the coordinator.';


--
-- Name: COLUMN v_group_members.assigned_partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.assigned_partitions IS 'Arrays of partitions by topic.';


--
-- Name: COLUMN v_group_members.session_timeout_ms; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.session_timeout_ms IS 'The member''s session timeout.';


--
-- Name: COLUMN v_group_members.rebalance_timeout_ms; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.rebalance_timeout_ms IS 'The member''s rebalance timeout.';


--
-- Name: COLUMN v_group_members.member_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.member_epoch IS 'The member''s epoch; -2 for a static member that has left.';


--
-- Name: COLUMN v_group_members.target_partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.target_partitions IS 'The assignment that the member is moving to, in the format of `assigned_partitions`.';


--
-- Name: COLUMN v_group_members.subscribed_topics; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.subscribed_topics IS 'The topics that the member named.';


--
-- Name: COLUMN v_group_members.subscribed_regex; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.subscribed_regex IS 'The member''s regular expression, or null.';


--
-- Name: COLUMN v_group_members.rack_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_group_members.rack_id IS 'The member''s `client.rack`, or null.';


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
   FROM (( SELECT consumer_group.group_id,
            consumer_group.slot,
            consumer_group.phase,
            consumer_group.phase_since,
            consumer_group.protocol_type,
            consumer_group.protocol,
            consumer_group.generation,
            consumer_group.subscribed_topics,
            consumer_group.group_type,
            consumer_group.assignment_epoch
           FROM rowlock.consumer_group
        UNION ALL
         SELECT position_only_group.group_id,
            position_only_group.slot,
            'Empty'::text,
            NULL::timestamp with time zone,
            NULL::text,
            NULL::text,
            0,
            NULL::text[],
            'classic'::text,
            NULL::integer
           FROM rowlock.position_only_group) g
     JOIN rowlock.coordinator_slot s USING (slot))
  ORDER BY g.group_id;


--
-- Name: VIEW v_groups; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_groups IS 'One row for each group, including groups that only have committed or SQL-stored offsets.';


--
-- Name: COLUMN v_groups.group_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_groups.group_id IS 'The group.';


--
-- Name: COLUMN v_groups.phase; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_groups.phase IS 'Kafka''s group state, which depends on the group type.';


--
-- Name: COLUMN v_groups.phase_since; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_groups.phase_since IS 'When the group entered that state; null if it has only SQL-stored offsets.';


--
-- Name: COLUMN v_groups.members; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_groups.members IS 'The number of members.';


--
-- Name: COLUMN v_groups.committed_offsets; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_groups.committed_offsets IS 'The number of partitions with a committed offset.';


--
-- Name: COLUMN v_groups.protocol_type; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_groups.protocol_type IS '`consumer` for consumers, `share` or `streams` for those group types; null if the group never had members.';


--
-- Name: COLUMN v_groups.protocol; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_groups.protocol IS 'The assignor of this generation.';


--
-- Name: COLUMN v_groups.generation; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_groups.generation IS 'In a classic group, increases with each completed rebalance. In other groups, the group epoch.';


--
-- Name: COLUMN v_groups.subscribed_topics; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_groups.subscribed_topics IS 'The topics that its consumers subscribe to; null if unknown.';


--
-- Name: COLUMN v_groups.coordinator; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_groups.coordinator IS 'The coordinator''s node id.';


--
-- Name: COLUMN v_groups.group_type; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_groups.group_type IS '`classic`, `consumer`, `share` or `streams`.';


--
-- Name: COLUMN v_groups.assignment_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_groups.assignment_epoch IS 'The group epoch for which the target assignment was computed; null for a classic group.';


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
-- Name: v_lag; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_lag AS
 SELECT l.group_id,
    t.name AS topic,
    l.partition_index AS partition,
    l.committed_offset,
    l.high_watermark,
    l.lag,
    l.reported_at,
    l.beyond_end
   FROM (rowlock.group_lag l
     JOIN rowlock.topic t USING (topic_id))
  ORDER BY l.group_id, t.name, l.partition_index;


--
-- Name: VIEW v_lag; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_lag IS 'One row for each group and partition, in the topics where the group has an offset or a subscribed member. Leaders report a changed high watermark every 5 s.';


--
-- Name: COLUMN v_lag.group_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_lag.group_id IS 'The group.';


--
-- Name: COLUMN v_lag.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_lag.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_lag.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_lag.partition IS 'The partition.';


--
-- Name: COLUMN v_lag.committed_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_lag.committed_offset IS 'The offset of the next record to consume; null without a commit.';


--
-- Name: COLUMN v_lag.high_watermark; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_lag.high_watermark IS 'The high watermark in the leader''s last report; null before the first one.';


--
-- Name: COLUMN v_lag.lag; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_lag.lag IS '`high_watermark` minus `committed_offset`, and at least 0. Null without a report.';


--
-- Name: COLUMN v_lag.reported_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_lag.reported_at IS 'The time of that report.';


--
-- Name: COLUMN v_lag.beyond_end; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_lag.beyond_end IS 'Whether the offset is beyond the end of its partition. It becomes true up to 10 s after the commit, and is false without a leader.';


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

COMMENT ON VIEW rowlock.v_leaderless IS 'Partitions without a leader.';


--
-- Name: COLUMN v_leaderless.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaderless.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_leaderless.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaderless.partition IS 'The partition.';


--
-- Name: COLUMN v_leaderless.leader_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaderless.leader_epoch IS 'As in `v_partitions`.';


--
-- Name: COLUMN v_leaderless.replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaderless.replicas IS 'As in `v_partitions`.';


--
-- Name: COLUMN v_leaderless.waits_for; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaderless.waits_for IS 'The ISR and the ELR. The first of these nodes to return becomes the leader.';


--
-- Name: COLUMN v_leaderless.last_in_sync; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaderless.last_in_sync IS 'If the ISR is empty: its last member, which may lack the end of the log. Null if that replica''s data is lost.';


--
-- Name: COLUMN v_leaderless.topic_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaderless.topic_id IS 'The topic''s id.';


--
-- Name: COLUMN v_leaderless.offline_replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaderless.offline_replicas IS 'As in `v_partitions`.';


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

COMMENT ON VIEW rowlock.v_leaders IS 'One row for each node, with its share of leaders and replicas.';


--
-- Name: COLUMN v_leaders.node_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaders.node_id IS 'The node.';


--
-- Name: COLUMN v_leaders.state; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaders.state IS '`ACTIVE`, `STOPPING`, `STOPPED` or `FENCED`.';


--
-- Name: COLUMN v_leaders.partitions_led; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaders.partitions_led IS 'The partitions that it leads.';


--
-- Name: COLUMN v_leaders.preferred; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaders.preferred IS 'The partitions that it leads as their preferred (first) replica.';


--
-- Name: COLUMN v_leaders.preferred_by; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaders.preferred_by IS 'The partitions whose preferred replica it is, whichever node leads them.';


--
-- Name: COLUMN v_leaders.replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaders.replicas IS 'The replicas assigned to it.';


--
-- Name: COLUMN v_leaders.in_sync; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leaders.in_sync IS 'Its replicas that are in the ISR.';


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

COMMENT ON VIEW rowlock.v_leases IS 'One row for each registered node.';


--
-- Name: COLUMN v_leases.node_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leases.node_id IS 'The node''s `rowlock.node-id`.';


--
-- Name: COLUMN v_leases.rack; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leases.rack IS 'Its `rowlock.rack`, or null.';


--
-- Name: COLUMN v_leases.state; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leases.state IS '`ACTIVE`, `STOPPING`, `STOPPED` or `FENCED`.';


--
-- Name: COLUMN v_leases.broker_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leases.broker_epoch IS 'The epoch of its latest registration.';


--
-- Name: COLUMN v_leases.alive; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leases.alive IS 'Whether its lease is still valid.';


--
-- Name: COLUMN v_leases.remaining; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leases.remaining IS 'The time until the lease expires; negative afterwards.';


--
-- Name: COLUMN v_leases.registered_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_leases.registered_at IS 'The time of its latest registration.';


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

COMMENT ON VIEW rowlock.v_link_topics IS 'One row for each topic that a link copies or has copied.';


--
-- Name: COLUMN v_link_topics.link; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_topics.link IS 'The link.';


--
-- Name: COLUMN v_link_topics.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_topics.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_link_topics.state; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_topics.state IS '`copying`, `promoting`, `failing-over`, `promoted` or `failed-over`.';


--
-- Name: COLUMN v_link_topics.copied_ends; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_topics.copied_ends IS 'Each partition''s `copied_end`, in order. Null until the promotion or failover has ended.';


--
-- Name: COLUMN v_link_topics.boundaries; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_topics.boundaries IS 'Each partition''s `boundary`, in order. Null until the promotion or failover has ended.';


--
-- Name: COLUMN v_link_topics.topic_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_topics.topic_id IS 'The topic''s id in this cluster.';


--
-- Name: COLUMN v_link_topics.source_topic_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_topics.source_topic_id IS 'Its id in the source cluster; null if that has no topic ids.';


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

COMMENT ON VIEW rowlock.v_link_partitions IS 'One row for each partition of the topics in `v_link_topics`.';


--
-- Name: COLUMN v_link_partitions.link; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_partitions.link IS 'The link.';


--
-- Name: COLUMN v_link_partitions.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_partitions.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_link_partitions.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_partitions.partition IS 'The partition.';


--
-- Name: COLUMN v_link_partitions.state; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_partitions.state IS 'As in `v_link_topics`.';


--
-- Name: COLUMN v_link_partitions.source_end; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_partitions.source_end IS 'The source cluster''s last known high watermark.';


--
-- Name: COLUMN v_link_partitions.source_end_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_partitions.source_end_at IS 'When `source_end` was read.';


--
-- Name: COLUMN v_link_partitions.copied_end; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_partitions.copied_end IS 'The offset below which the mirror topic''s records are committed.';


--
-- Name: COLUMN v_link_partitions.lag_records; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_partitions.lag_records IS '`source_end` minus `copied_end`. After a failover, the offsets that are known to be lost.';


--
-- Name: COLUMN v_link_partitions.lag_seconds; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_partitions.lag_seconds IS 'The time since the mirror partition was last known to be complete; 0 once copying has ended.';


--
-- Name: COLUMN v_link_partitions.boundary; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_partitions.boundary IS 'The offset of the marker that a promotion or failover has written. Local records follow it.';


--
-- Name: COLUMN v_link_partitions.aborted_producers; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_partitions.aborted_producers IS 'The producers whose transactions a failover has aborted.';


--
-- Name: COLUMN v_link_partitions.problem; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_partitions.problem IS 'Why the partition is not being copied, or null.';


--
-- Name: COLUMN v_link_partitions.reported_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_partitions.reported_at IS 'The time of the last report.';


--
-- Name: COLUMN v_link_partitions.topic_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_link_partitions.topic_id IS 'The topic''s id in this cluster.';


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

COMMENT ON VIEW rowlock.v_links IS 'One row for each link.';


--
-- Name: COLUMN v_links.link; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_links.link IS 'Its name.';


--
-- Name: COLUMN v_links.state; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_links.state IS '`running`, `paused`, `promoted` or `failed-over`.';


--
-- Name: COLUMN v_links.source; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_links.source IS 'The source cluster''s addresses.';


--
-- Name: COLUMN v_links.source_cluster_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_links.source_cluster_id IS 'The source cluster''s id.';


--
-- Name: COLUMN v_links.topics; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_links.topics IS 'The number of its topics, including promoted ones.';


--
-- Name: COLUMN v_links.lag_records; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_links.lag_records IS 'The number of offsets by which the mirror topics are behind the source cluster''s last known ends.';


--
-- Name: COLUMN v_links.lag_seconds; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_links.lag_seconds IS 'The largest `lag_seconds` among its partitions.';


--
-- Name: COLUMN v_links.groups; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_links.groups IS 'The number of groups whose offsets were copied last.';


--
-- Name: COLUMN v_links.groups_read_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_links.groups_read_at IS 'When those offsets were read from the source cluster.';


--
-- Name: COLUMN v_links.problems; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_links.problems IS 'What has stopped or failed: at most 100 messages of 1,000 characters.';


--
-- Name: COLUMN v_links.reported_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_links.reported_at IS 'The time of the last report.';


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

COMMENT ON VIEW rowlock.v_node_features IS 'One row for each registered node.';


--
-- Name: COLUMN v_node_features.node_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_node_features.node_id IS 'The node.';


--
-- Name: COLUMN v_node_features.state; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_node_features.state IS '`ACTIVE`, `STOPPING`, `STOPPED` or `FENCED`.';


--
-- Name: COLUMN v_node_features.feature_upgrade; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_node_features.feature_upgrade IS 'Its `rowlock.feature-upgrade`.';


--
-- Name: COLUMN v_node_features.supported; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_node_features.supported IS 'The highest level that it supports of each feature, as `name=level`. Empty for release 0.0.1.';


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

COMMENT ON VIEW rowlock.v_partitions IS 'One row for each partition.';


--
-- Name: COLUMN v_partitions.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_partitions.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_partitions.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_partitions.partition IS 'The partition.';


--
-- Name: COLUMN v_partitions.leader; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_partitions.leader IS 'The leader''s node id; null without a leader.';


--
-- Name: COLUMN v_partitions.leader_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_partitions.leader_epoch IS 'Increases with each election, even if the same node is elected.';


--
-- Name: COLUMN v_partitions.partition_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_partitions.partition_epoch IS 'Increases with each change of the partition''s state.';


--
-- Name: COLUMN v_partitions.replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_partitions.replicas IS 'Node ids in order of preference. During a reassignment: the target replicas, then those to be removed.';


--
-- Name: COLUMN v_partitions.in_sync_replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_partitions.in_sync_replicas IS 'The ISR.';


--
-- Name: COLUMN v_partitions.topic_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_partitions.topic_id IS 'The topic''s id.';


--
-- Name: COLUMN v_partitions.offline_replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_partitions.offline_replicas IS 'Replicas whose disk or log has failed. They cannot lead until their node opens the log again.';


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
-- Name: COLUMN v_positions.beyond_end; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_positions.beyond_end IS 'As in `v_lag`. Only in the cluster''s database, because an application database does not know the partition''s end.';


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

COMMENT ON VIEW rowlock.v_quotas IS 'One row for each quota.';


--
-- Name: COLUMN v_quotas.user_name; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_quotas.user_name IS 'The user, `<default>`, or null.';


--
-- Name: COLUMN v_quotas.client_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_quotas.client_id IS 'The client id, `<default>`, or null.';


--
-- Name: COLUMN v_quotas.ip; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_quotas.ip IS 'The IP address, `<default>`, or null.';


--
-- Name: COLUMN v_quotas.quota; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_quotas.quota IS 'Its kind, such as `producer_byte_rate`.';


--
-- Name: COLUMN v_quotas.value; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_quotas.value IS 'The limit.';


--
-- Name: COLUMN v_quotas.changed_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_quotas.changed_at IS 'When it was last changed.';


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

COMMENT ON VIEW rowlock.v_reassignments IS 'Partitions with a running reassignment.';


--
-- Name: COLUMN v_reassignments.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_reassignments.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_reassignments.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_reassignments.partition IS 'The partition.';


--
-- Name: COLUMN v_reassignments.leader; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_reassignments.leader IS 'The leader''s node id; null without a leader.';


--
-- Name: COLUMN v_reassignments.replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_reassignments.replicas IS 'As in `v_partitions`.';


--
-- Name: COLUMN v_reassignments.in_sync_replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_reassignments.in_sync_replicas IS 'The ISR.';


--
-- Name: COLUMN v_reassignments.adding; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_reassignments.adding IS 'The replicas that the reassignment adds.';


--
-- Name: COLUMN v_reassignments.removing; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_reassignments.removing IS 'The replicas that it removes once all target replicas are in the ISR.';


--
-- Name: COLUMN v_reassignments.waits_for; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_reassignments.waits_for IS 'The target replicas that are not yet in the ISR.';


--
-- Name: COLUMN v_reassignments.topic_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_reassignments.topic_id IS 'The topic''s id.';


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

COMMENT ON VIEW rowlock.v_recovering IS 'Partitions that wait for a leader after PostgreSQL was rolled back or rebuilt.';


--
-- Name: COLUMN v_recovering.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_recovering.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_recovering.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_recovering.partition IS 'The partition.';


--
-- Name: COLUMN v_recovering.replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_recovering.replicas IS 'As in `v_partitions`.';


--
-- Name: COLUMN v_recovering.reported; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_recovering.reported IS 'The replicas that have reported the end of their log.';


--
-- Name: COLUMN v_recovering.given_up; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_recovering.given_up IS 'The replicas that were excluded with `go_on_without`.';


--
-- Name: COLUMN v_recovering.waits_for; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_recovering.waits_for IS 'The nodes that must still report. This can include nodes outside `replicas`, to which the partition may have moved.';


--
-- Name: COLUMN v_recovering.topic_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_recovering.topic_id IS 'The topic''s id.';


--
-- Name: v_restored_topics; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_restored_topics WITH (security_barrier='true') AS
 SELECT t.name AS topic,
    to_timestamp(((((e.key[2])::bigint)::numeric / 1000.0))::double precision) AS restored_at,
    (string_to_array(e.value[1], ','::text))::bigint[] AS end_offsets
   FROM (rowlock.entry e
     JOIN rowlock.topic t ON (((t.topic_id)::text = e.key[1])))
  WHERE (e.kind = 'restored-topic'::text);


--
-- Name: VIEW v_restored_topics; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_restored_topics IS 'One row for each topic and each restore from the bucket.';


--
-- Name: COLUMN v_restored_topics.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_restored_topics.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_restored_topics.restored_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_restored_topics.restored_at IS 'The time of the restore.';


--
-- Name: COLUMN v_restored_topics.end_offsets; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_restored_topics.end_offsets IS 'The end of the restored records in each partition. The largest `bigint` for a mirror topic, because its link continues to copy.';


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

COMMENT ON VIEW rowlock.v_restored_transactions IS 'One row for each partition in which a transaction was open when PostgreSQL was rolled back or rebuilt.';


--
-- Name: COLUMN v_restored_transactions.transactional_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_restored_transactions.transactional_id IS 'Null if the restored database does not know the producer.';


--
-- Name: COLUMN v_restored_transactions.producer_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_restored_transactions.producer_id IS 'The producer id of the records.';


--
-- Name: COLUMN v_restored_transactions.producer_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_restored_transactions.producer_epoch IS 'Their producer epoch.';


--
-- Name: COLUMN v_restored_transactions.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_restored_transactions.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_restored_transactions.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_restored_transactions.partition IS 'The partition.';


--
-- Name: COLUMN v_restored_transactions.first_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_restored_transactions.first_offset IS 'The transaction''s first offset in this partition.';


--
-- Name: COLUMN v_restored_transactions.outcome; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_restored_transactions.outcome IS '`COMMITTED`, `ABORTED`, or `WAITING` until every partition has a leader.';


--
-- Name: COLUMN v_restored_transactions.possibly_partial; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_restored_transactions.possibly_partial IS 'Whether it was aborted in this partition. Its other partitions or its offsets may then have been committed.';


--
-- Name: COLUMN v_restored_transactions.restored_state; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_restored_transactions.restored_state IS 'The state of the transactional id in the restored database.';


--
-- Name: COLUMN v_restored_transactions.changed_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_restored_transactions.changed_at IS 'When the outcome was recorded.';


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

COMMENT ON VIEW rowlock.v_retention IS 'One row for each partition that holds data, as its leader last reported it. Leaders report changes after each retention check (`log.retention.check.interval.ms`).';


--
-- Name: COLUMN v_retention.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_retention.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_retention.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_retention.partition IS 'The partition.';


--
-- Name: COLUMN v_retention.log_start_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_retention.log_start_offset IS 'The first available offset.';


--
-- Name: COLUMN v_retention.segments; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_retention.segments IS 'The number of segments.';


--
-- Name: COLUMN v_retention.bytes; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_retention.bytes IS 'The size of all segments.';


--
-- Name: COLUMN v_retention.oldest_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_retention.oldest_offset IS 'The base offset of the oldest segment.';


--
-- Name: COLUMN v_retention.oldest_bytes; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_retention.oldest_bytes IS 'The size of the oldest segment.';


--
-- Name: COLUMN v_retention.oldest_until; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_retention.oldest_until IS 'The newest timestamp in the oldest segment; null if it has none.';


--
-- Name: COLUMN v_retention.retention_ms; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_retention.retention_ms IS 'The time limit in effect on the leader; -1 means no limit.';


--
-- Name: COLUMN v_retention.retention_bytes; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_retention.retention_bytes IS 'The size limit in effect on the leader; -1 means no limit.';


--
-- Name: COLUMN v_retention.due_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_retention.due_at IS 'When the oldest segment expires. Null without a time limit, if that segment is empty or has no timestamp, or if `cleanup.policy` does not include `delete`.';


--
-- Name: COLUMN v_retention.bytes_over; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_retention.bytes_over IS 'The bytes above `retention_bytes`. Null without a size limit, or if `cleanup.policy` does not include `delete`.';


--
-- Name: COLUMN v_retention.reported_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_retention.reported_at IS 'The time of the report.';


--
-- Name: v_roll_call; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_roll_call AS
 SELECT roll_call.started_at AS server_started_at,
    roll_call.waits_for,
    roll_call.waits_until,
    roll_call.given_up
   FROM rowlock.roll_call
  WHERE (EXISTS ( SELECT
           FROM rowlock.node_lease
          WHERE ((node_lease.node_id = ANY (roll_call.waits_for)) AND (node_lease.roll_call_epoch = node_lease.broker_epoch))));


--
-- Name: VIEW v_roll_call; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_roll_call IS 'One row while a consistency check waits for nodes.';


--
-- Name: COLUMN v_roll_call.server_started_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_roll_call.server_started_at IS 'When this PostgreSQL server started.';


--
-- Name: COLUMN v_roll_call.waits_for; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_roll_call.waits_for IS 'The nodes that have not responded.';


--
-- Name: COLUMN v_roll_call.waits_until; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_roll_call.waits_until IS 'When the check stops waiting; null if it waits for every node.';


--
-- Name: COLUMN v_roll_call.given_up; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_roll_call.given_up IS 'The nodes that were excluded with `go_on_without`.';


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

COMMENT ON VIEW rowlock.v_share_partitions IS 'One row for each share group and partition. Share groups commit no offsets, so they are not in `v_lag`.';


--
-- Name: COLUMN v_share_partitions.group_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_share_partitions.group_id IS 'The share group.';


--
-- Name: COLUMN v_share_partitions.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_share_partitions.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_share_partitions.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_share_partitions.partition IS 'The partition.';


--
-- Name: COLUMN v_share_partitions.start_offset; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_share_partitions.start_offset IS 'The first record that is neither acknowledged nor archived. Null until the leader has applied `share.auto.offset.reset`.';


--
-- Name: COLUMN v_share_partitions.completed_records; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_share_partitions.completed_records IS 'The acknowledged and archived offsets after the start offset.';


--
-- Name: COLUMN v_share_partitions.high_watermark; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_share_partitions.high_watermark IS 'As in `v_lag`.';


--
-- Name: COLUMN v_share_partitions.lag; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_share_partitions.lag IS '`high_watermark` minus `start_offset` and `completed_records`, and at least 0. Includes acquired records. Null without a start offset or a report.';


--
-- Name: COLUMN v_share_partitions.updated_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_share_partitions.updated_at IS 'When the state was last written.';


--
-- Name: COLUMN v_share_partitions.reported_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_share_partitions.reported_at IS 'When the high watermark was reported.';


--
-- Name: COLUMN v_share_partitions.topic_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_share_partitions.topic_id IS 'The topic''s id.';


--
-- Name: COLUMN v_share_partitions.beyond_end; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_share_partitions.beyond_end IS 'As in `v_lag`, for the start offset.';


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
-- Name: v_topic_restores; Type: VIEW; Schema: rowlock; Owner: -
--

CREATE VIEW rowlock.v_topic_restores AS
 SELECT t.name AS topic,
    t.topic_id,
    (origin.origin[1])::uuid AS former_topic_id,
    to_timestamp(((((origin.origin[2])::bigint)::numeric / 1000.0))::double precision) AS restored_at,
    (origin.origin[5:])::bigint[] AS end_offsets
   FROM ((rowlock.topic t
     JOIN rowlock.config c ON (((c.kind = 'topic'::text) AND (c.name = t.name) AND (c.key = 'rowlock.link.restored'::text))))
     CROSS JOIN LATERAL string_to_array(c.value, ','::text) origin(origin))
  ORDER BY t.name;


--
-- Name: VIEW v_topic_restores; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON VIEW rowlock.v_topic_restores IS 'One row for each topic that `rowlock topic restore` has created.';


--
-- Name: COLUMN v_topic_restores.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topic_restores.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_topic_restores.topic_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topic_restores.topic_id IS 'Its new id.';


--
-- Name: COLUMN v_topic_restores.former_topic_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topic_restores.former_topic_id IS 'Its id in the backup.';


--
-- Name: COLUMN v_topic_restores.restored_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topic_restores.restored_at IS 'The time of the restore.';


--
-- Name: COLUMN v_topic_restores.end_offsets; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topic_restores.end_offsets IS 'The offset after each partition''s last restored record.';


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

COMMENT ON VIEW rowlock.v_topics IS 'One row for each topic.';


--
-- Name: COLUMN v_topics.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topics.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_topics.topic_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topics.topic_id IS 'The topic''s id.';


--
-- Name: COLUMN v_topics.internal; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topics.internal IS 'Whether clients see it as an internal topic.';


--
-- Name: COLUMN v_topics.partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topics.partitions IS 'The number of partitions.';


--
-- Name: COLUMN v_topics.replication_factor; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topics.replication_factor IS 'The largest replica count among its partitions, without replicas that a reassignment is adding.';


--
-- Name: COLUMN v_topics.leaderless; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topics.leaderless IS 'The partitions without a leader.';


--
-- Name: COLUMN v_topics.under_replicated; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topics.under_replicated IS 'The partitions whose ISR is smaller than their replica count, counted in the same way.';


--
-- Name: COLUMN v_topics.settings; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topics.settings IS 'The topic''s own settings, by name.';


--
-- Name: COLUMN v_topics.created_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topics.created_at IS 'When it was created.';


--
-- Name: COLUMN v_topics.sealed; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_topics.sealed IS 'Whether `rowlock link seal` has stopped its writes.';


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

COMMENT ON VIEW rowlock.v_transactions IS 'One row for each open transaction, oldest first. A decided transaction stays until about 1 s after its markers are replicated.';


--
-- Name: COLUMN v_transactions.transactional_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_transactions.transactional_id IS 'The producer''s `transactional.id`.';


--
-- Name: COLUMN v_transactions.transaction_number; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_transactions.transaction_number IS 'The transaction''s sequence number within that id.';


--
-- Name: COLUMN v_transactions.state; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_transactions.state IS '`Ongoing`, or after the decision `PrepareCommit` or `PrepareAbort`.';


--
-- Name: COLUMN v_transactions.started_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_transactions.started_at IS 'When the transaction began, by the coordinator''s clock.';


--
-- Name: COLUMN v_transactions.age; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_transactions.age IS 'The time since then.';


--
-- Name: COLUMN v_transactions.timeout; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_transactions.timeout IS 'The age at which the coordinator aborts it.';


--
-- Name: COLUMN v_transactions.partitions; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_transactions.partitions IS 'Its partitions, such as `orders-3`, except those of deleted topics.';


--
-- Name: COLUMN v_transactions.groups; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_transactions.groups IS 'The groups for which it has pending offsets.';


--
-- Name: COLUMN v_transactions.producer_id; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_transactions.producer_id IS 'The current producer id of the transactional id.';


--
-- Name: COLUMN v_transactions.producer_epoch; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_transactions.producer_epoch IS 'Its current epoch, which a decision may have bumped.';


--
-- Name: COLUMN v_transactions.coordinator; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_transactions.coordinator IS 'The node that coordinates it, or null.';


--
-- Name: COLUMN v_transactions.abort_requested_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_transactions.abort_requested_at IS 'When `abort_transaction` was called for it, or null.';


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

COMMENT ON VIEW rowlock.v_under_replicated IS 'Partitions that lack an in-sync replica or a leader. Replicas that a reassignment is adding do not count as missing.';


--
-- Name: COLUMN v_under_replicated.topic; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_under_replicated.topic IS 'The topic''s name.';


--
-- Name: COLUMN v_under_replicated.partition; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_under_replicated.partition IS 'The partition.';


--
-- Name: COLUMN v_under_replicated.leader; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_under_replicated.leader IS 'The leader''s node id; null without a leader.';


--
-- Name: COLUMN v_under_replicated.replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_under_replicated.replicas IS 'As in `v_partitions`.';


--
-- Name: COLUMN v_under_replicated.in_sync_replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_under_replicated.in_sync_replicas IS 'The ISR.';


--
-- Name: COLUMN v_under_replicated.missing; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_under_replicated.missing IS 'The number of replicas, without those being added, minus the size of the ISR.';


--
-- Name: COLUMN v_under_replicated.min_in_sync; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_under_replicated.min_in_sync IS 'The `min.insync.replicas` that the leader last recorded. With a smaller ISR, the high watermark does not advance.';


--
-- Name: COLUMN v_under_replicated.standby_replicas; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_under_replicated.standby_replicas IS 'The eligible leader replicas (ELR): outside the ISR, but with all records below the high watermark.';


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

COMMENT ON VIEW rowlock.v_users IS 'One row for each SCRAM credential of a user. Salts and keys are not shown.';


--
-- Name: COLUMN v_users.username; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_users.username IS 'The user''s name.';


--
-- Name: COLUMN v_users.mechanism; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_users.mechanism IS '`SCRAM-SHA-256` or `SCRAM-SHA-512`.';


--
-- Name: COLUMN v_users.iterations; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_users.iterations IS 'The iteration count of the key derivation.';


--
-- Name: COLUMN v_users.changed_at; Type: COMMENT; Schema: rowlock; Owner: -
--

COMMENT ON COLUMN rowlock.v_users.changed_at IS 'When the credential was last set.';


--
-- Data for Name: abort_request; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: change; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.change VALUES (1, '{1}', '{}', '{}', false, '2027-01-04 19:06:44.684861+00', false, '{}', false, '617f6236-3b59-4095-9555-26f68b7f1875', '{balancer-default,cluster-secret,feature,node-features}', '\x01', '{"{\"balancer-default\",\"enabled\"}","{\"cluster-secret\",\"current\"}","{\"feature\",\"rowlock.journal.version\"}","{\"feature\",\"rowlock.balancer.version\"}","{\"feature\",\"group.version\"}","{\"feature\",\"rowlock.slot.version\"}","{\"feature\",\"rowlock.full.disk.version\"}","{\"feature\",\"rowlock.recovery.version\"}","{\"feature\",\"share.version\"}","{\"feature\",\"rowlock.object.storage.version\"}","{\"feature\",\"streams.version\"}","{\"feature\",\"rowlock.client.metrics.version\"}","{\"feature\",\"rowlock.outbox.version\"}","{\"feature\",\"rowlock.secret.rotation.version\"}","{\"feature\",\"transaction.version\"}","{\"feature\",\"rowlock.delegation.token.version\"}","{\"feature\",\"rowlock.sink.version\"}","{\"feature\",\"rowlock.security.version\"}","{\"feature\",\"rowlock.topic.config.version\"}","{\"feature\",\"rowlock.backup.problem.version\"}","{\"feature\",\"rowlock.schema.validation.version\"}","{\"feature\",\"rowlock.link.version\"}","{\"feature\",\"rowlock.declaration.version\"}","{\"feature\",\"rowlock.consumer.version\"}","{\"feature\",\"rowlock.continued.topic.version\"}","{\"node-features\",\"1\"}"}');
INSERT INTO rowlock.change VALUES (2, '{}', '{5d3a51d9-c306-45ec-bb7a-aebe9a7852cc}', '{}', false, '2027-01-04 19:06:46.706591+00', false, '{}', false, 'bb7c6c9a-a17a-4ebf-a6e5-5cb42591c965', '{}', '\x01', '{}');
INSERT INTO rowlock.change VALUES (3, '{}', '{5f4cbe32-0c28-4325-88ae-97e8f1403c66}', '{}', false, '2027-01-04 19:06:46.781788+00', false, '{}', false, '85878b8a-862f-44fe-ab82-54dcaf787d34', '{}', '\x01', '{}');
INSERT INTO rowlock.change VALUES (4, '{}', '{}', '{}', false, '2027-01-04 19:06:46.880382+00', false, '{}', false, '4c303fbf-8789-4520-be13-1605a03c5e41', '{}', '\x01', '{}');
INSERT INTO rowlock.change VALUES (5, '{}', '{5d3a51d9-c306-45ec-bb7a-aebe9a7852cc}', '{}', false, '2027-01-04 19:06:55.181224+00', false, '{}', false, '52394a87-89f7-4e80-8813-cb0dd1b5f17f', '{}', '\x01', '{}');
INSERT INTO rowlock.change VALUES (6, '{}', '{}', '{5d3a51d9-c306-45ec-bb7a-aebe9a7852cc}', false, '2027-01-04 19:06:55.228135+00', false, '{}', false, '2491c1a1-6721-4a86-8051-2f49142b013f', '{deleted-name}', '\x01', '{"{\"deleted-name\",\"continued\"}"}');


--
-- Data for Name: cluster; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.cluster VALUES (1, 'yCG86JiATmyovvAsN9Z1xg', 6, 1, 'dba7605d-6d7c-42da-8668-70f684a02597', 0);


--
-- Data for Name: committed_offset; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.committed_offset VALUES ('shipping', '5f4cbe32-0c28-4325-88ae-97e8f1403c66', 0, 1, -1, 'rowlock-keep', '2027-01-04 19:06:47.1058+00', NULL, 1, '2027-01-04 19:06:47.1058+00', NULL, NULL);


--
-- Data for Name: config; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.config VALUES ('topic', 'held', 'retention.ms', '-1', '2027-01-04 19:06:46.779903+00');
INSERT INTO rowlock.config VALUES ('topic', 'held', 'message.timestamp.after.max.ms', '9223372036854775807', '2027-01-04 19:06:46.779928+00');
INSERT INTO rowlock.config VALUES ('topic', 'held', 'retention.consumers', 'shipping', '2027-01-04 19:06:46.779933+00');


--
-- Data for Name: consumer_group; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.consumer_group VALUES ('shipping', 46, 'Empty', '2027-01-04 19:06:47.018868+00', NULL, 0, NULL, NULL, NULL, 'classic', NULL, NULL, NULL, NULL);


--
-- Data for Name: consumer_position; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: consumer_status; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.consumer_status VALUES ('5d3a51d9-c306-45ec-bb7a-aebe9a7852cc', 'billing', 'position', 'shop', 'billing', false, '', false, 0, 1799089607136, 0, 0, 0, -1, -1, 0, 0, 0, '{0,3,3,-1,-1,0}');
INSERT INTO rowlock.consumer_status VALUES ('5d3a51d9-c306-45ec-bb7a-aebe9a7852cc', 'shipping', 'group', '', 'shipping', false, '', false, 0, 1799089607018, 0, 2, 0, 4102444800000, -1, 0, 0, 0, '{0,1,1,0,-1,0}');
INSERT INTO rowlock.consumer_status VALUES ('5f4cbe32-0c28-4325-88ae-97e8f1403c66', 'shipping', 'group', '', 'shipping', true, '', false, 0, 1799089607105, 0, 2, 0, 4102444800000, -1, 0, 0, 0, '{0,1,1,0,-1,0}');
INSERT INTO rowlock.consumer_status VALUES ('5f4cbe32-0c28-4325-88ae-97e8f1403c66', 'work', 'inbox', 'shop', 'work', false, '', true, 0, -1, 0, 0, 0, -1, -1, 0, 0, 0, '{0,3,3,-1,-1,0}');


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
-- Data for Name: deleted_offset; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.deleted_offset VALUES ('5d3a51d9-c306-45ec-bb7a-aebe9a7852cc', 'shipping', 0, 'COMMITTED', 1, 'rowlock-keep', NULL);


--
-- Data for Name: deleted_topic; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.deleted_topic VALUES ('5d3a51d9-c306-45ec-bb7a-aebe9a7852cc', '2027-01-04 19:06:55.222823+00', '{}', '{}');


--
-- Data for Name: deposition; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: displaced_replica; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: entry; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.entry VALUES ('balancer-default', '{enabled}', '{}', '2027-01-04 19:06:44.621135+00');
INSERT INTO rowlock.entry VALUES ('node-features', '{1}', '{1,AUTO,group.version=1,rowlock.backup.problem.version=1,rowlock.balancer.version=1,rowlock.client.metrics.version=1,rowlock.consumer.version=1,rowlock.continued.topic.version=1,rowlock.declaration.version=1,rowlock.delegation.token.version=1,rowlock.full.disk.version=1,rowlock.journal.version=2,rowlock.link.version=1,rowlock.object.storage.version=1,rowlock.outbox.version=1,rowlock.recovery.version=1,rowlock.schema.validation.version=1,rowlock.secret.rotation.version=1,rowlock.security.version=1,rowlock.sink.version=1,rowlock.slot.version=1,rowlock.topic.config.version=1,share.version=2,streams.version=1,transaction.version=2}', '2027-01-04 19:06:44.621724+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.journal.version}', '{2}', '2027-01-04 19:06:44.622209+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.balancer.version}', '{1}', '2027-01-04 19:06:44.622225+00');
INSERT INTO rowlock.entry VALUES ('feature', '{group.version}', '{1}', '2027-01-04 19:06:44.622249+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.slot.version}', '{1}', '2027-01-04 19:06:44.622277+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.full.disk.version}', '{1}', '2027-01-04 19:06:44.622284+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.recovery.version}', '{1}', '2027-01-04 19:06:44.62229+00');
INSERT INTO rowlock.entry VALUES ('feature', '{share.version}', '{2}', '2027-01-04 19:06:44.622301+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.object.storage.version}', '{1}', '2027-01-04 19:06:44.622307+00');
INSERT INTO rowlock.entry VALUES ('feature', '{streams.version}', '{1}', '2027-01-04 19:06:44.622312+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.client.metrics.version}', '{1}', '2027-01-04 19:06:44.622317+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.outbox.version}', '{1}', '2027-01-04 19:06:44.622323+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.secret.rotation.version}', '{1}', '2027-01-04 19:06:44.622328+00');
INSERT INTO rowlock.entry VALUES ('feature', '{transaction.version}', '{2}', '2027-01-04 19:06:44.622334+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.delegation.token.version}', '{1}', '2027-01-04 19:06:44.622339+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.sink.version}', '{1}', '2027-01-04 19:06:44.622344+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.security.version}', '{1}', '2027-01-04 19:06:44.62235+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.topic.config.version}', '{1}', '2027-01-04 19:06:44.622355+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.backup.problem.version}', '{1}', '2027-01-04 19:06:44.62236+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.schema.validation.version}', '{1}', '2027-01-04 19:06:44.622369+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.link.version}', '{1}', '2027-01-04 19:06:44.622375+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.declaration.version}', '{1}', '2027-01-04 19:06:44.622381+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.consumer.version}', '{1}', '2027-01-04 19:06:44.622386+00');
INSERT INTO rowlock.entry VALUES ('feature', '{rowlock.continued.topic.version}', '{1}', '2027-01-04 19:06:44.622391+00');
INSERT INTO rowlock.entry VALUES ('cluster-secret', '{current}', '{8DxTQBkvPfSeZwV12Ny9IjGSZgS95I3NeWj4MmCoaqY=}', '2027-01-04 19:06:44.622685+00');
INSERT INTO rowlock.entry VALUES ('deleted-name', '{continued}', '{5d3a51d9-c306-45ec-bb7a-aebe9a7852cc,1799089615175,0,"1,3"}', '2027-01-04 19:06:55.227267+00');


--
-- Data for Name: flyway_schema_history; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.flyway_schema_history VALUES (0, NULL, '<< Flyway Schema Creation >>', 'SCHEMA', '"rowlock"', NULL, 'postgres', '2027-01-04 19:06:43.646136', 0, true);
INSERT INTO rowlock.flyway_schema_history VALUES (1, '1', 'cluster metadata', 'SQL', 'db/migration/V1__cluster_metadata.sql', 2114652267, 'postgres', '2027-01-04 19:06:43.684434', 30, true);
INSERT INTO rowlock.flyway_schema_history VALUES (2, '2', 'groups', 'SQL', 'db/migration/V2__groups.sql', -815659835, 'postgres', '2027-01-04 19:06:43.74037', 15, true);
INSERT INTO rowlock.flyway_schema_history VALUES (3, '3', 'progress and group views', 'SQL', 'db/migration/V3__progress_and_group_views.sql', 74420765, 'postgres', '2027-01-04 19:06:43.77086', 11, true);
INSERT INTO rowlock.flyway_schema_history VALUES (4, '4', 'slot tenure', 'SQL', 'db/migration/V4__slot_tenure.sql', -1438994166, 'postgres', '2027-01-04 19:06:43.812014', 2, true);
INSERT INTO rowlock.flyway_schema_history VALUES (5, '5', 'retention', 'SQL', 'db/migration/V5__retention.sql', -1805616666, 'postgres', '2027-01-04 19:06:43.8232', 4, true);
INSERT INTO rowlock.flyway_schema_history VALUES (6, '6', 'settings at run time', 'SQL', 'db/migration/V6__settings_at_run_time.sql', -1836622465, 'postgres', '2027-01-04 19:06:43.837359', 3, true);
INSERT INTO rowlock.flyway_schema_history VALUES (7, '7', 'several nodes', 'SQL', 'db/migration/V7__several_nodes.sql', -1062797242, 'postgres', '2027-01-04 19:06:43.845886', 12, true);
INSERT INTO rowlock.flyway_schema_history VALUES (8, '8', 'offline replicas', 'SQL', 'db/migration/V8__offline_replicas.sql', -1083029707, 'postgres', '2027-01-04 19:06:43.865464', 2, true);
INSERT INTO rowlock.flyway_schema_history VALUES (9, '9', 'reassignments', 'SQL', 'db/migration/V9__reassignments.sql', -1926636671, 'postgres', '2027-01-04 19:06:43.873062', 3, true);
INSERT INTO rowlock.flyway_schema_history VALUES (10, '10', 'drain plan', 'SQL', 'db/migration/V10__drain_plan.sql', -1861952331, 'postgres', '2027-01-04 19:06:43.881579', 2, true);
INSERT INTO rowlock.flyway_schema_history VALUES (11, '11', 'standby replicas', 'SQL', 'db/migration/V11__standby_replicas.sql', 2056853675, 'postgres', '2027-01-04 19:06:43.888093', 2, true);
INSERT INTO rowlock.flyway_schema_history VALUES (12, '12', 'older than before', 'SQL', 'db/migration/V12__older_than_before.sql', -1096109906, 'postgres', '2027-01-04 19:06:43.893904', 12, true);
INSERT INTO rowlock.flyway_schema_history VALUES (13, '13', 'moved before it was lost', 'SQL', 'db/migration/V13__moved_before_it_was_lost.sql', -1492195065, 'postgres', '2027-01-04 19:06:43.911518', 4, true);
INSERT INTO rowlock.flyway_schema_history VALUES (14, '14', 'silent leaders', 'SQL', 'db/migration/V14__silent_leaders.sql', -2143985296, 'postgres', '2027-01-04 19:06:43.920635', 2, true);
INSERT INTO rowlock.flyway_schema_history VALUES (15, '15', 'not without a living node', 'SQL', 'db/migration/V15__not_without_a_living_node.sql', 1599679939, 'postgres', '2027-01-04 19:06:43.926064', 1, true);
INSERT INTO rowlock.flyway_schema_history VALUES (16, '16', 'announce changes', 'SQL', 'db/migration/V16__announce_changes.sql', -315775220, 'postgres', '2027-01-04 19:06:43.931446', 1, true);


--
-- Data for Name: flyway_schema_history_2; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.flyway_schema_history_2 VALUES (1, '16', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'postgres', '2027-01-04 19:06:43.998301', 0, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (2, '17', 'displaced replicas', 'SQL', 'db/migration/V17__displaced_replicas.sql', -1542299992, 'postgres', '2027-01-04 19:06:44.027226', 2, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (3, '18', 'feature levels', 'SQL', 'db/migration/V18__feature_levels.sql', 697972985, 'postgres', '2027-01-04 19:06:44.03385', 7, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (4, '19', 'users', 'SQL', 'db/migration/V19__users.sql', 47580146, 'postgres', '2027-01-04 19:06:44.044982', 1, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (5, '20', 'acls', 'SQL', 'db/migration/V20__acls.sql', 1195662440, 'postgres', '2027-01-04 19:06:44.057628', 2, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (6, '21', 'quotas', 'SQL', 'db/migration/V21__quotas.sql', 29815700, 'postgres', '2027-01-04 19:06:44.063514', 1, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (7, '22', 'confirm access rights', 'SQL', 'db/migration/V22__confirm_access_rights.sql', -1099266381, 'postgres', '2027-01-04 19:06:44.067115', 1, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (8, '23', 'fencings', 'SQL', 'db/migration/V23__fencings.sql', -1698730508, 'postgres', '2027-01-04 19:06:44.071076', 1, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (9, '24', 'transactions', 'SQL', 'db/migration/V24__transactions.sql', -1315949757, 'postgres', '2027-01-04 19:06:44.074345', 6, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (10, '25', 'restored transactions', 'SQL', 'db/migration/V25__restored_transactions.sql', 657015284, 'postgres', '2027-01-04 19:06:44.083935', 5, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (11, '26', 'outbox', 'SQL', 'db/migration/V26__outbox.sql', -1236402053, 'postgres', '2027-01-04 19:06:44.091964', 12, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (12, '27', 'positions', 'SQL', 'db/migration/V27__positions.sql', 1971818725, 'postgres', '2027-01-04 19:06:44.110456', 13, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (13, '28', 'transaction operations', 'SQL', 'db/migration/V28__transaction_operations.sql', -1960579982, 'postgres', '2027-01-04 19:06:44.13057', 3, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (14, '29', 'large clusters', 'SQL', 'db/migration/V29__large_clusters.sql', -68890341, 'postgres', '2027-01-04 19:06:44.136438', 2, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (15, '30', 'epoch groups', 'SQL', 'db/migration/V30__epoch_groups.sql', 1126328548, 'postgres', '2027-01-04 19:06:44.141546', 4, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (16, '31', 'share state', 'SQL', 'db/migration/V31__share_state.sql', 1189371106, 'postgres', '2027-01-04 19:06:44.148068', 3, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (17, '32', 'group operations', 'SQL', 'db/migration/V32__group_operations.sql', -658977866, 'postgres', '2027-01-04 19:06:44.154477', 3, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (18, '33', 'schema registry', 'SQL', 'db/migration/V33__schema_registry.sql', -2144784624, 'postgres', '2027-01-04 19:06:44.160984', 5, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (19, '34', 'schema guids', 'SQL', 'db/migration/V34__schema_guids.sql', -1638736619, 'postgres', '2027-01-04 19:06:44.169415', 0, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (20, '35', 'record limits and offsets beyond end', 'SQL', 'db/migration/V35__record_limits_and_offsets_beyond_end.sql', 1157929686, 'postgres', '2027-01-04 19:06:44.171745', 8, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (21, '36', 'typed keys and values', 'SQL', 'db/migration/V36__typed_keys_and_values.sql', -344270488, 'postgres', '2027-01-04 19:06:44.184188', 1, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (22, '37', 'produce many', 'SQL', 'db/migration/V37__produce_many.sql', -821731852, 'postgres', '2027-01-04 19:06:44.18818', 3, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (23, '38', 'cluster links', 'SQL', 'db/migration/V38__cluster_links.sql', 316888420, 'postgres', '2027-01-04 19:06:44.19469', 8, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (24, '39', 'backup', 'SQL', 'db/migration/V39__backup.sql', 682307000, 'postgres', '2027-01-04 19:06:44.206455', 1, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (25, '40', 'balancer', 'SQL', 'db/migration/V40__balancer.sql', 2062738956, 'postgres', '2027-01-04 19:06:44.209711', 1, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (26, '41', 'declarations', 'SQL', 'db/migration/V41__declarations.sql', -193179654, 'postgres', '2027-01-04 19:06:44.213032', 1, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (27, '43', 'scheduled records', 'SQL', 'db/migration/V43__scheduled_records.sql', -1272947731, 'postgres', '2027-01-04 19:06:44.216451', 15, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (28, '44', 'materialize', 'SQL', 'db/migration/V44__materialize.sql', 1555585224, 'postgres', '2027-01-04 19:06:44.236979', 5, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (29, '45', 'delegation tokens', 'SQL', 'db/migration/V45__delegation_tokens.sql', 1297842697, 'postgres', '2027-01-04 19:06:44.247268', 2, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (30, '46', 'restored topics', 'SQL', 'db/migration/V46__restored_topics.sql', 171173935, 'postgres', '2027-01-04 19:06:44.251334', 1, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (31, '47', 'relay cursor', 'SQL', 'db/migration/V47__relay_cursor.sql', -843827817, 'postgres', '2027-01-04 19:06:44.254707', 25, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (32, '48', 'lag without commits', 'SQL', 'db/migration/V48__lag_without_commits.sql', -301258299, 'postgres', '2027-01-04 19:06:44.288819', 5, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (33, '49', 'changed entry keys', 'SQL', 'db/migration/V49__changed_entry_keys.sql', -924207513, 'postgres', '2027-01-04 19:06:44.297892', 0, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (34, '50', 'roll call', 'SQL', 'db/migration/V50__roll_call.sql', -285478377, 'postgres', '2027-01-04 19:06:44.301473', 4, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (35, '51', 'deletion', 'SQL', 'db/migration/V51__deletion.sql', 1927437276, 'postgres', '2027-01-04 19:06:44.309908', 3, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (36, '52', 'inbox', 'SQL', 'db/migration/V52__inbox.sql', -644265753, 'postgres', '2027-01-04 19:06:44.315582', 16, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (37, '53', 'deleted offsets', 'SQL', 'db/migration/V53__deleted_offsets.sql', 1727343652, 'postgres', '2027-01-04 19:06:44.353715', 4, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (38, '54', 'truncated partitions', 'SQL', 'db/migration/V54__truncated_partitions.sql', -518892196, 'postgres', '2027-01-04 19:06:44.361112', 2, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (39, '55', 'former readers', 'SQL', 'db/migration/V55__former_readers.sql', -1022448219, 'postgres', '2027-01-04 19:06:44.36588', 2, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (40, '56', 'replica identity', 'SQL', 'db/migration/V56__replica_identity.sql', -263710967, 'postgres', '2027-01-04 19:06:44.369833', 0, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (41, '57', 'managed services', 'SQL', 'db/migration/V57__managed_services.sql', -474436795, 'postgres', '2027-01-04 19:06:44.372081', 1, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (42, '58', 'inbox attempts', 'SQL', 'db/migration/V58__inbox_attempts.sql', -797544338, 'postgres', '2027-01-04 19:06:44.376338', 5, true);
INSERT INTO rowlock.flyway_schema_history_2 VALUES (43, '59', 'consumers', 'SQL', 'db/migration/V59__consumers.sql', 67848717, 'postgres', '2027-01-04 19:06:44.384049', 6, true);


--
-- Data for Name: former_history; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: former_reader; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.former_reader VALUES ('continued', 'shipping', 'rowlock-keep', '2027-01-04 19:06:55.22539+00');


--
-- Data for Name: group_member; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: inbox; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: inbox_aside; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: inbox_record; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: inbox_replay; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: link_report; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: node; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.node VALUES (1, 1, '7a41429e-fa8d-4f95-8315-2ceec5d1e634', NULL, '2027-01-04 19:06:44.675625+00', 'ACTIVE');


--
-- Data for Name: node_endpoint; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.node_endpoint VALUES (1, 'peer', '127.0.0.1', 28665, 'PLAINTEXT');
INSERT INTO rowlock.node_endpoint VALUES (1, 'client', '127.0.0.1', 20263, 'PLAINTEXT');


--
-- Data for Name: node_lease; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.node_lease VALUES (1, 1, '2027-01-04 19:07:00.989032+00', '2027-01-04 19:06:54.989033+00', '2027-01-04 19:06:44.681555+00', false, 1);


--
-- Data for Name: outbox; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: outbox_batch; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: outbox_origin; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox_origin VALUES (true, 19254, '2027-01-04 19:05:02.342509+00');


--
-- Data for Name: outbox_parked; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: outbox_relay; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.outbox_relay VALUES (true, 'yCG86JiATmyovvAsN9Z1xg', 1, 2336070251717648346, '2027-01-04 19:05:02.342509+00', '2027-01-04 19:07:00.156803+00');


--
-- Data for Name: partition_progress; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.partition_progress VALUES ('5f4cbe32-0c28-4325-88ae-97e8f1403c66', 0, 0, 0, 3, '2027-01-04 19:06:49.763601+00');


--
-- Data for Name: partition_retention; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: pending_offset; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: position_fence; Type: TABLE DATA; Schema: rowlock; Owner: -
--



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



--
-- Data for Name: recovering_partition; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: refusal; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: registry_head; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.registry_head VALUES (true, 0, 0);


--
-- Data for Name: registry_schema; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: registry_settings; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: registry_version; Type: TABLE DATA; Schema: rowlock; Owner: -
--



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
-- Data for Name: role_group; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: roll_call; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.roll_call VALUES (true, '19254/19718/7727030572250918860', '00000001', '2027-01-04 19:05:02.342509+00', false, '{}', NULL, '{}', 'NONE');


--
-- Data for Name: scheduled; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: searched_node; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: share_partition; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: silence; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: sink; Type: TABLE DATA; Schema: rowlock; Owner: -
--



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
-- Data for Name: topic; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.topic VALUES ('5f4cbe32-0c28-4325-88ae-97e8f1403c66', 'held', false, '2027-01-04 19:06:46.77929+00');


--
-- Data for Name: topic_partition; Type: TABLE DATA; Schema: rowlock; Owner: -
--

INSERT INTO rowlock.topic_partition VALUES ('5f4cbe32-0c28-4325-88ae-97e8f1403c66', 0, 1, 0, 0, '{1}', '{1}', 3, NULL, '{}', NULL, NULL, 1, NULL);


--
-- Data for Name: transaction_writer; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Data for Name: unclean_election; Type: TABLE DATA; Schema: rowlock; Owner: -
--



--
-- Name: outbox_id; Type: SEQUENCE SET; Schema: rowlock; Owner: -
--

SELECT pg_catalog.setval('rowlock.outbox_id', 1, false);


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
-- Name: consumer_status consumer_status_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.consumer_status
    ADD CONSTRAINT consumer_status_pkey PRIMARY KEY (topic_id, name, kind, database);


--
-- Name: coordinator_slot coordinator_slot_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.coordinator_slot
    ADD CONSTRAINT coordinator_slot_pkey PRIMARY KEY (slot);


--
-- Name: deleted_topic deleted_topic_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.deleted_topic
    ADD CONSTRAINT deleted_topic_pkey PRIMARY KEY (topic_id);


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
-- Name: former_reader former_reader_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.former_reader
    ADD CONSTRAINT former_reader_pkey PRIMARY KEY (topic, group_id);


--
-- Name: group_member group_member_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.group_member
    ADD CONSTRAINT group_member_pkey PRIMARY KEY (group_id, place);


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
-- Name: position_fence position_fence_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.position_fence
    ADD CONSTRAINT position_fence_pkey PRIMARY KEY (group_id, topic);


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
-- Name: role_group role_group_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.role_group
    ADD CONSTRAINT role_group_pkey PRIMARY KEY (role_name);


--
-- Name: roll_call roll_call_pkey; Type: CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.roll_call
    ADD CONSTRAINT roll_call_pkey PRIMARY KEY (single);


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
-- Name: deleted_offset_group; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX deleted_offset_group ON rowlock.deleted_offset USING btree (group_id);


--
-- Name: deleted_offset_topic; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX deleted_offset_topic ON rowlock.deleted_offset USING btree (topic_id);


--
-- Name: flyway_schema_history_2_s_idx; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX flyway_schema_history_2_s_idx ON rowlock.flyway_schema_history_2 USING btree (success);


--
-- Name: flyway_schema_history_s_idx; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX flyway_schema_history_s_idx ON rowlock.flyway_schema_history USING btree (success);


--
-- Name: former_reader_group; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX former_reader_group ON rowlock.former_reader USING btree (group_id);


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
-- Name: scheduled_xact; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX scheduled_xact ON rowlock.scheduled USING btree (xact) WHERE (xact IS NOT NULL);


--
-- Name: share_partition_topic; Type: INDEX; Schema: rowlock; Owner: -
--

CREATE INDEX share_partition_topic ON rowlock.share_partition USING btree (topic_id);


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
-- Name: consumer_position check_fence; Type: TRIGGER; Schema: rowlock; Owner: -
--

CREATE TRIGGER check_fence AFTER INSERT ON rowlock.consumer_position FOR EACH ROW EXECUTE FUNCTION rowlock.position_check_fence();


--
-- Name: topic_partition record_unclean_election; Type: TRIGGER; Schema: rowlock; Owner: -
--

CREATE TRIGGER record_unclean_election AFTER UPDATE OF leader ON rowlock.topic_partition FOR EACH ROW WHEN (((new.leader <> COALESCE(old.leader, '-1'::integer)) AND (new.leader <> ALL ((old.in_sync_replicas || old.standby_replicas))))) EXECUTE FUNCTION rowlock.record_unclean_election();


--
-- Name: node require_declared_features; Type: TRIGGER; Schema: rowlock; Owner: -
--

CREATE TRIGGER require_declared_features BEFORE INSERT OR UPDATE OF broker_epoch ON rowlock.node FOR EACH ROW EXECUTE FUNCTION rowlock.require_declared_features();


--
-- Name: scheduled set_xact; Type: TRIGGER; Schema: rowlock; Owner: -
--

CREATE TRIGGER set_xact BEFORE UPDATE ON rowlock.scheduled FOR EACH ROW EXECUTE FUNCTION rowlock.set_xact();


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
-- Name: deleted_offset deleted_offset_topic_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.deleted_offset
    ADD CONSTRAINT deleted_offset_topic_id_fkey FOREIGN KEY (topic_id) REFERENCES rowlock.deleted_topic(topic_id) ON DELETE CASCADE;


--
-- Name: displaced_replica displaced_replica_topic_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.displaced_replica
    ADD CONSTRAINT displaced_replica_topic_id_fkey FOREIGN KEY (topic_id) REFERENCES rowlock.topic(topic_id) ON DELETE CASCADE;


--
-- Name: former_reader former_reader_group_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.former_reader
    ADD CONSTRAINT former_reader_group_id_fkey FOREIGN KEY (group_id) REFERENCES rowlock.consumer_group(group_id) ON DELETE CASCADE;


--
-- Name: group_member group_member_group_id_fkey; Type: FK CONSTRAINT; Schema: rowlock; Owner: -
--

ALTER TABLE ONLY rowlock.group_member
    ADD CONSTRAINT group_member_group_id_fkey FOREIGN KEY (group_id) REFERENCES rowlock.consumer_group(group_id) ON DELETE CASCADE;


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


--
-- Name: FUNCTION consume("group" text, topic text, partition integer, "offset" bigint, expected bigint, topic_id uuid, leader_epoch integer); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.consume("group" text, topic text, partition integer, "offset" bigint, expected bigint, topic_id uuid, leader_epoch integer) FROM PUBLIC;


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
-- Name: FUNCTION open_inbox(name text, topic text, max_attempts integer, backoff interval, dead_letter_topic text, from_group text, start_offsets bigint[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.open_inbox(name text, topic text, max_attempts integer, backoff interval, dead_letter_topic text, from_group text, start_offsets bigint[]) FROM PUBLIC;


--
-- Name: FUNCTION open_intake(topic text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.open_intake(topic text) FROM PUBLIC;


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


--
-- Name: FUNCTION produce_many(topic text, record_keys bytea[], record_values bytea[], headers jsonb[], partitions integer[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.produce_many(topic text, record_keys bytea[], record_values bytea[], headers jsonb[], partitions integer[]) FROM PUBLIC;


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


--
-- Name: FUNCTION session_may_read(resource_type text, resource_name text); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.session_may_read(resource_type text, resource_name text) FROM PUBLIC;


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


--
-- Name: FUNCTION table_store(sink_id bigint, statement text, p integer[], o bigint[], k bytea[], v bytea[], h text[], t bigint[], kj text[], vj text[]); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.table_store(sink_id bigint, statement text, p integer[], o bigint[], k bytea[], v bytea[], h text[], t bigint[], kj text[], vj text[]) FROM PUBLIC;


--
-- Name: FUNCTION table_unregister(target regclass); Type: ACL; Schema: rowlock; Owner: -
--

REVOKE ALL ON FUNCTION rowlock.table_unregister(target regclass) FROM PUBLIC;


--
-- PostgreSQL database dump complete
--


UPDATE rowlock.former_reader SET deleted_at = now();
