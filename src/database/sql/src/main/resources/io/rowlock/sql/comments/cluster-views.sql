-- Describes the views that only the cluster's database has. These comments replace those of the migrations.

COMMENT ON VIEW rowlock.v_leases IS 'One row for each registered node.';
COMMENT ON COLUMN rowlock.v_leases.node_id IS 'The node''s `rowlock.node-id`.';
COMMENT ON COLUMN rowlock.v_leases.rack IS 'Its `rowlock.rack`, or null.';
COMMENT ON COLUMN rowlock.v_leases.state IS '`ACTIVE`, `STOPPING`, `STOPPED` or `FENCED`.';
COMMENT ON COLUMN rowlock.v_leases.broker_epoch IS 'The epoch of its latest registration.';
COMMENT ON COLUMN rowlock.v_leases.alive IS 'Whether its lease is still valid.';
COMMENT ON COLUMN rowlock.v_leases.remaining IS 'The time until the lease expires; negative afterwards.';
COMMENT ON COLUMN rowlock.v_leases.registered_at IS 'The time of its latest registration.';

COMMENT ON VIEW rowlock.v_fencings IS 'One row for each time that a node was fenced in the last 30 days, newest first.';
COMMENT ON COLUMN rowlock.v_fencings.fenced_at IS 'When the node was fenced.';
COMMENT ON COLUMN rowlock.v_fencings.node_id IS 'The fenced node.';
COMMENT ON COLUMN rowlock.v_fencings.broker_epoch IS 'Its broker epoch at that time.';
COMMENT ON COLUMN rowlock.v_fencings.cause IS '`LEASE`: its lease expired; `REFUSED`: it refused connections from two nodes.';
COMMENT ON COLUMN rowlock.v_fencings.fenced_by IS 'The node that ran the election.';
COMMENT ON COLUMN rowlock.v_fencings.changed_partitions IS 'The number of partitions that the election changed, in total for all nodes that it fenced.';
COMMENT ON COLUMN rowlock.v_fencings.version IS 'The metadata version that the election created.';

COMMENT ON VIEW rowlock.v_depositions IS 'The same rows as in `v_fencings`, with other names for two columns.';
COMMENT ON COLUMN rowlock.v_depositions.deposed_at IS 'When the node was fenced.';
COMMENT ON COLUMN rowlock.v_depositions.node_id IS 'The fenced node.';
COMMENT ON COLUMN rowlock.v_depositions.broker_epoch IS 'As in `v_fencings`.';
COMMENT ON COLUMN rowlock.v_depositions.cause IS 'As in `v_fencings`.';
COMMENT ON COLUMN rowlock.v_depositions.deposed_by IS 'The node that ran the election.';
COMMENT ON COLUMN rowlock.v_depositions.changed_partitions IS 'As in `v_fencings`.';
COMMENT ON COLUMN rowlock.v_depositions.version IS 'The metadata version that the election created.';

COMMENT ON VIEW rowlock.v_leaders IS 'One row for each node, with its share of leaders and replicas.';
COMMENT ON COLUMN rowlock.v_leaders.node_id IS 'The node.';
COMMENT ON COLUMN rowlock.v_leaders.state IS '`ACTIVE`, `STOPPING`, `STOPPED` or `FENCED`.';
COMMENT ON COLUMN rowlock.v_leaders.partitions_led IS 'The partitions that it leads.';
COMMENT ON COLUMN rowlock.v_leaders.preferred IS 'The partitions that it leads as their preferred (first) replica.';
COMMENT ON COLUMN rowlock.v_leaders.preferred_by IS 'The partitions whose preferred replica it is, whichever node leads them.';
COMMENT ON COLUMN rowlock.v_leaders.replicas IS 'The replicas assigned to it.';
COMMENT ON COLUMN rowlock.v_leaders.in_sync IS 'Its replicas that are in the ISR.';

COMMENT ON VIEW rowlock.v_features IS 'One row for each feature that is on.';
COMMENT ON COLUMN rowlock.v_features.feature IS 'Its name.';
COMMENT ON COLUMN rowlock.v_features.level IS 'Its finalized level.';
COMMENT ON COLUMN rowlock.v_features.changed_at IS 'When the level was last raised.';

COMMENT ON VIEW rowlock.v_node_features IS 'One row for each registered node.';
COMMENT ON COLUMN rowlock.v_node_features.node_id IS 'The node.';
COMMENT ON COLUMN rowlock.v_node_features.state IS '`ACTIVE`, `STOPPING`, `STOPPED` or `FENCED`.';
COMMENT ON COLUMN rowlock.v_node_features.feature_upgrade IS 'Its `rowlock.feature-upgrade`.';
COMMENT ON COLUMN rowlock.v_node_features.supported IS 'The highest level that it supports of each feature, as `name=level`. Empty for release 0.0.1.';

COMMENT ON VIEW rowlock.v_topics IS 'One row for each topic.';
COMMENT ON COLUMN rowlock.v_topics.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_topics.topic_id IS 'The topic''s id.';
COMMENT ON COLUMN rowlock.v_topics.internal IS 'Whether clients see it as an internal topic.';
COMMENT ON COLUMN rowlock.v_topics.partitions IS 'The number of partitions.';
COMMENT ON COLUMN rowlock.v_topics.replication_factor IS 'The largest replica count among its partitions, without replicas that a reassignment is adding.';
COMMENT ON COLUMN rowlock.v_topics.leaderless IS 'The partitions without a leader.';
COMMENT ON COLUMN rowlock.v_topics.under_replicated IS 'The partitions whose ISR is smaller than their replica count, counted in the same way.';
COMMENT ON COLUMN rowlock.v_topics.settings IS 'The topic''s own settings, by name.';
COMMENT ON COLUMN rowlock.v_topics.created_at IS 'When it was created.';
COMMENT ON COLUMN rowlock.v_topics.sealed IS 'Whether `rowlock link seal` has stopped its writes.';

COMMENT ON VIEW rowlock.v_configs IS
    'One row for each topic setting and each dynamic broker setting. Settings from a node''s startup configuration are not listed.';
COMMENT ON COLUMN rowlock.v_configs.scope IS '`topic`, `node` or `all nodes`.';
COMMENT ON COLUMN rowlock.v_configs.name IS 'The topic name or the node id; null for `all nodes`.';
COMMENT ON COLUMN rowlock.v_configs.key IS 'Kafka''s name of the setting.';
COMMENT ON COLUMN rowlock.v_configs.value IS 'Its value.';
COMMENT ON COLUMN rowlock.v_configs.changed_at IS 'When the value was last written.';

COMMENT ON VIEW rowlock.v_retention IS
    'One row for each partition that holds data, as its leader last reported it. Leaders report changes after each retention check '
    '(`log.retention.check.interval.ms`).';
COMMENT ON COLUMN rowlock.v_retention.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_retention.partition IS 'The partition.';
COMMENT ON COLUMN rowlock.v_retention.log_start_offset IS 'The first available offset.';
COMMENT ON COLUMN rowlock.v_retention.segments IS 'The number of segments.';
COMMENT ON COLUMN rowlock.v_retention.bytes IS 'The size of all segments.';
COMMENT ON COLUMN rowlock.v_retention.oldest_offset IS 'The base offset of the oldest segment.';
COMMENT ON COLUMN rowlock.v_retention.oldest_bytes IS 'The size of the oldest segment.';
COMMENT ON COLUMN rowlock.v_retention.oldest_until IS 'The newest timestamp or arrival in the oldest segment; null if it has neither.';
COMMENT ON COLUMN rowlock.v_retention.retention_ms IS 'The time limit in effect on the leader; -1 means no limit.';
COMMENT ON COLUMN rowlock.v_retention.retention_bytes IS 'The size limit in effect on the leader; -1 means no limit.';
COMMENT ON COLUMN rowlock.v_retention.due_at IS
    'When the oldest segment expires. Null without a time limit, if `oldest_until` is null, or if `cleanup.policy` does not include '
    '`delete`.';
COMMENT ON COLUMN rowlock.v_retention.bytes_over IS
    'The bytes above `retention_bytes`. Null without a size limit, or if `cleanup.policy` does not include `delete`.';
COMMENT ON COLUMN rowlock.v_retention.reported_at IS 'The time of the report.';

COMMENT ON VIEW rowlock.v_partitions IS 'One row for each partition.';
COMMENT ON COLUMN rowlock.v_partitions.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_partitions.partition IS 'The partition.';
COMMENT ON COLUMN rowlock.v_partitions.leader IS 'The leader''s node id; null without a leader.';
COMMENT ON COLUMN rowlock.v_partitions.leader_epoch IS 'Increases with each election, even if the same node is elected.';
COMMENT ON COLUMN rowlock.v_partitions.partition_epoch IS 'Increases with each change of the partition''s state.';
COMMENT ON COLUMN rowlock.v_partitions.replicas IS 'Node ids in order of preference. During a reassignment: the target replicas, then those to be removed.';
COMMENT ON COLUMN rowlock.v_partitions.in_sync_replicas IS 'The ISR.';
COMMENT ON COLUMN rowlock.v_partitions.topic_id IS 'The topic''s id.';
COMMENT ON COLUMN rowlock.v_partitions.offline_replicas IS 'Replicas whose disk or log has failed. They cannot lead until their node opens the log again.';

COMMENT ON VIEW rowlock.v_under_replicated IS
    'Partitions that lack an in-sync replica or a leader. Replicas that a reassignment is adding do not count as missing.';
COMMENT ON COLUMN rowlock.v_under_replicated.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_under_replicated.partition IS 'The partition.';
COMMENT ON COLUMN rowlock.v_under_replicated.leader IS 'The leader''s node id; null without a leader.';
COMMENT ON COLUMN rowlock.v_under_replicated.replicas IS 'As in `v_partitions`.';
COMMENT ON COLUMN rowlock.v_under_replicated.in_sync_replicas IS 'The ISR.';
COMMENT ON COLUMN rowlock.v_under_replicated.missing IS 'The number of replicas, without those being added, minus the size of the ISR.';
COMMENT ON COLUMN rowlock.v_under_replicated.min_in_sync IS
    'The `min.insync.replicas` that the leader last recorded. With a smaller ISR, the high watermark does not advance.';
COMMENT ON COLUMN rowlock.v_under_replicated.standby_replicas IS
    'The eligible leader replicas (ELR): outside the ISR, but with all records below the high watermark.';

COMMENT ON VIEW rowlock.v_leaderless IS 'Partitions without a leader.';
COMMENT ON COLUMN rowlock.v_leaderless.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_leaderless.partition IS 'The partition.';
COMMENT ON COLUMN rowlock.v_leaderless.leader_epoch IS 'As in `v_partitions`.';
COMMENT ON COLUMN rowlock.v_leaderless.replicas IS 'As in `v_partitions`.';
COMMENT ON COLUMN rowlock.v_leaderless.waits_for IS 'The ISR and the ELR. The first of these nodes to return becomes the leader.';
COMMENT ON COLUMN rowlock.v_leaderless.last_in_sync IS
    'If the ISR is empty: its last member, which may lack the end of the log. Null if that replica''s data is lost.';
COMMENT ON COLUMN rowlock.v_leaderless.topic_id IS 'The topic''s id.';
COMMENT ON COLUMN rowlock.v_leaderless.offline_replicas IS 'As in `v_partitions`.';

COMMENT ON VIEW rowlock.v_reassignments IS 'Partitions with a running reassignment.';
COMMENT ON COLUMN rowlock.v_reassignments.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_reassignments.partition IS 'The partition.';
COMMENT ON COLUMN rowlock.v_reassignments.leader IS 'The leader''s node id; null without a leader.';
COMMENT ON COLUMN rowlock.v_reassignments.replicas IS 'As in `v_partitions`.';
COMMENT ON COLUMN rowlock.v_reassignments.in_sync_replicas IS 'The ISR.';
COMMENT ON COLUMN rowlock.v_reassignments.adding IS 'The replicas that the reassignment adds.';
COMMENT ON COLUMN rowlock.v_reassignments.removing IS 'The replicas that it removes once all target replicas are in the ISR.';
COMMENT ON COLUMN rowlock.v_reassignments.waits_for IS 'The target replicas that are not yet in the ISR.';
COMMENT ON COLUMN rowlock.v_reassignments.topic_id IS 'The topic''s id.';

COMMENT ON VIEW rowlock.v_balancer IS
    'Shows the moves that the balancer is running, the last 100 moves that have ended, and its refusals, which are reasons why it does not start a move. '
    'Refusals come first, followed by the newest move.';
COMMENT ON COLUMN rowlock.v_balancer.state IS '`refused`, `running`, `done`, `cancelled`, or `overridden` by an operator.';
COMMENT ON COLUMN rowlock.v_balancer.reason IS 'The kind of move.';
COMMENT ON COLUMN rowlock.v_balancer.topic IS 'For a refusal, the topic of the first affected partition. Null if it is not about certain partitions.';
COMMENT ON COLUMN rowlock.v_balancer.partition IS 'That partition.';
COMMENT ON COLUMN rowlock.v_balancer.partitions IS 'The number of affected partitions.';
COMMENT ON COLUMN rowlock.v_balancer.from_replicas IS 'The replicas before the move. Null for a refusal.';
COMMENT ON COLUMN rowlock.v_balancer.to_replicas IS 'The replicas after the move. Null for a refusal.';
COMMENT ON COLUMN rowlock.v_balancer.bytes IS 'The estimated bytes to copy. Null for a refusal.';
COMMENT ON COLUMN rowlock.v_balancer.started_at IS 'When the move started. Null for a refusal.';
COMMENT ON COLUMN rowlock.v_balancer.ended_at IS 'When the balancer noticed the move''s end. Null while it runs, if it was overridden, and for a refusal.';
COMMENT ON COLUMN rowlock.v_balancer.explanation IS 'Why the partition moves, or why it does not.';
COMMENT ON COLUMN rowlock.v_balancer.move IS 'The move''s sequence number in the cluster. Null for a refusal.';

COMMENT ON VIEW rowlock.v_groups IS 'One row for each group, including groups that only have committed or SQL-stored offsets.';
COMMENT ON COLUMN rowlock.v_groups.group_id IS 'The group.';
COMMENT ON COLUMN rowlock.v_groups.phase IS 'Kafka''s group state, which depends on the group type.';
COMMENT ON COLUMN rowlock.v_groups.phase_since IS 'When the group entered that state; null if it has only SQL-stored offsets.';
COMMENT ON COLUMN rowlock.v_groups.members IS 'The number of members.';
COMMENT ON COLUMN rowlock.v_groups.committed_offsets IS 'The number of partitions with a committed offset.';
COMMENT ON COLUMN rowlock.v_groups.protocol_type IS
    '`consumer` for consumers, `share` or `streams` for those group types; null if the group never had members.';
COMMENT ON COLUMN rowlock.v_groups.protocol IS 'The assignor of this generation.';
COMMENT ON COLUMN rowlock.v_groups.generation IS 'In a classic group, increases with each completed rebalance. In other groups, the group epoch.';
COMMENT ON COLUMN rowlock.v_groups.subscribed_topics IS 'The topics that its consumers subscribe to; null if unknown.';
COMMENT ON COLUMN rowlock.v_groups.coordinator IS 'The coordinator''s node id.';
COMMENT ON COLUMN rowlock.v_groups.group_type IS '`classic`, `consumer`, `share` or `streams`.';
COMMENT ON COLUMN rowlock.v_groups.assignment_epoch IS 'The group epoch for which the target assignment was computed; null for a classic group.';

COMMENT ON VIEW rowlock.v_group_members IS 'One row for each member of a group. The columns from `member_epoch` on are null in a classic group.';
COMMENT ON COLUMN rowlock.v_group_members.group_id IS 'The group.';
COMMENT ON COLUMN rowlock.v_group_members.member_id IS 'The member.';
COMMENT ON COLUMN rowlock.v_group_members.instance_id IS 'The `group.instance.id` of a static member; otherwise null.';
COMMENT ON COLUMN rowlock.v_group_members.client_id IS 'The client''s id.';
COMMENT ON COLUMN rowlock.v_group_members.client_host IS 'The client''s address.';
COMMENT ON COLUMN rowlock.v_group_members.leads IS 'Whether the member is the group leader, which computes the assignment. Only a classic group has one.';
COMMENT ON COLUMN rowlock.v_group_members.protocols IS 'The member''s assignors, in order of preference. Empty if it leaves the choice to the coordinator.';
COMMENT ON COLUMN rowlock.v_group_members.assigned_partitions IS 'Arrays of partitions by topic.';
COMMENT ON COLUMN rowlock.v_group_members.session_timeout_ms IS 'The member''s session timeout.';
COMMENT ON COLUMN rowlock.v_group_members.rebalance_timeout_ms IS 'The member''s rebalance timeout.';
COMMENT ON COLUMN rowlock.v_group_members.member_epoch IS 'The member''s epoch; -2 for a static member that has left.';
COMMENT ON COLUMN rowlock.v_group_members.target_partitions IS 'The assignment that the member is moving to, in the format of `assigned_partitions`.';
COMMENT ON COLUMN rowlock.v_group_members.subscribed_topics IS 'The topics that the member named.';
COMMENT ON COLUMN rowlock.v_group_members.subscribed_regex IS 'The member''s regular expression, or null.';
COMMENT ON COLUMN rowlock.v_group_members.rack_id IS 'The member''s `client.rack`, or null.';

COMMENT ON VIEW rowlock.v_committed_offsets IS 'One row for each group and partition with a committed offset.';
COMMENT ON COLUMN rowlock.v_committed_offsets.group_id IS 'The group.';
COMMENT ON COLUMN rowlock.v_committed_offsets.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_committed_offsets.partition IS 'The partition.';
COMMENT ON COLUMN rowlock.v_committed_offsets.committed_offset IS 'The offset of the next record to consume.';
COMMENT ON COLUMN rowlock.v_committed_offsets.leader_epoch IS 'The leader epoch of the last consumed record; -1 if the client sent none.';
COMMENT ON COLUMN rowlock.v_committed_offsets.metadata IS 'The string that the client sent with the commit.';
COMMENT ON COLUMN rowlock.v_committed_offsets.committed_at IS 'The time of the commit. Repeating the same commit within 1 s may not change it.';
COMMENT ON COLUMN rowlock.v_committed_offsets.expires_at IS 'The expiry time, if the commit requested its own retention; otherwise null.';
COMMENT ON COLUMN rowlock.v_committed_offsets.topic_id IS 'The topic''s id.';

COMMENT ON VIEW rowlock.v_consumers IS
    'Shows the consumers of all kinds, also those in attached databases, as of the last survey. One row for each consumer and topic.';
COMMENT ON COLUMN rowlock.v_consumers.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_consumers.name IS 'The name of the group, the inbox or the table, or an intake''s target topic.';
COMMENT ON COLUMN rowlock.v_consumers.kind IS '`group`, `queue`, `position`, `inbox`, `table` or `intake`.';
COMMENT ON COLUMN rowlock.v_consumers.lag IS 'The offsets that it has not processed; null while a partition''s leader does not respond.';
COMMENT ON COLUMN rowlock.v_consumers.lag_seconds IS 'The age of the oldest of those records; 0 without lag, and null if it is unknown.';
COMMENT ON COLUMN rowlock.v_consumers.database IS '`cluster`, or the attached database that has its progress; null for a group or a queue.';
COMMENT ON COLUMN rowlock.v_consumers.is_running IS 'Whether it has members or is open, or has recently moved an offset without members.';
COMMENT ON COLUMN rowlock.v_consumers.records_per_second IS 'Its progress between the last two surveys.';
COMMENT ON COLUMN rowlock.v_consumers.last_progress_at IS 'When it last moved an offset; null if that is unknown.';
COMMENT ON COLUMN rowlock.v_consumers.holds_retention IS 'Whether retention or compaction waits for it.';
COMMENT ON COLUMN rowlock.v_consumers.overtaken_at IS 'From when the limit on the age may delete its first unread record; otherwise null.';
COMMENT ON COLUMN rowlock.v_consumers.lost_records IS 'The deleted offsets that it has neither committed nor skipped yet.';
COMMENT ON COLUMN rowlock.v_consumers.partitions_beyond_end IS 'The number of partitions in which its offset is beyond the end.';
COMMENT ON COLUMN rowlock.v_consumers.dead_letter_topic IS 'That of a queue or an inbox; otherwise null.';

COMMENT ON VIEW rowlock.v_lag IS
    'One row for each group and partition, in the topics where the group has an offset or a subscribed member. Leaders report a changed high watermark '
    'every 5 s.';
COMMENT ON COLUMN rowlock.v_lag.group_id IS 'The group.';
COMMENT ON COLUMN rowlock.v_lag.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_lag.partition IS 'The partition.';
COMMENT ON COLUMN rowlock.v_lag.committed_offset IS 'The offset of the next record to consume; null without a commit.';
COMMENT ON COLUMN rowlock.v_lag.high_watermark IS 'The high watermark in the leader''s last report; null before the first one.';
COMMENT ON COLUMN rowlock.v_lag.lag IS '`high_watermark` minus `committed_offset`, and at least 0. Null without a report.';
COMMENT ON COLUMN rowlock.v_lag.reported_at IS 'The time of that report.';
COMMENT ON COLUMN rowlock.v_lag.beyond_end IS
    'Whether the offset is beyond the end of its partition. It becomes true up to 10 s after the commit, and is false without a leader.';

COMMENT ON VIEW rowlock.v_share_partitions IS 'One row for each share group and partition. Share groups commit no offsets, so they are not in `v_lag`.';
COMMENT ON COLUMN rowlock.v_share_partitions.group_id IS 'The share group.';
COMMENT ON COLUMN rowlock.v_share_partitions.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_share_partitions.partition IS 'The partition.';
COMMENT ON COLUMN rowlock.v_share_partitions.start_offset IS
    'The first record that is neither acknowledged nor archived. Null until the leader has applied `share.auto.offset.reset`.';
COMMENT ON COLUMN rowlock.v_share_partitions.completed_records IS 'The acknowledged and archived offsets after the start offset.';
COMMENT ON COLUMN rowlock.v_share_partitions.high_watermark IS 'As in `v_lag`.';
COMMENT ON COLUMN rowlock.v_share_partitions.lag IS
    '`high_watermark` minus `start_offset` and `completed_records`, and at least 0. Includes acquired records. Null without a start offset or a report.';
COMMENT ON COLUMN rowlock.v_share_partitions.updated_at IS 'When the state was last written.';
COMMENT ON COLUMN rowlock.v_share_partitions.reported_at IS 'When the high watermark was reported.';
COMMENT ON COLUMN rowlock.v_share_partitions.topic_id IS 'The topic''s id.';
COMMENT ON COLUMN rowlock.v_share_partitions.beyond_end IS 'As in `v_lag`, for the start offset.';

COMMENT ON VIEW rowlock.v_group_configs IS 'One row for each setting that is set on a group. Defaults are not listed, and the group need not exist.';
COMMENT ON COLUMN rowlock.v_group_configs.group_id IS 'The group.';
COMMENT ON COLUMN rowlock.v_group_configs.key IS 'The setting.';
COMMENT ON COLUMN rowlock.v_group_configs.value IS 'Its value.';
COMMENT ON COLUMN rowlock.v_group_configs.changed_at IS 'When the value was last written.';

COMMENT ON VIEW rowlock.v_coordinators IS
    'Groups are hashed to slots, and each slot has one coordinator. This view has one row for each slot. There are 64 slots until the cluster has more '
    'nodes than that.';
COMMENT ON COLUMN rowlock.v_coordinators.slot IS 'The slot, from 0 to 63. After a split into n slots, from n to 2n - 1.';
COMMENT ON COLUMN rowlock.v_coordinators.node_id IS 'The node that coordinates the slot''s groups; null until a node takes the slot.';
COMMENT ON COLUMN rowlock.v_coordinators.broker_epoch IS 'That node''s broker epoch when it took the slot.';
COMMENT ON COLUMN rowlock.v_coordinators.epoch IS 'Increases each time that a node takes the slot. It fences writes of earlier coordinators.';
COMMENT ON COLUMN rowlock.v_coordinators.alive IS 'Whether that node''s lease is still valid.';
COMMENT ON COLUMN rowlock.v_coordinators.groups IS 'The number of groups in the slot.';

COMMENT ON VIEW rowlock.v_transactions IS
    'One row for each open transaction, oldest first. A decided transaction stays until about 1 s after its markers are replicated.';
COMMENT ON COLUMN rowlock.v_transactions.transactional_id IS 'The producer''s `transactional.id`.';
COMMENT ON COLUMN rowlock.v_transactions.transaction_number IS 'The transaction''s sequence number within that id.';
COMMENT ON COLUMN rowlock.v_transactions.state IS '`Ongoing`, or after the decision `PrepareCommit` or `PrepareAbort`.';
COMMENT ON COLUMN rowlock.v_transactions.started_at IS 'When the transaction began, by the coordinator''s clock.';
COMMENT ON COLUMN rowlock.v_transactions.age IS 'The time since then.';
COMMENT ON COLUMN rowlock.v_transactions.timeout IS 'The age at which the coordinator aborts it.';
COMMENT ON COLUMN rowlock.v_transactions.partitions IS 'Its partitions, such as `orders-3`, except those of deleted topics.';
COMMENT ON COLUMN rowlock.v_transactions.groups IS 'The groups for which it has pending offsets.';
COMMENT ON COLUMN rowlock.v_transactions.producer_id IS 'The current producer id of the transactional id.';
COMMENT ON COLUMN rowlock.v_transactions.producer_epoch IS 'Its current epoch, which a decision may have bumped.';
COMMENT ON COLUMN rowlock.v_transactions.coordinator IS 'The node that coordinates it, or null.';
COMMENT ON COLUMN rowlock.v_transactions.abort_requested_at IS 'When `abort_transaction` was called for it, or null.';

COMMENT ON VIEW rowlock.v_backup IS 'One row, once a node has tried to write to its bucket. The row stays if the bucket is removed from the settings.';
COMMENT ON COLUMN rowlock.v_backup.location IS 'The bucket''s URL.';
COMMENT ON COLUMN rowlock.v_backup.manifest IS 'The object that lists the contents of the newest backup; null before the first backup.';
COMMENT ON COLUMN rowlock.v_backup.recoverable_at IS 'A restore has everything that was committed before this time. Null until the first backup is complete.';
COMMENT ON COLUMN rowlock.v_backup.age IS 'The time since `recoverable_at`.';
COMMENT ON COLUMN rowlock.v_backup.bytes IS 'The size of the records that the manifest lists. The bucket also stores those of earlier manifests.';
COMMENT ON COLUMN rowlock.v_backup.problem IS 'Why the backup is behind or damaged, in at most 1,000 characters; otherwise null.';

COMMENT ON VIEW rowlock.v_deletion IS
    'Shows the time up to which deleted data is erased for good. One row for each topic and kind of deletion, and one for all deleted topics.';
COMMENT ON COLUMN rowlock.v_deletion.topic IS 'The topic''s name; null for the kind `topic`.';
COMMENT ON COLUMN rowlock.v_deletion.kind IS '`tombstone`, `trim` or `topic`. A topic has a `tombstone` row once an erasure has found that it is compacted.';
COMMENT ON COLUMN rowlock.v_deletion.final_before IS
    'What was deleted before this time is erased from all nodes and the bucket; null until the first erasure is final.';
COMMENT ON COLUMN rowlock.v_deletion.erased_before IS 'What was deleted before this time is erased everywhere except in earlier backups.';
COMMENT ON COLUMN rowlock.v_deletion.waits_for IS 'What delays the next erasure; otherwise null.';
COMMENT ON COLUMN rowlock.v_deletion.other_copies IS
    'The inboxes, materialized tables and `*_parked` views in this database that may still have the topic''s records; otherwise null.';
COMMENT ON COLUMN rowlock.v_deletion.held_by IS
    'The consumers that retention waits for and that have unread records, and the names in `retention.consumers` that match no consumer; otherwise null.';
COMMENT ON COLUMN rowlock.v_deletion.held_from IS 'The timestamp of their oldest such record. Retention and the removal of tombstones wait from there on.';

COMMENT ON VIEW rowlock.v_topic_restores IS 'One row for each topic that `rowlock topic restore` has created.';
COMMENT ON COLUMN rowlock.v_topic_restores.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_topic_restores.topic_id IS 'Its new id.';
COMMENT ON COLUMN rowlock.v_topic_restores.former_topic_id IS 'Its id in the backup.';
COMMENT ON COLUMN rowlock.v_topic_restores.restored_at IS 'The time of the restore.';
COMMENT ON COLUMN rowlock.v_topic_restores.end_offsets IS 'The offset after each partition''s last restored record.';

COMMENT ON VIEW rowlock.v_restored_topics IS 'One row for each topic and each restore from the bucket.';
COMMENT ON COLUMN rowlock.v_restored_topics.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_restored_topics.restored_at IS 'The time of the restore.';
COMMENT ON COLUMN rowlock.v_restored_topics.end_offsets IS
    'The end of the restored records in each partition. The largest `bigint` for a mirror topic, because its link continues to copy.';

COMMENT ON VIEW rowlock.v_roll_call IS 'One row while a consistency check waits for nodes.';
COMMENT ON COLUMN rowlock.v_roll_call.server_started_at IS 'When this PostgreSQL server started.';
COMMENT ON COLUMN rowlock.v_roll_call.waits_for IS 'The nodes that have not responded.';
COMMENT ON COLUMN rowlock.v_roll_call.waits_until IS 'When the check stops waiting; null if it waits for every node.';
COMMENT ON COLUMN rowlock.v_roll_call.given_up IS 'The nodes that were excluded with `go_on_without`.';

COMMENT ON VIEW rowlock.v_recovering IS 'Partitions that wait for a leader after PostgreSQL was rolled back or rebuilt.';
COMMENT ON COLUMN rowlock.v_recovering.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_recovering.partition IS 'The partition.';
COMMENT ON COLUMN rowlock.v_recovering.replicas IS 'As in `v_partitions`.';
COMMENT ON COLUMN rowlock.v_recovering.reported IS 'The replicas that have reported the end of their log.';
COMMENT ON COLUMN rowlock.v_recovering.given_up IS 'The replicas that were excluded with `go_on_without`.';
COMMENT ON COLUMN rowlock.v_recovering.waits_for IS
    'The nodes that must still report. This can include nodes outside `replicas`, to which the partition may have moved.';
COMMENT ON COLUMN rowlock.v_recovering.topic_id IS 'The topic''s id.';

COMMENT ON VIEW rowlock.v_restored_transactions IS 'One row for each partition in which a transaction was open when PostgreSQL was rolled back or rebuilt.';
COMMENT ON COLUMN rowlock.v_restored_transactions.transactional_id IS 'Null if the restored database does not know the producer.';
COMMENT ON COLUMN rowlock.v_restored_transactions.producer_id IS 'The producer id of the records.';
COMMENT ON COLUMN rowlock.v_restored_transactions.producer_epoch IS 'Their producer epoch.';
COMMENT ON COLUMN rowlock.v_restored_transactions.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_restored_transactions.partition IS 'The partition.';
COMMENT ON COLUMN rowlock.v_restored_transactions.first_offset IS 'The transaction''s first offset in this partition.';
COMMENT ON COLUMN rowlock.v_restored_transactions.outcome IS '`COMMITTED`, `ABORTED`, or `WAITING` until every partition has a leader.';
COMMENT ON COLUMN rowlock.v_restored_transactions.possibly_partial IS
    'Whether it was aborted in this partition. Its other partitions or its offsets may then have been committed.';
COMMENT ON COLUMN rowlock.v_restored_transactions.restored_state IS 'The state of the transactional id in the restored database.';
COMMENT ON COLUMN rowlock.v_restored_transactions.changed_at IS 'When the outcome was recorded.';

COMMENT ON VIEW rowlock.v_links IS 'One row for each link.';
COMMENT ON COLUMN rowlock.v_links.link IS 'Its name.';
COMMENT ON COLUMN rowlock.v_links.state IS '`running`, `paused`, `promoted` or `failed-over`.';
COMMENT ON COLUMN rowlock.v_links.source IS 'The source cluster''s addresses.';
COMMENT ON COLUMN rowlock.v_links.source_cluster_id IS 'The source cluster''s id.';
COMMENT ON COLUMN rowlock.v_links.topics IS 'The number of its topics, including promoted ones.';
COMMENT ON COLUMN rowlock.v_links.lag_records IS 'The number of offsets by which the mirror topics are behind the source cluster''s last known ends.';
COMMENT ON COLUMN rowlock.v_links.lag_seconds IS 'The largest `lag_seconds` among its partitions.';
COMMENT ON COLUMN rowlock.v_links.groups IS 'The number of groups whose offsets were copied last.';
COMMENT ON COLUMN rowlock.v_links.groups_read_at IS 'When those offsets were read from the source cluster.';
COMMENT ON COLUMN rowlock.v_links.problems IS 'What has stopped or failed: at most 100 messages of 1,000 characters.';
COMMENT ON COLUMN rowlock.v_links.reported_at IS 'The time of the last report.';

COMMENT ON VIEW rowlock.v_link_topics IS 'One row for each topic that a link copies or has copied.';
COMMENT ON COLUMN rowlock.v_link_topics.link IS 'The link.';
COMMENT ON COLUMN rowlock.v_link_topics.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_link_topics.state IS '`copying`, `promoting`, `failing-over`, `promoted` or `failed-over`.';
COMMENT ON COLUMN rowlock.v_link_topics.copied_ends IS 'Each partition''s `copied_end`, in order. Null until the promotion or failover has ended.';
COMMENT ON COLUMN rowlock.v_link_topics.boundaries IS 'Each partition''s `boundary`, in order. Null until the promotion or failover has ended.';
COMMENT ON COLUMN rowlock.v_link_topics.topic_id IS 'The topic''s id in this cluster.';
COMMENT ON COLUMN rowlock.v_link_topics.source_topic_id IS 'Its id in the source cluster; null if that has no topic ids.';

COMMENT ON VIEW rowlock.v_link_partitions IS 'One row for each partition of the topics in `v_link_topics`.';
COMMENT ON COLUMN rowlock.v_link_partitions.link IS 'The link.';
COMMENT ON COLUMN rowlock.v_link_partitions.topic IS 'The topic''s name.';
COMMENT ON COLUMN rowlock.v_link_partitions.state IS 'As in `v_link_topics`.';
COMMENT ON COLUMN rowlock.v_link_partitions.topic_id IS 'The topic''s id in this cluster.';
COMMENT ON COLUMN rowlock.v_link_partitions.partition IS 'The partition.';
COMMENT ON COLUMN rowlock.v_link_partitions.source_end IS 'The source cluster''s last known high watermark.';
COMMENT ON COLUMN rowlock.v_link_partitions.source_end_at IS 'When `source_end` was read.';
COMMENT ON COLUMN rowlock.v_link_partitions.copied_end IS 'The offset below which the mirror topic''s records are committed.';
COMMENT ON COLUMN rowlock.v_link_partitions.lag_records IS '`source_end` minus `copied_end`. After a failover, the offsets that are known to be lost.';
COMMENT ON COLUMN rowlock.v_link_partitions.lag_seconds IS 'The time since the mirror partition was last known to be complete; 0 once copying has ended.';
COMMENT ON COLUMN rowlock.v_link_partitions.boundary IS 'The offset of the marker that a promotion or failover has written. Local records follow it.';
COMMENT ON COLUMN rowlock.v_link_partitions.aborted_producers IS 'The producers whose transactions a failover has aborted.';
COMMENT ON COLUMN rowlock.v_link_partitions.problem IS 'Why the partition is not being copied, or null.';
COMMENT ON COLUMN rowlock.v_link_partitions.reported_at IS 'The time of the last report.';

COMMENT ON VIEW rowlock.v_users IS 'One row for each SCRAM credential of a user. Salts and keys are not shown.';
COMMENT ON COLUMN rowlock.v_users.username IS 'The user''s name.';
COMMENT ON COLUMN rowlock.v_users.mechanism IS '`SCRAM-SHA-256` or `SCRAM-SHA-512`.';
COMMENT ON COLUMN rowlock.v_users.iterations IS 'The iteration count of the key derivation.';
COMMENT ON COLUMN rowlock.v_users.changed_at IS 'When the credential was last set.';

COMMENT ON VIEW rowlock.v_quotas IS 'One row for each quota.';
COMMENT ON COLUMN rowlock.v_quotas.user_name IS 'The user, `<default>`, or null.';
COMMENT ON COLUMN rowlock.v_quotas.client_id IS 'The client id, `<default>`, or null.';
COMMENT ON COLUMN rowlock.v_quotas.ip IS 'The IP address, `<default>`, or null.';
COMMENT ON COLUMN rowlock.v_quotas.quota IS 'Its kind, such as `producer_byte_rate`.';
COMMENT ON COLUMN rowlock.v_quotas.value IS 'The limit.';
COMMENT ON COLUMN rowlock.v_quotas.changed_at IS 'When it was last changed.';

COMMENT ON VIEW rowlock.v_acls IS 'One row for each ACL.';
COMMENT ON COLUMN rowlock.v_acls.resource_type IS 'Kafka''s name, such as `TOPIC`, `GROUP` or `CLUSTER`.';
COMMENT ON COLUMN rowlock.v_acls.pattern_type IS '`LITERAL` or `PREFIXED`.';
COMMENT ON COLUMN rowlock.v_acls.resource_name IS 'A name, a prefix, or `*`.';
COMMENT ON COLUMN rowlock.v_acls.principal IS 'Such as `User:alice`.';
COMMENT ON COLUMN rowlock.v_acls.host IS 'An IP address, a CIDR range, or `*`.';
COMMENT ON COLUMN rowlock.v_acls.operation IS 'Kafka''s name, such as `READ` or `ALL`.';
COMMENT ON COLUMN rowlock.v_acls.permission IS '`ALLOW` or `DENY`.';
COMMENT ON COLUMN rowlock.v_acls.changed_at IS 'When the ACL was stored.';

COMMENT ON VIEW rowlock.v_delegation_tokens IS 'One row for each delegation token, until it is removed.';
COMMENT ON COLUMN rowlock.v_delegation_tokens.token_id IS 'The username with which the token logs in.';
COMMENT ON COLUMN rowlock.v_delegation_tokens.owner IS 'The user as whom it logs in.';
COMMENT ON COLUMN rowlock.v_delegation_tokens.requester IS 'The user who created it.';
COMMENT ON COLUMN rowlock.v_delegation_tokens.renewers IS 'The other users who may renew or expire it.';
COMMENT ON COLUMN rowlock.v_delegation_tokens.issued_at IS 'When it was created.';
COMMENT ON COLUMN rowlock.v_delegation_tokens.expires_at IS 'When it expires, unless it is renewed.';
COMMENT ON COLUMN rowlock.v_delegation_tokens.renewable_until IS 'The latest possible expiry.';

COMMENT ON VIEW rowlock.v_declarations IS 'One row for each object that has an owner.';
COMMENT ON COLUMN rowlock.v_declarations.owner IS 'The `--owner` of `rowlock apply`.';
COMMENT ON COLUMN rowlock.v_declarations.revision IS 'The owner''s stored revision, or null.';
COMMENT ON COLUMN rowlock.v_declarations.kind IS '`topic`, `subject`, `user`, `acl`, `quota` or `database`.';
COMMENT ON COLUMN rowlock.v_declarations.name IS 'The object. For an ACL its principal, and for a quota its entity.';
COMMENT ON COLUMN rowlock.v_declarations.detail IS 'The rest of an ACL, or the kind of a quota. Otherwise null.';
COMMENT ON COLUMN rowlock.v_declarations.owned_since IS 'When the owner got the object. For a database, its last change.';

COMMENT ON COLUMN rowlock.v_positions.beyond_end IS
    'As in `v_lag`. Only in the cluster''s database, because an application database does not know the partition''s end.';
