-- As in position-1.sql, but the hint of RL002 also covers a restored or promoted topic, in which a reset would repeat or skip records.
CREATE OR REPLACE FUNCTION rowlock.consume(
    "group" text, topic text, partition integer, "offset" bigint,
    expected bigint DEFAULT NULL, topic_id uuid DEFAULT NULL, leader_epoch integer DEFAULT NULL)
RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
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
            USING ERRCODE = 'RL002', HINT = 'Stop the consumers. If the topic was restored or promoted, call rowlock.move_positions. '
                'If it was re-created, reset the group''s offsets.';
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
