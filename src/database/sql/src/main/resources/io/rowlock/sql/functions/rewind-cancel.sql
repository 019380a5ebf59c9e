-- The results of rowlock.cancel, which a replay receives again. Two settings last for a consumer's transaction: rowlock.record has the group,
-- topic, partition and offset of its first record. rowlock.record_state is "cancelled" once it has stored a result, or "several" after more records.

-- Notes that the transaction processes this record. It has no SET clause, because every record pays for the call, and all callers have one.
CREATE OR REPLACE FUNCTION rowlock.replay_note_record(wanted_group text, wanted_topic text, wanted_partition integer, wanted_offset bigint)
RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    IF coalesce(current_setting('rowlock.record', true), '') = '' THEN
        RETURN set_config('rowlock.record', ARRAY[$1, $2, $3::text, $4::text]::text, true) IS NOT NULL;
    END IF;
    RETURN rowlock.replay_note_further_record();
END
$$;

-- With records-per-transaction, the method has already run for the further records.
CREATE OR REPLACE FUNCTION rowlock.replay_note_further_record() RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    noted text[];
BEGIN
    IF current_setting('rowlock.record_state', true) = 'cancelled' THEN
        noted := current_setting('rowlock.record');
        UPDATE rowlock.cancel_result SET is_alone = false
        WHERE (group_id, topic, partition, record_offset) = (noted[1], noted[2], noted[3]::integer, noted[4]::bigint)
            AND role_name = rowlock.acting_role();
    END IF;
    RETURN set_config('rowlock.record_state', 'several', true) IS NOT NULL;
END
$$;

-- Returns the result. A trigger's call needs none later, because it takes effect in a replay too.
CREATE OR REPLACE FUNCTION rowlock.replay_store_cancel(cancelled_id text, is_cancelled boolean) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    noted text[] := nullif(current_setting('rowlock.record', true), '');
    is_only_record boolean := current_setting('rowlock.record_state', true) IS DISTINCT FROM 'several';
BEGIN
    IF noted IS NOT NULL AND pg_trigger_depth() = 0 THEN
        INSERT INTO rowlock.cancel_result (group_id, topic, partition, record_offset, id, result, is_alone, role_name)
        VALUES (noted[1], noted[2], noted[3]::integer, noted[4]::bigint, cancelled_id, is_cancelled, is_only_record, rowlock.acting_role());
        PERFORM set_config('rowlock.record_state', 'cancelled', true) WHERE is_only_record;
    END IF;
    RETURN is_cancelled;
END
$$;

-- Returns the result of the same record. A replay can group records in other transactions, so the calls of a transaction with several
-- get the results of their id in the original order. Any role can set rowlock.record, so the results of other applications do not count.
CREATE OR REPLACE FUNCTION rowlock.replay_repeat_cancel(cancelled_id text) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    noted text[] := nullif(current_setting('rowlock.record', true), '');
    first_result boolean;
BEGIN
    UPDATE rowlock.cancel_result SET awaits_replay = false WHERE ctid = (SELECT coalesce(
        (SELECT ctid FROM rowlock.cancel_result
            WHERE (topic, partition, record_offset) = (noted[2], noted[3]::integer, noted[4]::bigint) AND is_alone
                AND (group_id = noted[1] AND id = cancelled_id AND awaits_replay AND rowlock.acts_for(role_name)) IS TRUE
            ORDER BY number LIMIT 1 FOR UPDATE),
        (SELECT ctid FROM rowlock.cancel_result
            WHERE id = cancelled_id AND topic = noted[2] AND group_id = noted[1] AND awaits_replay AND rowlock.acts_for(role_name)
            ORDER BY number LIMIT 1 FOR UPDATE),
        (SELECT ctid FROM rowlock.cancel_result
            WHERE id = cancelled_id AND group_id = noted[1] AND awaits_replay AND rowlock.acts_for(role_name)
            ORDER BY number LIMIT 1 FOR UPDATE)))
    RETURNING result INTO first_result;
    first_result := coalesce(first_result, (
        SELECT r.cancel_result FROM rowlock.position_replay AS r WHERE (r.group_id, r.topic, r.partition) = (noted[1], noted[2], noted[3]::integer)));
    IF first_result IS NULL THEN
        RAISE EXCEPTION 'The replay of group "%" cancels "%", but the first result of that call is unknown. Call rowlock.rewind again with '
            'cancel_result => true or false, which such calls then return', noted[1], cancelled_id
            USING ERRCODE = 'object_not_in_prerequisite_state',
                HINT = 'Results are missing if the record was processed before release 2.0, by another role, without this call, or with a deleted record.';
    END IF;
    RETURN first_result;
END
$$;
