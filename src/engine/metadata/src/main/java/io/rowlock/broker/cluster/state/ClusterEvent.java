package io.rowlock.broker.cluster.state;

/** The events that every {@link StateKind} must have an {@link Effect} for. */
public enum ClusterEvent {
    UPGRADE("An upgrade"),
    LOST_DISK("The disks of all in-sync replicas are lost"),
    LOST_COMMITS("PostgreSQL loses commits"),
    REBUILD("A rebuild of PostgreSQL"),
    RESTORE("A restore from the bucket"),
    PROMOTION("A promotion"),
    FAILOVER("A failover"),
    FAILBACK("A failback"),
    ADDED_PARTITIONS("Partitions are added"),
    RECREATED_TOPIC("A topic is re-created"),
    RESTORED_TOPIC("A topic is deleted and restored"),
    OFF_AND_ON("A feature is turned off and on");

    private final String title;

    ClusterEvent(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
