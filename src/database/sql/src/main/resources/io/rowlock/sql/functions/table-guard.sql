-- The trigger that keeps a materialized table equal to its topic. Deleting rows stays possible, as for personal data or an old history.

-- It has its owner's rights, because the role that writes the table need not have any in this schema.
CREATE OR REPLACE FUNCTION rowlock.table_guard() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    held text;
BEGIN
    -- The binary comparison calls no operator of a column's type, which could be the code of another role.
    IF TG_OP = 'UPDATE' AND ROW(OLD.key, OLD.value, OLD.headers, OLD.record_partition, OLD.record_offset, OLD.record_time)::record
        *= ROW(NEW.key, NEW.value, NEW.headers, NEW.record_partition, NEW.record_offset, NEW.record_time)::record THEN
        RETURN NULL;
    END IF;
    SELECT topic INTO held FROM rowlock.sink WHERE target_table = TG_RELID OR target_table IN (SELECT pg_partition_ancestors(TG_RELID));
    IF FOUND THEN
        RAISE EXCEPTION 'Table % holds topic "%", and would differ from it after this %', TG_RELID::regclass, held, TG_OP
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Produce a record instead, or first call rowlock.dematerialize.';
    END IF;
    RETURN NULL;
END
$$;

-- Whether a trigger is exactly the guard, whose condition runs no code of the table's owner.
CREATE OR REPLACE FUNCTION rowlock.table_is_guard(trigger_id oid) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
    SELECT CASE WHEN tgfoid = 'rowlock.table_guard'::regproc THEN coalesce(pg_get_expr(tgqual, tgrelid)
        = '(current_setting(''rowlock.writes_table''::text, true) IS DISTINCT FROM ''on''::text)', false) ELSE false END
    FROM pg_trigger WHERE oid = $1
$$;

-- It runs with the caller's rights. A node that may not add the trigger, or finds the table in use, goes on without it.
CREATE OR REPLACE FUNCTION rowlock.table_add_guard(target regclass) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF has_table_privilege(target, 'TRIGGER') AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = target AND tgname = 'rowlock_guard') THEN
        BEGIN
            EXECUTE format('LOCK %s IN SHARE ROW EXCLUSIVE MODE NOWAIT', target);
            EXECUTE format($create$CREATE OR REPLACE TRIGGER rowlock_guard AFTER INSERT OR UPDATE ON %s FOR EACH ROW
                WHEN (current_setting('rowlock.writes_table', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION rowlock.table_guard()$create$, target);
        EXCEPTION WHEN lock_not_available OR insufficient_privilege THEN
            -- The next call of rowlock.materialize, or the next write, tries again.
            RETURN;
        END;
    END IF;
END
$$;
