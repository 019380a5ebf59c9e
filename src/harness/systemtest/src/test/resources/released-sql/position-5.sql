-- As in position-2.sql, but it warns of each lowered position that may already belong to the new topic.
-- Such a position has no topic id, or has it from an earlier move.
CREATE OR REPLACE FUNCTION rowlock.move_positions(topic text, topic_id uuid, boundaries bigint[])
RETURNS TABLE (group_id text, partition integer, old_offset bigint, next_offset bigint)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    last_partition integer;
    is_doubtful boolean;
BEGIN
    PERFORM rowlock.position_check_key('any', topic, 0);
    IF topic_id IS NULL OR (array_ndims(boundaries) = 1 AND array_lower(boundaries, 1) = 1 AND 0 <= ALL (boundaries)) IS NOT TRUE THEN
        RAISE EXCEPTION 'The topic id or the boundaries of topic "%" are invalid', topic
            USING ERRCODE = 'invalid_parameter_value', HINT = 'Copy both from rowlock.v_link_topics, after the promotion has ended.';
    END IF;
    LOCK rowlock.position_move IN EXCLUSIVE MODE;
    IF EXISTS (SELECT FROM rowlock.position_move AS m WHERE m.topic_id = move_positions.topic_id AND m.boundaries = move_positions.boundaries) THEN
        RETURN;
    END IF;
    SELECT max(p.partition_index) INTO last_partition FROM rowlock.consumer_position AS p
    WHERE p.topic = move_positions.topic AND p.topic_id IS DISTINCT FROM move_positions.topic_id;
    IF last_partition >= cardinality(boundaries) THEN
        RAISE EXCEPTION 'Partition %-% has a position, but there are only % boundaries', topic, last_partition, cardinality(boundaries)
            USING ERRCODE = 'invalid_parameter_value', HINT = 'Append 0 for each partition that the link has not copied.';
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
