-- Brings the functions' rights to their declared state. PostgreSQL lets PUBLIC execute a new function, and one from a dump without privileges.
-- Grants to named roles are the owner's choice, and stay.

DO $$
DECLARE
    callers_path text := pg_catalog.current_setting('search_path');
    -- These check their caller themselves, or run with the caller's rights.
    for_all name[] := '{
        check_topic_name, close_inbox, consume_or_raise, dematerialize, discard_inbox_record, drop_inbox, grant_inbox, inbox_problem, inbox_release,
        inbox_reserve, inbox_reserve_many, inbox_take_many, inbox_take_reserved, materialize, materialize_as_owner,
        publication_add, publication_backlog, publication_bind, publication_change, publication_check, publication_check_isolation, publication_check_key,
        publication_close, publication_columns, publication_continue, publication_copy, publication_is_loop, publication_is_own,
        publication_key_has_changed, publication_list, publication_lock, publication_missing_keys,
        publication_open, publication_prefix, publication_prune, publication_reject_truncate, publication_remove, publication_same_key, publication_set_role,
        publication_shape, publication_sql, publication_table, publication_triggers, publication_write, publish, publish_rows, unpublish,
        reopen_intake, replay_inbox, retry, retry_inbox_record, revoke_inbox, set_xact, sink_begin,
        sink_park, sink_records, sink_store_rows, sql_revision, table_add_guard, table_add_index, table_begin, table_check_copy, table_check_owner,
        table_confirm, table_continue, table_end, table_execute, table_guard, table_is_guard, table_is_trusted, table_key_type, table_last_retry, table_lock,
        table_lock_as_owner, table_marks, table_open, table_park, table_problem, table_release_name, table_report_outdated, table_resolve,
        table_schema_is_trusted, table_set_marks, table_statement, take, utf8_bytes,
        is_replaying, replay_admits_copy, replay_note_failure, replay_offsets, replay_poll, rewind}';
    -- The variants of these for other types call one that is SECURITY DEFINER.
    with_variants name[] := '{produce, produce_many, schedule}';
    -- These exist only in the cluster's database, and need rights on its tables.
    unchanged name[] := '{
        abort_transaction, announce_change, announce_slots, confirm_access_rights, drain_plan, go_on_without, incarnation, poll_hints,
        record_unclean_election, recover_without, require_declared_features, slot_of, start_roll_call}';
    change text;
BEGIN
    SET LOCAL search_path = pg_catalog, pg_temp;
    IF to_regclass('rowlock.cluster') IS NOT NULL AND has_schema_privilege('public', 'rowlock', 'USAGE')
        AND NOT has_function_privilege('public', 'rowlock.outbox_claim'::regproc, 'EXECUTE') THEN
        -- An operator has called grant_access('public'), which the start of a node must not undo.
        unchanged := unchanged || rowlock.access_functions();
    END IF;
    FOR change IN
        SELECT format(CASE WHEN is_for_all THEN 'GRANT EXECUTE ON FUNCTION %s TO PUBLIC' ELSE 'REVOKE ALL ON FUNCTION %s FROM PUBLIC' END, oid::regprocedure)
        FROM pg_proc, LATERAL (SELECT proname = ANY (for_all) OR proname = ANY (with_variants) AND NOT prosecdef AS is_for_all) AS declared
        WHERE pronamespace = 'rowlock'::regnamespace AND prokind = 'f' AND proname <> ALL (unchanged)
            AND is_for_all <> has_function_privilege('public', oid, 'EXECUTE')
        UNION ALL
        SELECT format('GRANT EXECUTE ON FUNCTION %s TO %s', added.oid::regprocedure, acl.grantee::regrole)
        FROM pg_proc AS added, pg_proc AS produce, aclexplode(produce.proacl) AS acl
        WHERE added.pronamespace = 'rowlock'::regnamespace AND added.prosecdef
            AND added.proname = ANY (nullif(current_setting('rowlock.new_functions', true), '')::name[])
            AND produce.oid = 'rowlock.produce(text, bytea, bytea, jsonb, integer)'::regprocedure AND acl.grantee <> 0
    LOOP
        EXECUTE change;
    END LOOP;
    PERFORM set_config('rowlock.new_functions', '', false), set_config('search_path', callers_path, true);
END
$$;
