-- rowlock.move_positions, which moves the positions of a topic to its promoted copy in another cluster.

-- A position without a topic id does not show whether it was moved, so each move is recorded.
CREATE TABLE IF NOT EXISTS rowlock.position_move (
    topic_id uuid NOT NULL,
    boundaries bigint[] NOT NULL,
    moved_at timestamptz NOT NULL DEFAULT clock_timestamp()
);

CREATE OR REPLACE FUNCTION rowlock.move_positions(topic text, topic_id uuid, boundaries bigint[])
RETURNS TABLE (group_id text, partition integer, old_offset bigint, next_offset bigint)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    last_partition integer;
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
    RETURN QUERY
    WITH old AS MATERIALIZED (
        SELECT p.group_id, p.partition_index, p.next_offset FROM rowlock.consumer_position AS p
        WHERE p.topic = move_positions.topic AND p.topic_id IS DISTINCT FROM move_positions.topic_id AND p.next_offset IS NOT NULL
        ORDER BY p.group_id, p.partition_index
        FOR NO KEY UPDATE
    ), moved AS (
        UPDATE rowlock.consumer_position AS p
        SET next_offset = least(p.next_offset, move_positions.boundaries[p.partition_index + 1]), topic_id = move_positions.topic_id,
            leader_epoch = NULL, version = p.version + 1, updated_at = clock_timestamp()
        FROM old AS o
        WHERE p.group_id = o.group_id AND p.topic = move_positions.topic AND p.partition_index = o.partition_index
        RETURNING p.group_id, p.partition_index, o.next_offset AS before, p.next_offset
    )
    SELECT * FROM moved ORDER BY 1, 2;
END
$$;
COMMENT ON FUNCTION rowlock.move_positions IS
    'Moves the positions of a topic to its promoted copy, and lowers them to the boundaries. A repeated call changes nothing';

REVOKE ALL ON FUNCTION rowlock.move_positions FROM PUBLIC;
