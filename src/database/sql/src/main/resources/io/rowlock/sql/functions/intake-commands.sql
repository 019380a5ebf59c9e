-- How an intake schedules and cancels records. Clients with different partitioners put the commands of one id into different partitions,
-- which a node reads in any order. The table intake_command therefore keeps each command until the node has read all partitions past it.
-- Until then, timestamps order it against those of other partitions. A command that arrives afterwards is later, whatever its client's clock says.
--
-- The argument times has the time of this write, and the one before which all stored commands are settled. It is null if the order is certain.
-- The helpers have no SET clause, because each record pays for the call, and sink_store_commands has one.

-- Keeps a command, in place of the one that it outdates.
CREATE OR REPLACE FUNCTION rowlock.intake_keep(
    intake_id bigint, times bigint[], new_kind text, full_id text, r rowlock.sink_record, millis bigint, target integer)
RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    IF new_kind <> 'duplicate' THEN
        DELETE FROM rowlock.intake_command WHERE id = full_id COLLATE "C" AND kind = new_kind AND (kind = 'pending' OR partition = r.p);
    END IF;
    INSERT INTO rowlock.intake_command VALUES (intake_id, times[1], r.o, r.t, millis, r.p, target, new_kind, full_id)
    ON CONFLICT ON CONSTRAINT intake_command_pkey DO UPDATE SET kind = excluded.kind;
END
$$;

-- Schedules a record, unless a later cancellation has overtaken it. Returns false if another record has its id.
CREATE OR REPLACE FUNCTION rowlock.intake_schedule(
    intake rowlock.sink, times bigint[], full_id text, r rowlock.sink_record, millis bigint, target integer)
RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
    names text[];
    contents bytea[];
    bytes bigint := coalesce(octet_length(r.k), 0) + coalesce(octet_length(r.v), 0);
    is_stored boolean;
BEGIN
    IF times IS NOT NULL THEN
        IF EXISTS (SELECT FROM rowlock.intake_command WHERE id = full_id COLLATE "C" AND kind = 'cancel'
            AND (stored_millis >= times[2] AND CASE WHEN partition = r.p THEN record_offset > r.o ELSE record_millis > r.t END) IS TRUE) THEN
            RETURN true;
        END IF;
    END IF;
    IF r.h IS NOT NULL THEN
        SELECT * INTO names, contents FROM rowlock.outbox_headers(r.h::jsonb);
        bytes := bytes + (SELECT sum(2 + octet_length(n) + coalesce(octet_length(c), 0)) FROM unnest(names, contents) AS h (n, c));
    END IF;
    INSERT INTO rowlock.scheduled (id, due, size, partition, role_name, topic, key, value, header_keys, header_values, owner_role)
    VALUES (full_id, to_timestamp(millis / 1000) + millis % 1000 * interval '1 ms', bytes, target, intake.role_name, intake.target_topic,
        r.k, r.v, names, contents, intake.owner_role)
    ON CONFLICT ON CONSTRAINT scheduled_pkey DO NOTHING;
    is_stored := FOUND;
    IF times IS NOT NULL THEN
        PERFORM rowlock.intake_keep(intake.id, times, CASE WHEN is_stored THEN 'pending' ELSE 'duplicate' END, full_id, r, millis, target);
    END IF;
    RETURN is_stored;
END
$$;

-- Cancels the pending record, unless that has overtaken this cancellation.
CREATE OR REPLACE FUNCTION rowlock.intake_cancel(intake rowlock.sink, times bigint[], full_id text, r rowlock.sink_record) RETURNS void
LANGUAGE plpgsql AS $$
BEGIN
    IF times IS NOT NULL THEN
        PERFORM rowlock.intake_keep(intake.id, times, 'cancel', full_id, r, NULL, NULL);
        IF EXISTS (SELECT FROM rowlock.intake_command WHERE id = full_id COLLATE "C" AND kind = 'pending'
            AND (stored_millis >= times[2] AND partition <> r.p AND record_millis > r.t) IS TRUE) THEN
            RETURN;
        END IF;
    END IF;
    DELETE FROM rowlock.scheduled WHERE id = full_id COLLATE "C" AND topic = intake.target_topic;
END
$$;

-- A record may have been a duplicate only because one of these cancellations was unread. Returns how many are no longer parked.
CREATE OR REPLACE FUNCTION rowlock.intake_retry_duplicates(intake rowlock.sink, times bigint[], cancelled_ids text[])
RETURNS integer LANGUAGE plpgsql AS $$
DECLARE
    d record;
    resolved integer := 0;
BEGIN
    FOR d IN
        SELECT c.*, c.ctid AS place, p.id AS parked_id, ROW(p.partition, p.record_offset, p.key, p.value,
            -- The last two headers are those that sink_store_commands has added.
            nullif(p.headers::jsonb - -1 - -1, '[]'), p.record_millis, NULL, NULL, NULL, NULL, false)::rowlock.sink_record AS command
        FROM rowlock.intake_command AS c, LATERAL (
            SELECT * FROM rowlock.sink_parked
            WHERE (sink_id, partition, record_offset, record_millis) = (c.sink_id, c.partition, c.record_offset, c.record_millis)
                AND reason = 'DUPLICATE_ID' LIMIT 1 FOR UPDATE) AS p
        WHERE c.id = ANY (cancelled_ids COLLATE "C") AND c.kind = 'duplicate' AND (c.stored_millis >= times[2]) IS TRUE
        ORDER BY c.record_millis, c.partition, c.record_offset
    LOOP
        DELETE FROM rowlock.intake_command WHERE ctid = d.place;
        CONTINUE WHEN NOT FOUND;
        IF rowlock.intake_schedule(intake, ARRAY[d.stored_millis, times[2]], d.id, d.command, d.due_millis, d.target_partition) THEN
            DELETE FROM rowlock.sink_parked WHERE id = d.parked_id;
            resolved := resolved + 1;
        END IF;
    END LOOP;
    RETURN resolved;
END
$$;

-- A record without a due time is a cancellation. A target partition is null to partition by key. The node passes the times as the setting
-- rowlock.intake_times, because it also serves the functions of release 1.2.0.
-- Returns by how many records it has increased the parked ones, or null if sink_begin has rejected the write.
CREATE OR REPLACE FUNCTION rowlock.sink_store_commands(
    intake rowlock.sink, parked rowlock.sink_record[], retried bigint[],
    commands rowlock.sink_record[], ids text[], due_millis bigint[], target_partitions integer[])
RETURNS integer LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '200ms' SET enable_seqscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    times bigint[] := nullif(current_setting('rowlock.intake_times', true), '');
    start rowlock.intake_start := (SELECT s FROM rowlock.intake_start AS s WHERE sink_id = intake.id);
    c record;
    r rowlock.sink_record;
    duplicates rowlock.sink_record[] := '{}';
    cancelled_ids text[] := '{}';
BEGIN
    IF intake.id IS NULL THEN
        RETURN NULL;
    END IF;
    DELETE FROM rowlock.intake_command WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM rowlock.intake_command WHERE sink_id = intake.id AND stored_millis < times[2] ORDER BY stored_millis LIMIT 20000));
    FOR c IN
        SELECT *, intake.topic || coalesce('/' || own_id, '@' || gen_random_uuid()) AS id
        FROM (SELECT unnest(commands) AS command, unnest(ids) AS own_id, unnest(due_millis) AS millis, unnest(target_partitions) AS target) AS u
    LOOP
        r := c.command;
        IF c.millis IS NULL THEN
            PERFORM rowlock.intake_cancel(intake, times, c.id, r);
            cancelled_ids := array_append(cancelled_ids, c.id);
        ELSIF greatest(c.millis, r.t) < 1000 * date_part('epoch', start.due_from) AND r.p <> ALL (start.read_partitions) THEN
            -- The lost database has delivered it.
            CONTINUE;
        ELSIF NOT rowlock.intake_schedule(intake, CASE WHEN c.own_id IS NOT NULL THEN times END, c.id, r, c.millis, c.target) THEN
            duplicates := array_append(duplicates, ROW(r.p, r.o, r.k, r.v,
                coalesce(r.h, '[]')::jsonb || jsonb_build_object('key', 'rowlock-due', 'value', c.millis::text)
                    || jsonb_build_object('key', 'rowlock-schedule-id', 'value', c.own_id),
                r.t, NULL, NULL, 'DUPLICATE_ID', format('A record with the id "%s" is already scheduled', c.id), false)::rowlock.sink_record);
        END IF;
    END LOOP;
    IF start.sink_id IS NOT NULL THEN
        UPDATE rowlock.intake_start AS s SET read_partitions = s.read_partitions || p.reached FROM (
            SELECT array_agg(partition) AS reached FROM rowlock.sink_position
            WHERE sink_id = intake.id AND next_offset >= end_offset AND partition <> ALL (start.read_partitions)) AS p
        WHERE s.sink_id = intake.id AND p.reached IS NOT NULL;
    END IF;
    PERFORM rowlock.sink_park(intake.id, parked || duplicates, retried);
    RETURN greatest(0, cardinality(duplicates) - rowlock.intake_retry_duplicates(intake, times, cancelled_ids));
END
$$;
