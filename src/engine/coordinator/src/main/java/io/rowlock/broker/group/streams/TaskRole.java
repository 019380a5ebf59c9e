package io.rowlock.broker.group.streams;

import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;

/** The role in which a member holds a task. A task in a role is the unit of assignment, with a name such as {@code active:0}. */
public enum TaskRole {
    ACTIVE("active:"),
    STANDBY("standby:"),
    /** The sticky assignor never assigns this role. */
    WARMUP("warmup:");

    private final String prefix;

    TaskRole(String prefix) {
        this.prefix = prefix;
    }

    AssignedPartition of(Task task) {
        return AssignedPartition.withoutTopicId(prefix + task.subtopology(), task.partition());
    }

    /** Returns the unit of the same task in this role. */
    AssignedPartition of(AssignedPartition unit) {
        return of(Task.of(unit));
    }

    boolean isRoleOf(AssignedPartition unit) {
        return unit.name().startsWith(prefix);
    }

    List<Task> tasks(Collection<AssignedPartition> units) {
        return units.stream().filter(this::isRoleOf).map(Task::of).toList();
    }

    /** Converts the sorted units of this role to one entry for each subtopology, from its id and its partitions. */
    public <T> List<T> bySubtopology(Collection<AssignedPartition> sorted, BiFunction<String, List<Integer>, T> entry) {
        return AssignedPartition.byTopic(sorted).stream()
                .filter(units -> isRoleOf(units.get(0)))
                .map(units -> entry.apply(Task.of(units.get(0)).subtopology(), AssignedPartition.indexes(units)))
                .toList();
    }
}
