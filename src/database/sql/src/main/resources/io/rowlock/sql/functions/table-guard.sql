-- The triggers that keep a materialized table equal to its topic.

-- It has its owner's rights, because the role that writes the table need not have any in this schema.
CREATE OR REPLACE FUNCTION rowlock.table_guard() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    held record;
BEGIN
    -- The binary comparison calls no operator of a column's type, which could be the code of another role.
    IF TG_OP = 'UPDATE' AND ROW(OLD.key, OLD.value, OLD.headers, OLD.record_partition, OLD.record_offset, OLD.record_time)::record
        *= ROW(NEW.key, NEW.value, NEW.headers, NEW.record_partition, NEW.record_offset, NEW.record_time)::record THEN
        RETURN NULL;
    END IF;
    SELECT topic, mode INTO held FROM rowlock.sink WHERE target_table = TG_RELID OR target_table IN (SELECT pg_partition_ancestors(TG_RELID));
    IF NOT FOUND THEN
        RETURN OLD;
    ELSIF TG_OP <> 'DELETE' THEN
        RAISE EXCEPTION 'Table % holds topic "%", and would differ from it after this %', TG_RELID::regclass, held.topic, TG_OP
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Produce a record instead, or first call rowlock.dematerialize.';
    ELSIF pg_trigger_depth() > 1 AND EXISTS (SELECT FROM pg_constraint WHERE conrelid = TG_RELID AND confdeltype = 'c') THEN
        -- If the parent is materialized too, this state makes the nodes retry its tombstone until this row has had its own.
        RAISE EXCEPTION 'Table % holds topic "%", and would differ from it after this cascading DELETE', TG_RELID::regclass, held.topic
            USING ERRCODE = 'restrict_violation', HINT = 'Delete its rows first, with tombstones, or drop its foreign key.';
    ELSIF held.mode = 'latest' AND current_setting('rowlock.writes_table', true) IS DISTINCT FROM 'on' THEN
        -- In the mode all, a DELETE is the usual way to remove an old history.
        RAISE EXCEPTION 'Table % holds topic "%", and would differ from it after this DELETE', TG_RELID::regclass, held.topic
            USING ERRCODE = 'object_not_in_prerequisite_state',
                HINT = 'Produce a tombstone instead. To delete rows only here, first run SET LOCAL rowlock.writes_table = on.';
    END IF;
    RETURN OLD;
END
$$;

-- Whether a trigger is exactly a guard, whose condition runs no code of the table's owner.
CREATE OR REPLACE FUNCTION rowlock.table_is_guard(trigger_id oid) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
    SELECT CASE WHEN tgfoid = 'rowlock.table_guard'::regproc THEN coalesce(pg_get_expr(tgqual, tgrelid)
        IN (is_foreign, '((pg_trigger_depth() > 0) OR ' || is_foreign || ')'), false) ELSE false END
    FROM pg_trigger, concat('(current_setting(''rowlock.writes_table''::text, true) IS DISTINCT FROM ''on''::text)') AS is_foreign WHERE oid = $1
$$;

-- It runs with the caller's rights. A node that may not add the triggers, or finds the table in use, goes on without them.
CREATE OR REPLACE FUNCTION rowlock.table_add_guard(target regclass) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF has_table_privilege(target, 'TRIGGER')
        AND (SELECT count(*) FROM pg_trigger WHERE tgrelid = target AND tgname IN ('rowlock_guard', 'rowlock_guard_delete')) < 2 THEN
        BEGIN
            EXECUTE format('LOCK %s IN SHARE ROW EXCLUSIVE MODE NOWAIT', target);
            EXECUTE format($create$CREATE OR REPLACE TRIGGER rowlock_guard AFTER INSERT OR UPDATE ON %s FOR EACH ROW
                WHEN (current_setting('rowlock.writes_table', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION rowlock.table_guard()$create$, target);
            -- Only a trigger that fires before the change can tell a cascade by its depth.
            EXECUTE format($create$CREATE OR REPLACE TRIGGER rowlock_guard_delete BEFORE DELETE ON %s FOR EACH ROW
                WHEN (pg_trigger_depth() > 0 OR current_setting('rowlock.writes_table', true) IS DISTINCT FROM 'on')
                EXECUTE FUNCTION rowlock.table_guard()$create$, target);
        EXCEPTION WHEN lock_not_available OR insufficient_privilege THEN
            -- The next call of rowlock.materialize, or the next write, tries again.
            RETURN;
        END;
    END IF;
END
$$;
