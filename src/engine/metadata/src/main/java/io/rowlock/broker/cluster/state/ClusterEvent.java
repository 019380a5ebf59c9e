package io.rowlock.broker.cluster.state;

/** The events that every {@link StateKind} must have an {@link Effect} for. {@code guarantees.md} defines their titles. */
public enum ClusterEvent {
    UPGRADE("upgrade"),
    LOST_DISK("lost disks"),
    LOST_COMMITS("lost commits"),
    REBUILD("rebuild"),
    RESTORE("cluster restore"),
    PROMOTION("promotion"),
    FAILOVER("failover"),
    FAILBACK("failback"),
    ADDED_PARTITIONS("added partitions"),
    RECREATED_TOPIC("re-created topic"),
    RESTORED_TOPIC("topic restore"),
    OFF_AND_ON("feature off and on");

    private final String title;

    ClusterEvent(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
