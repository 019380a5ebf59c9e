-- Describes the views that the cluster's database and applications' databases both have.

COMMENT ON VIEW rowlock.v_outbox_backlog IS 'One row for each topic with committed rows that the relay has not confirmed yet.';
COMMENT ON COLUMN rowlock.v_outbox_backlog.topic IS 'The topic.';
COMMENT ON COLUMN rowlock.v_outbox_backlog.records IS 'The number of rows.';
COMMENT ON COLUMN rowlock.v_outbox_backlog.bytes IS 'The size of their keys, values and headers.';
COMMENT ON COLUMN rowlock.v_outbox_backlog.age IS 'The time since the oldest call of `produce`.';
COMMENT ON COLUMN rowlock.v_outbox_backlog.blocked_partitions IS 'The partitions for which the relay holds rows back. -1 means that rows wait for a row of `v_outbox_parked`.';

COMMENT ON VIEW rowlock.v_outbox_parked IS 'One row for each record that the relay cannot write, and has set aside. Later rows of its key or topic wait for it.';
COMMENT ON COLUMN rowlock.v_outbox_parked.id IS 'The result of `produce`.';
COMMENT ON COLUMN rowlock.v_outbox_parked.topic IS 'The topic that was passed to `produce`.';
COMMENT ON COLUMN rowlock.v_outbox_parked.partition IS 'The partition that was passed to `produce`.';
COMMENT ON COLUMN rowlock.v_outbox_parked.key IS 'The record''s key.';
COMMENT ON COLUMN rowlock.v_outbox_parked.value IS 'The record''s value.';
COMMENT ON COLUMN rowlock.v_outbox_parked.header_keys IS 'The names of its headers, or null.';
COMMENT ON COLUMN rowlock.v_outbox_parked.header_values IS 'The values of its headers, or null.';
COMMENT ON COLUMN rowlock.v_outbox_parked.role_name IS 'The `session_user` that called `produce`.';
COMMENT ON COLUMN rowlock.v_outbox_parked.created_at IS 'When the row was inserted.';
COMMENT ON COLUMN rowlock.v_outbox_parked.parked_at IS 'When the row was set aside.';
COMMENT ON COLUMN rowlock.v_outbox_parked.reason IS 'Why the row was set aside.';
COMMENT ON COLUMN rowlock.v_outbox_parked.message IS 'The details of that reason.';

COMMENT ON VIEW rowlock.v_outbox_relay IS 'One row for the node that relays this outbox, or did so last.';
COMMENT ON COLUMN rowlock.v_outbox_relay.cluster_id IS 'The node''s cluster.';
COMMENT ON COLUMN rowlock.v_outbox_relay.node_id IS 'The node.';
COMMENT ON COLUMN rowlock.v_outbox_relay.alive IS 'Whether its lease on the outbox is still valid.';
COMMENT ON COLUMN rowlock.v_outbox_relay.lease_until IS 'The end of that lease.';

COMMENT ON VIEW rowlock.v_positions IS 'One row for each offset that `consume` controls.';
COMMENT ON COLUMN rowlock.v_positions.group_id IS 'The group.';
COMMENT ON COLUMN rowlock.v_positions.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_positions.partition IS 'The partition.';
COMMENT ON COLUMN rowlock.v_positions.next_offset IS 'The offset of the next record to consume.';
COMMENT ON COLUMN rowlock.v_positions.leader_epoch IS 'The leader epoch of the last consumed record; null if it is unknown.';
COMMENT ON COLUMN rowlock.v_positions.updated_at IS 'The time of the last change.';
COMMENT ON COLUMN rowlock.v_positions.topic_id IS 'The topic''s id. In an application database it is null until a caller passes it.';

COMMENT ON VIEW rowlock.v_scheduled IS 'One row for each pending record, by due time. Only the owner of the schema `rowlock` can read this view.';
COMMENT ON COLUMN rowlock.v_scheduled.id IS 'The id that was passed to `schedule`.';
COMMENT ON COLUMN rowlock.v_scheduled.due IS 'The due time that was passed to `schedule`.';
COMMENT ON COLUMN rowlock.v_scheduled.topic IS 'The record''s topic.';
COMMENT ON COLUMN rowlock.v_scheduled.partition IS 'The record''s partition.';
COMMENT ON COLUMN rowlock.v_scheduled.key IS 'The record''s key.';
COMMENT ON COLUMN rowlock.v_scheduled.value IS 'The record''s value.';
COMMENT ON COLUMN rowlock.v_scheduled.header_keys IS 'The names of its headers, or null.';
COMMENT ON COLUMN rowlock.v_scheduled.header_values IS 'The values of its headers, or null.';
COMMENT ON COLUMN rowlock.v_scheduled.role_name IS 'The `session_user` that scheduled it or opened its scheduling topic.';
COMMENT ON COLUMN rowlock.v_scheduled.created_at IS 'When it was stored.';

COMMENT ON VIEW rowlock.v_inboxes IS 'One row for each inbox.';
COMMENT ON COLUMN rowlock.v_inboxes.name IS 'The inbox''s name.';
COMMENT ON COLUMN rowlock.v_inboxes.topic IS 'The topic that the inbox reads.';
COMMENT ON COLUMN rowlock.v_inboxes.max_attempts IS 'The number of attempts for each record.';
COMMENT ON COLUMN rowlock.v_inboxes.backoff IS 'The first delay after a failure.';
COMMENT ON COLUMN rowlock.v_inboxes.dead_letter_topic IS 'The topic that receives a record after its last attempt, or null.';
COMMENT ON COLUMN rowlock.v_inboxes.from_group IS 'The group whose stored offsets the inbox has taken over, or null.';
COMMENT ON COLUMN rowlock.v_inboxes.is_open IS 'False after `close_inbox`.';
COMMENT ON COLUMN rowlock.v_inboxes.records IS 'The number of its records.';
COMMENT ON COLUMN rowlock.v_inboxes.bytes IS 'The size of its records. One write can take it beyond the limit of 64 MiB.';
COMMENT ON COLUMN rowlock.v_inboxes.waiting_keys IS 'The number of keys that wait for a retry.';
COMMENT ON COLUMN rowlock.v_inboxes.held_keys IS 'The number of keys that are held.';
COMMENT ON COLUMN rowlock.v_inboxes.lag IS 'As in `v_sinks`. The lag also grows while the inbox is full.';
COMMENT ON COLUMN rowlock.v_inboxes.problem IS 'Why the nodes cannot continue, or null.';
COMMENT ON COLUMN rowlock.v_inboxes.creator IS 'The role that opened it.';
COMMENT ON COLUMN rowlock.v_inboxes.workers IS 'The roles that `grant_inbox` has allowed to work on it.';
COMMENT ON COLUMN rowlock.v_inboxes.next_offsets IS 'A JSON object with the next offset to read in each partition.';

COMMENT ON VIEW rowlock.v_inbox_keys IS 'One row for the first record of each key, and for each record without a key.';
COMMENT ON COLUMN rowlock.v_inbox_keys.inbox IS 'The record''s inbox.';
COMMENT ON COLUMN rowlock.v_inbox_keys.topic IS 'The record''s topic.';
COMMENT ON COLUMN rowlock.v_inbox_keys.id IS 'The record''s id, which the inbox''s functions take.';
COMMENT ON COLUMN rowlock.v_inbox_keys.key IS 'The record''s key, or null.';
COMMENT ON COLUMN rowlock.v_inbox_keys.value IS 'The record''s value, or null.';
COMMENT ON COLUMN rowlock.v_inbox_keys.partition IS 'The record''s partition.';
COMMENT ON COLUMN rowlock.v_inbox_keys.record_offset IS 'The record''s offset.';
COMMENT ON COLUMN rowlock.v_inbox_keys.attempts IS 'The failed attempts so far.';
COMMENT ON COLUMN rowlock.v_inbox_keys.state IS '`ready`, `waiting` after a failure, or `held`.';
COMMENT ON COLUMN rowlock.v_inbox_keys.records IS 'The number of the key''s records in the inbox.';
COMMENT ON COLUMN rowlock.v_inbox_keys.due IS 'The time of the next attempt, or null if the key is held.';
COMMENT ON COLUMN rowlock.v_inbox_keys.last_error IS 'What the worker has passed to `retry`.';

COMMENT ON VIEW rowlock.v_sinks IS
    'One row for each materialized table, inbox and scheduling topic. The SQL names call each of these a sink. Only the owner of the schema `rowlock` can '
    'read this view.';
COMMENT ON COLUMN rowlock.v_sinks.topic IS 'The topic that the nodes read.';
COMMENT ON COLUMN rowlock.v_sinks.mode IS '`latest` or `all` for a table, `inbox` for an inbox, or `intake` for a scheduling topic.';
COMMENT ON COLUMN rowlock.v_sinks.target IS 'The table, `inbox <name>`, or the topic to which scheduled records are delivered.';
COMMENT ON COLUMN rowlock.v_sinks.role_name IS 'The `session_user` that created it.';
COMMENT ON COLUMN rowlock.v_sinks.problem IS 'Why the nodes cannot continue, or null.';
COMMENT ON COLUMN rowlock.v_sinks.lag IS 'The offsets that remained to be stored when a node last read the topic, or null.';
COMMENT ON COLUMN rowlock.v_sinks.parked_records IS 'Its number of rows in `v_sink_parked`.';

COMMENT ON VIEW rowlock.v_sink_parked IS
    'One row for each record that the nodes could not store in a table, an inbox or the schedule, and have set aside. The view also has warning rows, which '
    'have no record and report an event such as a range of lost records. Only the owner of the schema `rowlock` can read this view.';
COMMENT ON COLUMN rowlock.v_sink_parked.id IS 'The row''s id.';
COMMENT ON COLUMN rowlock.v_sink_parked.topic IS 'The topic that the nodes read.';
COMMENT ON COLUMN rowlock.v_sink_parked.target IS 'As in `v_sinks`.';
COMMENT ON COLUMN rowlock.v_sink_parked.partition IS 'The partition of the record or the range.';
COMMENT ON COLUMN rowlock.v_sink_parked.record_offset IS 'The offset of the record, or the first one of a range.';
COMMENT ON COLUMN rowlock.v_sink_parked.key IS 'The record''s key.';
COMMENT ON COLUMN rowlock.v_sink_parked.value IS 'The record''s value.';
COMMENT ON COLUMN rowlock.v_sink_parked.parked_at IS 'When the row was added.';
COMMENT ON COLUMN rowlock.v_sink_parked.reason IS 'Why the row was added.';
COMMENT ON COLUMN rowlock.v_sink_parked.message IS 'The details of that reason.';

COMMENT ON VIEW rowlock.v_publications IS 'One row for each published table that the caller owns. The owner of the schema `rowlock` sees all.';
COMMENT ON COLUMN rowlock.v_publications.table_name IS 'The table, with its schema.';
COMMENT ON COLUMN rowlock.v_publications.topic IS 'Its topic.';
COMMENT ON COLUMN rowlock.v_publications.columns IS 'The published columns, or null for all.';
COMMENT ON COLUMN rowlock.v_publications.role_name IS 'The role that owned the table when it was published, and writes its records.';
COMMENT ON COLUMN rowlock.v_publications.state IS '`copying` until all existing rows have reached the outbox, and then `copied`. `stopped` without the table or its trigger.';
COMMENT ON COLUMN rowlock.v_publications.copied_rows IS 'The rows that the copy has read so far.';
COMMENT ON COLUMN rowlock.v_publications.problem IS 'Why the topic may differ from the table, or why writes fail. Otherwise null.';
