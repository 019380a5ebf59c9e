package io.rowlock.broker.cluster.state;

import static io.rowlock.broker.cluster.state.ClusterEvent.ADDED_PARTITIONS;
import static io.rowlock.broker.cluster.state.ClusterEvent.FAILBACK;
import static io.rowlock.broker.cluster.state.ClusterEvent.FAILOVER;
import static io.rowlock.broker.cluster.state.ClusterEvent.LOST_COMMITS;
import static io.rowlock.broker.cluster.state.ClusterEvent.LOST_DISK;
import static io.rowlock.broker.cluster.state.ClusterEvent.OFF_AND_ON;
import static io.rowlock.broker.cluster.state.ClusterEvent.PROMOTION;
import static io.rowlock.broker.cluster.state.ClusterEvent.REBUILD;
import static io.rowlock.broker.cluster.state.ClusterEvent.RECREATED_TOPIC;
import static io.rowlock.broker.cluster.state.ClusterEvent.RESTORE;
import static io.rowlock.broker.cluster.state.ClusterEvent.RESTORED_TOPIC;
import static io.rowlock.broker.cluster.state.ClusterEvent.UPGRADE;
import static io.rowlock.broker.cluster.state.Effect.conditional;
import static io.rowlock.broker.cluster.state.Effect.kept;
import static io.rowlock.broker.cluster.state.Effect.rejected;
import static io.rowlock.broker.cluster.state.Effect.reset;
import static io.rowlock.broker.cluster.state.EntryPolicy.NOT_RESTORED;
import static io.rowlock.broker.cluster.state.EntryPolicy.NOT_UPLOADED;
import static io.rowlock.broker.cluster.state.EntryPolicy.RESTORED;
import static io.rowlock.broker.cluster.state.EntryPolicy.RIGHTS;

import java.util.List;
import java.util.Map;

/**
 * Every kind of state in a cluster, with its metadata entries and the effect of each event on it. Restores follow the entries' policies, and {@code docs/reference/guarantees.md} is generated from the effects.
 */
@SuppressWarnings("ImmutableEnumChecker") // The collections are immutable.
public enum StateKind {
    PLAIN_TOPICS(
            "records",
            Map.of(
                    "unclean-partition",
                    NOT_RESTORED,
                    "offset-gap",
                    NOT_RESTORED,
                    "deleted-topic",
                    NOT_RESTORED,
                    "moved-replica",
                    NOT_RESTORED),
            conditional(
                    "Records that a forced deletion could not upload are lost. `rowlock doctor` lists their offsets.",
                    RESTORED_TOPIC),
            kept(UPGRADE, REBUILD, PROMOTION, ADDED_PARTITIONS),
            reset(
                    "The new leader downloads the last backup. `rowlock doctor` lists the loss after the unclean election.",
                    LOST_DISK),
            conditional(
                    "Records are kept within the [limits of the consistency check](../design/metadata.md#limits-of-the-recovery).",
                    LOST_COMMITS),
            reset("Records after the recoverable time may be lost. The report has the end offsets.", RESTORE),
            reset("Records that the link had not copied are lost, and the command prints their offsets.", FAILOVER),
            kept(
                    "A topic is rejected if it has records that the other cluster lacks, or if compaction there has removed their last common record.",
                    FAILBACK),
            reset("Deleted. Backups keep them for `backup-retention`.", RECREATED_TOPIC),
            kept(
                    "The backup lacks the topic while `remote.log.copy.disable` is set, which `rowlock doctor` lists.",
                    OFF_AND_ON)),
    COMPACTED_TOPICS(
            "compacted topics",
            Map.of(),
            kept(UPGRADE, LOST_COMMITS, REBUILD, PROMOTION, FAILBACK, RESTORED_TOPIC),
            reset("A key whose latest records are lost returns to its earlier value.", LOST_DISK, RESTORE, FAILOVER),
            rejected("A key would move away from its old value. An empty topic can get partitions.", ADDED_PARTITIONS),
            reset("Deleted.", RECREATED_TOPIC),
            kept(
                    "After a pause of the uploads, the whole log is uploaded again, so deleted keys stay deleted.",
                    OFF_AND_ON)),
    TIERED_TOPICS(
            "tiered topics",
            Map.of("deleted-records", RESTORED, "manifest-adoption", RESTORED),
            kept(RESTORED_TOPIC),
            kept(UPGRADE, FAILBACK, ADDED_PARTITIONS),
            conditional(
                    "Trims since the last backup are undone if no running node or metadata snapshot knows them. Repeat them.",
                    LOST_COMMITS,
                    REBUILD),
            reset("They lose the same records as other topics.", LOST_DISK, RESTORE, FAILOVER, RECREATED_TOPIC),
            kept("The mirror topic has all records on disk until its promotion.", PROMOTION),
            rejected(
                    "Turning tiering off needs `remote.log.delete.on.disable`, which deletes the evicted records.",
                    OFF_AND_ON)),
    LINKED_TOPICS(
            "mirror topics",
            Map.of("link-epoch", NOT_RESTORED),
            reset(
                    "A mirror topic returns as an ordinary topic. If the source cluster restores its topic, copying stops. `link status` lists both.",
                    RESTORED_TOPIC),
            kept(UPGRADE, PROMOTION, FAILBACK),
            conditional(
                    "The link copies the missing records again. It stops with a problem if the source cluster has compacted the mirror topic's last record.",
                    LOST_DISK,
                    RESTORE),
            conditional(
                    "The link stops copying a topic that it cannot verify, and `link status` shows the problem.",
                    LOST_COMMITS,
                    REBUILD),
            reset("Copying ends. The command prints what was not copied.", FAILOVER),
            rejected("Add the partitions in the source cluster.", ADDED_PARTITIONS),
            rejected(
                    "If the source cluster re-creates its topic, copying stops, and the mirror topic keeps its records.",
                    RECREATED_TOPIC),
            reset(
                    "Records that the source cluster deletes while the link is paused are skipped. `rowlock doctor` lists their offsets.",
                    OFF_AND_ON)),
    TRANSACTIONS(
            "transactions",
            Map.of("producer-id-floor", RESTORED),
            conditional(
                    "If a transaction stays open during the deletion, its partitions lose all records from its first record on. `rowlock doctor` lists them.",
                    RESTORED_TOPIC),
            kept(UPGRADE, ADDED_PARTITIONS, OFF_AND_ON),
            reset(
                    "A transaction loses its records in those partitions, and keeps the others.",
                    LOST_DISK,
                    RECREATED_TOPIC),
            reset(
                    "Producers fail. `v_restored_transactions` lists the outcome of each open transaction.",
                    LOST_COMMITS,
                    REBUILD),
            reset(
                    "Those after the recoverable time may be partial. The report names the partitions that end inside one.",
                    RESTORE),
            kept("The promotion waits for open ones.", PROMOTION, FAILBACK),
            reset("Open ones are aborted, and the command prints their producers.", FAILOVER)),
    GROUP_OFFSETS(
            "group offsets",
            Map.of(),
            kept(RESTORED_TOPIC),
            kept(UPGRADE, PROMOTION, FAILBACK, OFF_AND_ON),
            conditional(
                    "New records follow a [gap](../design/replication.md#elections-that-lose-records), so groups skip none. `rowlock doctor` lists an offset beyond the gap.",
                    LOST_DISK),
            reset(
                    "Older or missing, which `rowlock doctor` lists. A group without offsets follows `auto.offset.reset`.",
                    LOST_COMMITS,
                    REBUILD),
            reset(
                    "Older, and never ahead of the records. The report or `link status` has their time.",
                    RESTORE,
                    FAILOVER),
            kept(
                    "Each group with offsets in the topic gets the first offsets of the new partitions.",
                    ADDED_PARTITIONS),
            reset("Deleted with the topic. Its groups start at the beginning of the new one.", RECREATED_TOPIC)),
    SHARE_OFFSETS(
            "progress of share groups",
            Map.of(),
            conditional(
                    "Only the start offset is restored. Acknowledged records above it are delivered again.",
                    RESTORED_TOPIC),
            kept(UPGRADE, LOST_DISK, OFF_AND_ON),
            reset(
                    "Older or missing, which `rowlock doctor` lists. A group without offsets follows `share.auto.offset.reset`.",
                    LOST_COMMITS,
                    REBUILD),
            reset("Older. All records from the start offset on are delivered again.", RESTORE, FAILOVER),
            conditional(
                    "Only the start offset is copied. Acknowledged records above it are delivered again.",
                    PROMOTION,
                    FAILBACK),
            kept("A group that reads the topic starts at the first offsets of the new partitions.", ADDED_PARTITIONS),
            reset("Deleted with the topic.", RECREATED_TOPIC)),
    GROUP_SETTINGS(
            "group settings",
            Map.of("group-config", RIGHTS, "link-group-config", RESTORED),
            kept(RESTORED_TOPIC),
            kept(
                    UPGRADE,
                    LOST_DISK,
                    LOST_COMMITS,
                    REBUILD,
                    RESTORE,
                    PROMOTION,
                    FAILOVER,
                    ADDED_PARTITIONS,
                    RECREATED_TOPIC,
                    OFF_AND_ON),
            kept("Values that the other cluster has deleted stay, and `link check` names their groups.", FAILBACK)),
    TOPIC_SETTINGS(
            "topic settings",
            Map.of(),
            reset("Retention is off, and the command prints its former values. The others are kept.", RESTORED_TOPIC),
            kept(UPGRADE, LOST_DISK, ADDED_PARTITIONS, OFF_AND_ON),
            conditional(
                    "They are kept if a running node knows them or, in a rebuild, a metadata snapshot does.",
                    LOST_COMMITS,
                    REBUILD),
            kept("The original cluster's startup defaults become dynamic settings, which the report lists.", RESTORE),
            kept(
                    "Except those that each cluster has for itself, which `link check` lists.",
                    PROMOTION,
                    FAILOVER,
                    FAILBACK),
            reset(
                    "The new topic has those of its creation, or the former ones if it is auto-created.",
                    RECREATED_TOPIC)),
    DELETION_PROTECTION(
            "deletion protection",
            Map.of(),
            kept(LOST_DISK, RESTORE, ADDED_PARTITIONS),
            kept(UPGRADE),
            conditional("It is kept if a running node or a metadata snapshot knows it.", LOST_COMMITS, REBUILD),
            kept("A link turns it on in the mirror topic, and never off.", PROMOTION, FAILOVER, FAILBACK),
            rejected("Set `deletion.protection=false` first.", RECREATED_TOPIC, RESTORED_TOPIC),
            kept("The retention that the topic had inherited stays among its own settings.", OFF_AND_ON)),
    CONSUMER_STATUSES(
            "what `v_consumers` shows",
            Map.of(),
            kept(LOST_DISK, ADDED_PARTITIONS, OFF_AND_ON),
            kept(UPGRADE),
            reset(
                    "The next survey measures it again. It may miss a loss that a stopped consumer had not skipped yet.",
                    LOST_COMMITS,
                    REBUILD,
                    RESTORE,
                    PROMOTION,
                    FAILOVER,
                    FAILBACK,
                    RECREATED_TOPIC,
                    RESTORED_TOPIC)),
    FINAL_DELETIONS(
            "final deletions",
            Map.of("deletion", NOT_UPLOADED),
            kept(ADDED_PARTITIONS),
            kept(UPGRADE),
            conditional("Deletions after the time in `v_deletion` may be undone. Erase the old disks.", LOST_DISK),
            kept("`v_deletion` may show earlier times until the next erasure.", LOST_COMMITS, REBUILD),
            reset(
                    "Deletions after the backup are undone, and the original cluster's objects stay in its bucket. `v_deletion` starts without times.",
                    RESTORE),
            kept("Each cluster erases its own copy, and has its own `v_deletion`.", PROMOTION, FAILBACK),
            reset(
                    "Deletions that the link had not copied are undone, and the command prints the missing offsets.",
                    FAILOVER),
            reset(
                    "A restore undoes deletions. The topic has no times in `v_deletion` until its first erasure.",
                    RESTORED_TOPIC),
            kept("In `v_deletion`, the row for deleted topics covers the old topic.", RECREATED_TOPIC),
            kept(
                    "The times in `v_deletion` do not advance while erasure or compaction is off. With another bucket, the view starts without times.",
                    OFF_AND_ON)),
    ACLS(
            "ACLs",
            Map.of("acl", RIGHTS, "restored-rights", NOT_RESTORED),
            kept(RESTORED_TOPIC),
            kept(UPGRADE, LOST_DISK, ADDED_PARTITIONS, RECREATED_TOPIC, OFF_AND_ON),
            conditional(
                    "If no node can verify them, the cluster serves only super users until you confirm them.",
                    LOST_COMMITS,
                    REBUILD),
            reset("Those of the backup. The report warns that revoked rights return.", RESTORE),
            kept("Except those that `link check` lists, such as rights on the cluster.", PROMOTION, FAILOVER),
            reset(
                    "New ones are copied, but revocations are not. The promotion waits while only this cluster allows access to its topics.",
                    FAILBACK)),
    USERS(
            "users, quotas, tokens and client metrics",
            Map.of(
                    "scram-credential",
                    RIGHTS,
                    "scram-decoy-key",
                    RIGHTS,
                    "quota",
                    RIGHTS,
                    "delegation-token",
                    RIGHTS,
                    "orphaned-right",
                    RIGHTS,
                    "used-admin-name",
                    RIGHTS,
                    "ended-session",
                    RIGHTS,
                    "client-metrics",
                    RIGHTS),
            kept(RESTORED_TOPIC),
            kept(UPGRADE, LOST_DISK, ADDED_PARTITIONS, RECREATED_TOPIC, OFF_AND_ON),
            conditional("If no node can verify them, you must confirm them with the ACLs.", LOST_COMMITS, REBUILD),
            reset("Those of the backup, so deleted users return.", RESTORE),
            reset(
                    "Each cluster has its own. `link check` lists the source cluster's users and quotas.",
                    PROMOTION,
                    FAILOVER,
                    FAILBACK)),
    SCHEMAS(
            "schemas",
            Map.of(),
            kept(RESTORED_TOPIC),
            kept(UPGRADE, LOST_DISK, ADDED_PARTITIONS, RECREATED_TOPIC, OFF_AND_ON),
            kept("The nodes write them back.", LOST_COMMITS, REBUILD),
            reset("Those of the backup, which cover its records. The report counts them.", RESTORE),
            conditional("Schemas are copied only if the link has `--source-registry-url`.", PROMOTION, FAILBACK),
            reset(
                    "Those of the last seconds may be missing. Their ids are not reused, so their records fail to decode.",
                    FAILOVER)),
    DECLARATIONS(
            "owners of declarations",
            Map.of(
                    "owner-revision",
                    RIGHTS,
                    "owned-user",
                    RIGHTS,
                    "owned-acl",
                    RIGHTS,
                    "owned-quota",
                    RIGHTS,
                    "owned-topic",
                    RIGHTS,
                    "owned-subject",
                    RIGHTS),
            kept(RESTORED_TOPIC),
            kept(UPGRADE, LOST_DISK, LOST_COMMITS, REBUILD, RESTORE, ADDED_PARTITIONS, RECREATED_TOPIC, OFF_AND_ON),
            reset(
                    "Each cluster has its own. Run `rowlock apply` there, which prints the differences.",
                    PROMOTION,
                    FAILOVER,
                    FAILBACK)),
    LINKS(
            "links",
            Map.of("link", RIGHTS, "link-removed-deny", RESTORED, "link-findings", RESTORED),
            kept(RESTORED_TOPIC),
            kept(
                    UPGRADE,
                    LOST_DISK,
                    LOST_COMMITS,
                    REBUILD,
                    PROMOTION,
                    FAILOVER,
                    FAILBACK,
                    ADDED_PARTITIONS,
                    RECREATED_TOPIC,
                    OFF_AND_ON),
            reset(
                    "Links are paused, as the report says. Give their credentials again, unless both clusters have the same `rowlock.link.secret-key`.",
                    RESTORE)),
    DATABASES(
            "attached databases",
            Map.of("database", RIGHTS),
            kept(RESTORED_TOPIC),
            kept(UPGRADE, LOST_DISK, LOST_COMMITS, REBUILD, ADDED_PARTITIONS, RECREATED_TOPIC, OFF_AND_ON),
            reset("Each is paused and has no password, as the report says. Attach it again.", RESTORE),
            reset(
                    "Each cluster has its own. [Attach a replica](../deploy/standby-cluster.md#move-an-applications-database) to the standby cluster.",
                    PROMOTION,
                    FAILOVER,
                    FAILBACK)),
    POSITIONS(
            "SQL-stored offsets",
            Map.of("restored-topic", RESTORED, "deleted-name", RESTORED),
            kept(
                    "The relay [moves them](../manage/backup-and-restore.md#offsets-in-an-applications-database).",
                    RESTORED_TOPIC),
            kept(UPGRADE, LOST_COMMITS, REBUILD, ADDED_PARTITIONS, OFF_AND_ON),
            conditional(
                    "No new record is skipped. Only a consumer that passes leader epochs detects the lost ones.",
                    LOST_DISK),
            reset(
                    "New records follow a [gap](../design/sql.md#after-a-restore-or-a-failover). An offset beyond the remaining records is lowered, which `rowlock doctor` or `move_positions` lists.",
                    RESTORE,
                    FAILOVER),
            kept(
                    "[Move them](../deploy/standby-cluster.md#move-the-positions) to the other cluster.",
                    PROMOTION,
                    FAILBACK),
            kept("The new topic continues the offsets of the deleted one.", RECREATED_TOPIC)),
    OUTBOX(
            "outbox rows and scheduled records",
            Map.of(),
            kept(
                    "Rows wait if the topic has SQL consumers. Otherwise they are set aside in `v_outbox_parked`, unless the relay re-creates the topic.",
                    RESTORED_TOPIC),
            kept(UPGRADE, PROMOTION, FAILBACK, ADDED_PARTITIONS, RECREATED_TOPIC, OFF_AND_ON),
            kept(
                    "Waiting rows are relayed. A batch whose outcome is unknown is set aside in `v_outbox_parked`.",
                    LOST_DISK,
                    LOST_COMMITS,
                    REBUILD,
                    RESTORE,
                    FAILOVER)),
    TABLES(
            "materialized tables",
            Map.of(),
            kept(RESTORED_TOPIC),
            kept(UPGRADE, LOST_COMMITS, REBUILD, PROMOTION, FAILBACK, ADDED_PARTITIONS, OFF_AND_ON),
            reset("The table drops the lost records. Rowlock adds a warning to `v_sink_parked`.", LOST_DISK),
            conditional(
                    "The table keeps the values of lost records, and Rowlock adds a warning to `v_sink_parked`. In the mode `all`, the table waits for an operator.",
                    RESTORE,
                    FAILOVER),
            rejected("The table keeps its rows, and waits for an operator.", RECREATED_TOPIC)),
    INBOXES(
            "inboxes",
            Map.of(),
            kept(UPGRADE, LOST_COMMITS, REBUILD, PROMOTION, FAILBACK, OFF_AND_ON),
            kept(
                    "Workers still process records already in the inbox, even if the topic has lost them. Rowlock adds a warning to `v_sink_parked` and continues with new records.",
                    LOST_DISK,
                    RESTORE,
                    FAILOVER),
            conditional(
                    "The inbox reads the new partitions from their start. A key that moves to one of them keeps its order only if the inbox has no lag.",
                    ADDED_PARTITIONS),
            conditional(
                    "If the inbox has read a re-created topic meanwhile, the restore needs `--skip-backlog`. The inbox then skips to the restored end, with a warning in `v_sink_parked`.",
                    RESTORED_TOPIC),
            kept("The inbox keeps its records, and continues at the start of the new topic.", RECREATED_TOPIC)),
    NODES(
            "nodes, the balancer and the cluster secret",
            Map.of(
                    "node-features",
                    NOT_RESTORED,
                    "authenticating-node",
                    NOT_RESTORED,
                    "node-defaults",
                    NOT_RESTORED,
                    "balancer",
                    NOT_RESTORED,
                    "demotion",
                    NOT_RESTORED,
                    "balancer-default",
                    RESTORED,
                    "cluster-secret",
                    NOT_UPLOADED),
            kept(RESTORED_TOPIC),
            kept(
                    UPGRADE,
                    LOST_DISK,
                    LOST_COMMITS,
                    REBUILD,
                    PROMOTION,
                    FAILOVER,
                    FAILBACK,
                    ADDED_PARTITIONS,
                    RECREATED_TOPIC,
                    OFF_AND_ON),
            reset("The restored cluster has a new id and secret. The report shows the placement.", RESTORE)),
    FEATURE_LEVELS(
            "feature levels",
            Map.of("feature", RESTORED),
            kept(RESTORED_TOPIC),
            kept(
                    LOST_DISK,
                    LOST_COMMITS,
                    REBUILD,
                    RESTORE,
                    PROMOTION,
                    FAILOVER,
                    FAILBACK,
                    ADDED_PARTITIONS,
                    RECREATED_TOPIC),
            kept(
                    "Raised to those of 1.2.0 by the first upgraded node, and further once all nodes support that.",
                    UPGRADE),
            rejected("A level cannot be lowered.", OFF_AND_ON)),
    DELETED_TOPICS(
            "deleted topics and their restores",
            Map.of("topic-restore", NOT_UPLOADED),
            kept(RESTORED_TOPIC),
            kept(LOST_DISK, ADDED_PARTITIONS, RECREATED_TOPIC),
            kept(UPGRADE),
            reset(
                    "A running restore fails, and you repeat it. `rowlock doctor` lists a restore with older group offsets.",
                    LOST_COMMITS,
                    REBUILD),
            reset("Each cluster lists and restores only its own.", RESTORE, PROMOTION, FAILOVER, FAILBACK),
            rejected(
                    "A topic that `remote.log.copy.disable` has taken out of the backup cannot be restored.",
                    OFF_AND_ON)),
    BACKUPS(
            "backups and reported losses",
            Map.of("backup", NOT_UPLOADED, "backup-problem", NOT_UPLOADED, "restored-from", RESTORED, "loss", RESTORED),
            kept(RESTORED_TOPIC),
            kept(
                    UPGRADE,
                    LOST_DISK,
                    LOST_COMMITS,
                    REBUILD,
                    PROMOTION,
                    FAILOVER,
                    FAILBACK,
                    ADDED_PARTITIONS,
                    RECREATED_TOPIC,
                    OFF_AND_ON),
            reset(
                    "The restored cluster begins with one backup, whose prefix the command prints. The original cluster's backups stay.",
                    RESTORE));

    private final String title;
    private final Map<String, EntryPolicy> entries;
    private final List<Effect> effects;

    StateKind(String title, Map<String, EntryPolicy> entries, Effect... effects) {
        this.title = title;
        this.entries = entries;
        this.effects = List.of(effects);
    }

    public String title() {
        return title;
    }

    /** By the name of the entry kind. */
    public Map<String, EntryPolicy> entries() {
        return entries;
    }

    /** @throws IllegalStateException unless the table has exactly one effect */
    public Effect after(ClusterEvent event) {
        List<Effect> found = effects.stream()
                .filter(effect -> effect.events().contains(event))
                .toList();
        if (found.size() != 1) {
            throw new IllegalStateException(this + " has " + found.size() + " effects for " + event);
        }
        return found.get(0);
    }
}
