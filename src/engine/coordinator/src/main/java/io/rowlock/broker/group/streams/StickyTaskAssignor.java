package io.rowlock.broker.group.streams;

import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.group.streams.TaskLoads.Holder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Assigns tasks evenly, and within that limit to members that have their state. The members' numbers of active tasks differ by
 * at most 1, and so do their numbers of stateful active tasks. All copies of a task are in different processes.
 *
 * <p>As in Kafka 4.4, it uses neither warm-up tasks nor client tags.
 */
final class StickyTaskAssignor {

    static final String NAME = "sticky";

    /**
     * A member as the assignor sees it.
     *
     * @param previous its part of the previous target assignment
     * @param offsets the changelog offsets of its local state
     */
    record Member(int number, String processId, Set<AssignedPartition> previous, Map<Task, Long> offsets) {}

    private record Standby(Task task, Holder holder) {}

    private final TaskLoads loads;
    private final Map<Task, Holder> previousOwners = new HashMap<>();
    /** The members that have a task's state: those with a standby task, the owner, and then the others by descending offset. */
    private final Map<Task, List<Holder>> withState = new HashMap<>();

    private StickyTaskAssignor(List<Member> members) {
        loads = new TaskLoads(members.stream().collect(Collectors.toMap(Member::number, Member::processId)));
        Map<Task, List<Member>> reporters = new HashMap<>();
        for (Member member : members) {
            Holder holder = loads.holder(member.number());
            TaskRole.ACTIVE.tasks(member.previous()).forEach(task -> previousOwners.put(task, holder));
            TaskRole.STANDBY
                    .tasks(member.previous())
                    .forEach(task -> withState(task).add(holder));
            member.offsets()
                    .keySet()
                    .forEach(task -> reporters
                            .computeIfAbsent(task, unused -> new ArrayList<>())
                            .add(member));
        }
        previousOwners.forEach((task, owner) -> withState(task).add(owner));
        reporters.forEach((task, all) -> all.stream()
                .sorted(Comparator.<Member>comparingLong(
                                member -> member.offsets().getOrDefault(task, 0L))
                        .reversed())
                .forEach(member -> withState(task).add(loads.holder(member.number()))));
    }

    /**
     * Returns the tasks by member number.
     *
     * @param members not empty
     * @param standbyReplicas for each stateful task, as far as there are other processes
     */
    static Map<Integer, SortedSet<AssignedPartition>> assign(
            List<Member> members, List<Task> stateful, List<Task> stateless, int standbyReplicas) {
        StickyTaskAssignor assignor = new StickyTaskAssignor(members);
        assignor.assignActive(stateful);
        assignor.assignActive(stateless);
        assignor.assignStandby(stateful, Math.min(standbyReplicas, assignor.loads.processes() - 1));
        return assignor.loads.result();
    }

    private List<Holder> withState(Task task) {
        return withState.computeIfAbsent(task, unused -> new ArrayList<>());
    }

    private void assignActive(List<Task> tasks) {
        Quota quota = new Quota(tasks.size());
        SortedSet<Task> open = new TreeSet<>(tasks);
        // In this order, an overloaded member gives up tasks of every subtopology.
        for (Task task :
                tasks.stream().sorted(Comparator.comparingInt(Task::partition)).toList()) {
            Holder owner = previousOwners.get(task);
            if (owner != null && quota.tryAssign(owner, task)) {
                open.remove(task);
            }
        }
        open.removeIf(task -> assignToState(quota, task));
        open.forEach(task -> loads.add(loads.leastLoadedFor(task), TaskRole.ACTIVE, task));
    }

    private boolean assignToState(Quota quota, Task task) {
        for (Holder holder : withState(task)) {
            if (quota.tryAssign(holder, task) || quota.tryAssign(holder.leastLoadedInProcess(), task)) {
                return true;
            }
        }
        return false;
    }

    private void assignStandby(List<Task> tasks, int replicas) {
        List<Standby> standbys = new ArrayList<>();
        List<Task> open = new ArrayList<>();
        for (Task task : tasks) {
            int left = replicas;
            for (Holder holder : withState(task)) {
                if (left > 0 && !holder.processHolds(task)) {
                    standbys.add(addStandby(task, holder));
                    left--;
                }
            }
            open.addAll(Collections.nCopies(left, task));
        }
        open.forEach(task -> standbys.add(addStandby(task, loads.leastLoadedFor(task))));
        // Each move lowers the sum of the squared loads, so the loop ends.
        boolean moved = true;
        while (moved) {
            moved = false;
            for (int i = 0; i < standbys.size(); i++) {
                Standby old = standbys.get(i);
                loads.remove(old.holder(), TaskRole.STANDBY, old.task());
                Holder best = loads.leastLoadedFor(old.task());
                boolean moves = best.load() < old.holder().load();
                standbys.set(i, addStandby(old.task(), moves ? best : old.holder()));
                moved |= moves;
            }
        }
    }

    private Standby addStandby(Task task, Holder holder) {
        loads.add(holder, TaskRole.STANDBY, task);
        return new Standby(task, holder);
    }

    /** Limits each member to an even share of the active tasks, including those that are already assigned. */
    private final class Quota {
        private final int share;
        /** The number of further members that may exceed the share by 1. */
        private int extra;

        Quota(int newTasks) {
            int total =
                    newTasks + loads.holders().stream().mapToInt(Holder::load).sum();
            int even = total / loads.holders().size();
            share = even;
            extra = total % loads.holders().size()
                    - (int) loads.holders().stream()
                            .filter(holder -> holder.load() > even)
                            .count();
        }

        boolean tryAssign(Holder holder, Task task) {
            if (holder.load() > share || (holder.load() == share && extra == 0)) {
                return false;
            }
            extra -= holder.load() == share ? 1 : 0;
            loads.add(holder, TaskRole.ACTIVE, task);
            return true;
        }
    }
}
