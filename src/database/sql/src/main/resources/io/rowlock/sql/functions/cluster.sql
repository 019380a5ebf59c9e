-- The functions that only the cluster's database has.

CREATE OR REPLACE FUNCTION rowlock.drain_plan(leaving integer) RETURNS json LANGUAGE plpgsql STABLE AS $$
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
    WHERE state = 'ACTIVE' AND node_id <> leaving AND node_id <> ALL (ARRAY(
        SELECT listed.id[1]::integer FROM rowlock.config AS c, regexp_matches(c.value, '[0-9]+', 'g') AS listed (id)
        WHERE c.kind = 'broker' AND c.name = '' AND c.key IN ('cordoned.node.ids', 'retiring.node.ids')));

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
        IF heir IS NULL THEN
            RAISE EXCEPTION 'No node can take the replica of %-% from node %: each other one has a replica, or is down or cordoned',
                held.name, held.partition_index, leaving
                USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Add, start or uncordon a node, or lower the topic''s replication factor.';
        END IF;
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

CREATE OR REPLACE FUNCTION rowlock.go_on_without(missing_node integer) RETURNS bigint
LANGUAGE plpgsql AS $$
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

-- The notification saves frequent polls. A trigger also covers the changes of older nodes.
-- Transactions that notify commit one after the other, as those that change this row do anyway.
CREATE OR REPLACE FUNCTION rowlock.announce_change() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    NOTIFY rowlock_change;
    RETURN NULL;
END
$$;

-- A node declares its features before it writes its row, and checks the levels itself. Release d81aebf does neither.
-- It prints the message of an error with SQLSTATE 58000, and exits with code 4.
CREATE OR REPLACE FUNCTION rowlock.require_declared_features() RETURNS trigger
LANGUAGE plpgsql AS $$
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

-- The entry of kind restored-rights holds the highest version that a node has seen (1), the version up to which users and ACLs
-- are verified (2), and whether authorization is enforced (5). The function runs with its caller's privileges.
CREATE OR REPLACE FUNCTION rowlock.confirm_access_rights() RETURNS boolean
LANGUAGE plpgsql AS $$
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

CREATE OR REPLACE FUNCTION rowlock.record_unclean_election() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO rowlock.unclean_election
    SELECT NEW.topic_id, NEW.partition_index, NEW.leader_epoch
    WHERE EXISTS (SELECT FROM rowlock.consumer_position WHERE topic_id = NEW.topic_id AND partition_index = NEW.partition_index)
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END
$$;

-- Whether the session's user has the operation READ. It decides like a node's authorizer for a client with an unknown address.
-- An entry of kind authenticating-node holds that node's allow.everyone.if.no.acl.found (1) and its super users (2 and up).
CREATE OR REPLACE FUNCTION rowlock.session_may_read(resource_type text, resource_name text) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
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

-- Under SERIALIZABLE, a sequential scan would make the transactions of different partitions conflict.
CREATE OR REPLACE FUNCTION rowlock.consume(
    "group" text, topic text, partition integer, "offset" bigint,
    expected bigint DEFAULT NULL, topic_id uuid DEFAULT NULL, leader_epoch integer DEFAULT NULL)
RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    label text := format('group "%s" in %s-%s', "group", topic, partition);
    record_epoch integer := CASE WHEN leader_epoch >= 0 THEN leader_epoch END;
    source record;
    stored record;
    next_offset bigint;
BEGIN
    PERFORM rowlock.position_check_key("group", topic, partition);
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
    RETURN rowlock.replay_note_record("group", topic, partition, "offset");
END
$$;

-- These three serve rowlock.rewind. An application's database has its own versions.
CREATE OR REPLACE FUNCTION rowlock.position_list(wanted_group text, wanted_topic text) RETURNS TABLE (partition integer, next_offset bigint)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
    SELECT p.partition_index, p.committed_offset FROM rowlock.current_position AS p
    WHERE p.group_id = $1 AND p.topic_id = (SELECT t.topic_id FROM rowlock.topic AS t WHERE t.name = $2)
$$;

CREATE OR REPLACE FUNCTION rowlock.position_lock(wanted_group text, wanted_topic text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM FROM rowlock.consumer_position WHERE group_id = $1 AND topic_id = (SELECT t.topic_id FROM rowlock.topic AS t WHERE t.name = $2)
    ORDER BY partition_index FOR NO KEY UPDATE;
END
$$;

-- It gives every partition a position, which would make the commits of an at-least-once consumer fail. Until their first record, the
-- libraries' consumers have only offsets with their tag.
CREATE OR REPLACE FUNCTION rowlock.position_rewind(wanted_group text, wanted_topic text, send_again boolean, allow_partial boolean) RETURNS integer
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    wanted_id uuid := (SELECT topic_id FROM rowlock.topic WHERE name = $2);
    rewound integer;
BEGIN
    IF NOT EXISTS (SELECT FROM rowlock.position_list($1, $2))
        AND NOT EXISTS (SELECT FROM rowlock.committed_offset WHERE (group_id, topic_id, metadata) = ($1, wanted_id, 'rowlock-sql')) THEN
        PERFORM rowlock.rewind_reject_group($1, $2);
    END IF;
    INSERT INTO rowlock.consumer_position AS p (group_id, topic_id, partition_index, next_offset, max_epoch, reset_version, ordinary_reset_at, updated_at)
    SELECT $1, wanted_id, t.partition_index, rowlock.rewind_partition($1, $2, t.partition_index, greatest(g.committed_offset, 0), $3, $4),
        t.leader_epoch, coalesce(r.version, 0), coalesce(o.reset_at, '-infinity'), clock_timestamp()
    FROM rowlock.topic_partition AS t
    LEFT JOIN rowlock.group_offset AS g ON (g.group_id, g.topic_id, g.partition_index) = ($1, wanted_id, t.partition_index)
    LEFT JOIN rowlock.position_reset AS r ON (r.group_id, r.topic_id, r.partition_index) = ($1, wanted_id, t.partition_index)
    LEFT JOIN rowlock.committed_offset AS o ON (o.group_id, o.topic_id, o.partition_index) = ($1, wanted_id, t.partition_index)
    WHERE t.topic_id = wanted_id
    ON CONFLICT ON CONSTRAINT consumer_position_pkey DO UPDATE
    SET next_offset = excluded.next_offset, leader_epoch = NULL, max_epoch = excluded.max_epoch, reset_version = excluded.reset_version,
        ordinary_reset_at = greatest(p.ordinary_reset_at, excluded.ordinary_reset_at), updated_at = excluded.updated_at;
    GET DIAGNOSTICS rewound = ROW_COUNT;
    RETURN rewound;
END
$$;

-- It locks no row that a coordinator writes, so a session that stays open delays no producer.
CREATE OR REPLACE FUNCTION rowlock.abort_transaction(id text, number bigint) RETURNS boolean
LANGUAGE plpgsql AS $$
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

-- Nodes read the slots only after this notification. A trigger also covers the takeovers of older nodes.
CREATE OR REPLACE FUNCTION rowlock.announce_slots() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    NOTIFY rowlock_slots;
    RETURN NULL;
END
$$;

-- Each lease renewal calls this. It reads a fixed number of rows, whatever the size of the cluster.
-- It returns nulls if a table is locked, because a renewal must not wait.
CREATE OR REPLACE FUNCTION rowlock.poll_hints(
    caller integer, ttl interval,
    OUT history_id uuid, OUT version bigint, OUT change_id uuid, OUT lease_overdue boolean, OUT relay_node integer)
LANGUAGE plpgsql SET lock_timeout = '1ms' SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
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

CREATE OR REPLACE FUNCTION rowlock.slot_of(id text, slot_count integer) RETURNS integer
LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE SET search_path = pg_catalog, pg_temp AS $$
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

CREATE OR REPLACE FUNCTION rowlock.incarnation(
    OUT origin text, OUT wal_timeline text, OUT started_at timestamptz, OUT synchronous boolean, OUT was_standby boolean)
LANGUAGE plpgsql AS $$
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

-- To the next node, the database then looks like a restored dump.
CREATE OR REPLACE FUNCTION rowlock.start_roll_call() RETURNS void
LANGUAGE sql AS $$
    SELECT FROM rowlock.cluster FOR UPDATE;
    UPDATE rowlock.roll_call SET origin = '';
$$;

-- The part of go_on_without for recovering partitions.
CREATE OR REPLACE FUNCTION rowlock.recover_without(missing_node integer) RETURNS bigint
LANGUAGE plpgsql AS $$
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
