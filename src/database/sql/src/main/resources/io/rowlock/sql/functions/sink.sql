-- Sinks, which copy a topic into this database, and the intake of scheduled records.
-- The functions sink_* are the nodes'. Those with SECURITY DEFINER also serve the login of a table's owner, for that owner's sinks only.

CREATE OR REPLACE FUNCTION rowlock.check_sink_count() RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF (SELECT count(*) FROM rowlock.sink WHERE active) > 100 THEN
        RAISE EXCEPTION 'This database already has 100 sinks, which is the limit: remove one that rowlock.v_sinks lists'
            USING ERRCODE = 'program_limit_exceeded';
    END IF;
END
$$;

-- Whether a topic is older than a restore, a rebuild or a rollback of the cluster's database, which may have lost the topic's sinks.
CREATE OR REPLACE FUNCTION rowlock.may_have_lost_sinks(topic_name text) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF to_regclass('rowlock.cluster') IS NULL THEN
        RETURN false;
    END IF;
    RETURN EXISTS (SELECT FROM rowlock.v_restored_topics WHERE topic = topic_name)
        OR EXISTS (SELECT FROM rowlock.topic AS t JOIN rowlock.former_history AS h ON t.created_at <= h.ended_at WHERE t.name = topic_name);
END
$$;

CREATE OR REPLACE FUNCTION rowlock.intake_open(topic text, due_from timestamptz) RETURNS text
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    intake text := topic || '.scheduled';
    new_id bigint;
BEGIN
    PERFORM rowlock.check_access();
    PERFORM rowlock.check_topic_name(topic);
    PERFORM rowlock.check_topic_name(intake);
    INSERT INTO rowlock.sink (mode, topic, role_name, target_topic) VALUES ('intake', intake, session_user, intake_open.topic)
    ON CONFLICT (target_topic) DO NOTHING RETURNING id INTO new_id;
    IF FOUND AND due_from IS NOT NULL THEN
        INSERT INTO rowlock.intake_start VALUES (new_id, due_from, '{}');
    ELSIF FOUND AND rowlock.may_have_lost_sinks(intake) THEN
        RAISE EXCEPTION 'Topic "%" is older than a restore or a rebuild of this database, so its records may have been delivered. Call '
            'rowlock.reopen_intake(%, due_from) with the time at which the deliveries stopped, or with ''-infinity'' to deliver all',
            intake, quote_literal(topic) USING ERRCODE = 'object_not_in_prerequisite_state';
    END IF;
    PERFORM rowlock.check_creator(coalesce(s.owner_role, s.role_name), format('The intake "%s"', intake))
    FROM rowlock.sink AS s WHERE s.target_topic = intake_open.topic AND s.active;
    -- A node may have read records with the rights of the previous role. The new token rejects that write.
    UPDATE rowlock.sink AS s SET active = true, role_name = session_user, owner_role = DEFAULT, problem = NULL, token = (random() * 4e18)::bigint
    WHERE s.target_topic = intake_open.topic AND NOT s.active;
    PERFORM rowlock.check_sink_count();
    RETURN intake;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.open_intake(topic text) RETURNS text
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    SELECT rowlock.intake_open($1, NULL)
$$;
COMMENT ON FUNCTION rowlock.open_intake IS 'Lets producers schedule records for a topic, and returns the topic that they write to';

CREATE OR REPLACE FUNCTION rowlock.reopen_intake(topic text, due_from timestamptz) RETURNS text
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF NOT has_function_privilege(rowlock.acting_role(), 'rowlock.open_intake'::regproc, 'EXECUTE') THEN
        RAISE EXCEPTION 'Role "%" may not open an intake', rowlock.acting_role()
            USING ERRCODE = 'insufficient_privilege', HINT = 'The owner of the schema rowlock allows that with rowlock.grant_access.';
    ELSIF (due_from <= clock_timestamp()) IS NOT TRUE THEN
        RAISE EXCEPTION 'due_from is %, but must be in the past', quote_nullable(due_from) USING ERRCODE = 'invalid_parameter_value';
    END IF;
    RETURN rowlock.intake_open(topic, due_from);
END
$$;
COMMENT ON FUNCTION rowlock.reopen_intake IS 'Opens an intake that the database has lost, without the records that were due before a time';

-- The positions stay. Without them, opening the intake again would schedule its records a second time.
CREATE OR REPLACE FUNCTION rowlock.close_intake(topic text) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    closed rowlock.sink;
BEGIN
    PERFORM rowlock.check_access();
    UPDATE rowlock.sink SET active = false, problem = NULL WHERE target_topic = $1 AND active AND mode = 'intake' RETURNING * INTO closed;
    PERFORM rowlock.check_creator(coalesce(closed.owner_role, closed.role_name), format('The intake "%s"', closed.topic)) WHERE FOUND;
    RETURN FOUND;
END
$$;
COMMENT ON FUNCTION rowlock.close_intake IS 'Stops reading the intake of a topic. False if it is not open';

CREATE OR REPLACE FUNCTION rowlock.discard_sink_parked(id bigint) RETURNS boolean
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
    WITH parked AS (DELETE FROM rowlock.sink_parked AS p WHERE p.id = $1 RETURNING 1)
    SELECT EXISTS (SELECT FROM parked)
$$;
COMMENT ON FUNCTION rowlock.discard_sink_parked IS 'Deletes a record that a sink has parked';

-- It skips a row that an application has locked. The node reports again after its next read of the sinks.
CREATE OR REPLACE FUNCTION rowlock.sink_report(wanted_id bigint, new_problem text) RETURNS void
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
    UPDATE rowlock.sink SET problem = $2 WHERE id = (SELECT id FROM rowlock.sink WHERE id = $1 AND active FOR NO KEY UPDATE SKIP LOCKED)
$$;

CREATE OR REPLACE FUNCTION rowlock.retry_sink_parked(id bigint) RETURNS boolean
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
    WITH due AS (UPDATE rowlock.sink_parked AS p SET retry_at = now() WHERE p.id = $1 AND p.record_millis IS NOT NULL AND NOT p.is_replaced RETURNING 1),
    replaced AS (DELETE FROM rowlock.sink_parked AS p WHERE p.id = $1 AND p.is_replaced RETURNING 1)
    SELECT EXISTS (TABLE due UNION ALL TABLE replaced)
$$;
COMMENT ON FUNCTION rowlock.retry_sink_parked IS 'Makes a sink try a parked record again. False unless the row has a whole record';

CREATE OR REPLACE FUNCTION rowlock.sink_check_writer(wanted_id bigint) RETURNS void
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF NOT pg_has_role(session_user, current_user, 'MEMBER')
        AND NOT EXISTS (SELECT FROM rowlock.sink WHERE id = wanted_id AND as_owner AND role_name = session_user) THEN
        RAISE EXCEPTION 'Role "%" does not write the table of sink %', session_user, wanted_id USING ERRCODE = 'insufficient_privilege';
    END IF;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.sink_records(
    partitions integer[], offsets bigint[], record_keys bytea[], record_values bytea[], headers text[], times bigint[],
    key_json text[], value_json text[], reasons text[], messages text[])
RETURNS rowlock.sink_record[] LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN ARRAY(SELECT ROW(unnest(partitions), unnest(offsets), unnest(record_keys), unnest(record_values), unnest(headers), unnest(times),
        unnest(key_json), unnest(value_json), unnest(reasons), unnest(messages), false)::rowlock.sink_record);
END
$$;

-- The first step of each write. Returns null and changes nothing if the token differs, or if a record to retry has been discarded.
-- The compacted partitions lack offsets in the range that was read. They keep a tombstone for tombstone_ms.
CREATE OR REPLACE FUNCTION rowlock.sink_begin(
    wanted_id bigint, expected_token bigint, next_token bigint, read_topic_id uuid,
    partitions integer[], leader_epochs integer[], next_offsets bigint[], end_offsets bigint[],
    retried bigint[], compacted_partitions integer[], tombstone_ms bigint[])
RETURNS rowlock.sink LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '200ms' AS $$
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

-- The last step of each write. A retried row is deleted, unless its record is parked again. It then keeps its id and its age.
CREATE OR REPLACE FUNCTION rowlock.sink_park(wanted_id bigint, parked rowlock.sink_record[], retried bigint[]) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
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
