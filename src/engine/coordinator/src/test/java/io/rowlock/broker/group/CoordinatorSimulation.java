package io.rowlock.broker.group;

import io.rowlock.broker.coordinator.slot.SlotBalancer;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.broker.group.FaultyGroupStore.Line;
import io.rowlock.broker.group.classic.ClassicGroupFixture.Reply;
import io.rowlock.broker.group.classic.JoinResult;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Simulates the coordinators of 3 nodes from one seed. Clients commit, join and query on any node. The store stalls,
 * fails, loses results and runs statements late. Nodes are killed, shut down, paused, fenced and restarted, and
 * metadata reaches each node with a random delay.
 *
 *
 * <p>An acknowledged commit must never be lost or overwritten by an older one. In the end the slots must be spread
 * evenly, and every node must know their holders.
 */
final class CoordinatorSimulation {

    private static final Set<ErrorCode> EXPECTED = Set.of(
            ErrorCode.NONE,
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ErrorCode.COORDINATOR_NOT_AVAILABLE,
            ErrorCode.NOT_COORDINATOR,
            ErrorCode.UNKNOWN_MEMBER_ID,
            ErrorCode.ILLEGAL_GENERATION,
            ErrorCode.REBALANCE_IN_PROGRESS);
    private static final List<Line> FAULTS =
            List.of(Line.CUT, Line.TIMED_OUT, Line.RESPONSE_LOST, Line.HELD, Line.LATE);
    private static final int GROUPS = 4;
    private static final int PARTITIONS = 2;
    private static final int IN_FLIGHT_MAX = 12;
    private static final int NODES = 3;

    /** Offsets of one partition as one group commits them: each higher than the one before. */
    private static final class Key {
        private final String group;
        private final int partition;
        private long last;
        private long acknowledged = -1;

        Key(String group, int partition) {
            this.group = group;
            this.partition = partition;
        }
    }

    /** A request to a node, with the handler of its result. */
    private record Asked(CoordinatorFixture node, Reply<?> reply, Runnable onAnswer) {}

    private final SimRandom random;
    private final List<CoordinatorFixture> nodes;
    /** For what concerns all of them. */
    private final CoordinatorFixture any;

    private final Set<CoordinatorFixture> stopped = new HashSet<>();
    private final List<Key> keys = new ArrayList<>();
    private final Map<String, Key> memberKeys = new HashMap<>();
    private final Map<String, MemberClaim> members = new HashMap<>();
    private final Map<String, Integer> acknowledgedGenerations = new HashMap<>();
    private List<Asked> inFlight = new ArrayList<>();
    private final Map<ErrorCode, Integer> answers = new EnumMap<>(ErrorCode.class);
    private int disturbed = 100;
    private List<Integer> before = List.of();
    private int moves;

    CoordinatorSimulation(long seed) {
        random = new SimRandom(seed);
        nodes = CoordinatorFixture.cluster(NODES, random.split());
        any = nodes.get(0);
        for (int group = 0; group < GROUPS; group++) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                keys.add(new Key("simple-" + group, partition));
            }
            memberKeys.put("members-" + group, new Key("members-" + group, 0));
        }
        nodes.forEach(node -> node.shards(1 + random.nextInt(3)).begin());
    }

    /** How often slots changed hands. */
    int moves() {
        return moves;
    }

    /** How often each result occurred. */
    Map<ErrorCode, Integer> answers() {
        return answers;
    }

    void run(int steps) {
        for (int step = 0; step < steps; step++) {
            step();
            check();
        }
        settle();
    }

    private void step() {
        CoordinatorFixture node = nodes.get(random.nextInt(NODES));
        node.store.line = line(disturbed);
        node.store.control = line(disturbed / 2);
        int what = random.nextInt(1000);
        if (what < 200) {
            commit();
        } else if (what < 250) {
            fetch();
        } else if (what < 330) {
            member();
        } else if (what < 780) {
            node.runOne(random.nextInt(3));
        } else if (what < 860) {
            node.store.letGo();
        } else if (what < 890) {
            node.store.land();
        } else if (what < 960) {
            elapse(Duration.ofMillis(random.nextInt(300)));
        } else if (what < 963) {
            elapse(Duration.ofSeconds(6));
        } else if (what < 985) {
            node.hear();
        } else {
            disturb(node, what);
        }
        countMoves();
    }

    private void disturb(CoordinatorFixture node, int what) {
        if (what < 988) {
            node.mayFence = random.chance(800);
        } else if (what < 991) {
            node.paused = !node.paused;
        } else if (what < 993) {
            node.fence();
        } else if (what < 995) {
            if (!stopped.contains(node)) {
                node.registerAgain();
            }
        } else if (what < 997) {
            if (stopped.add(node)) {
                node.stop();
            }
        } else if (what < 999) {
            begin(node);
        } else {
            disturbed = random.nextInt(500);
        }
    }

    /** Requests to the former process never get a response. */
    private void begin(CoordinatorFixture node) {
        inFlight.removeIf(asked -> asked.node() == node);
        stopped.remove(node);
        node.begin();
    }

    private void elapse(Duration time) {
        nodes.stream().filter(node -> !node.paused && !stopped.contains(node)).forEach(CoordinatorFixture::renewLease);
        any.elapse(time);
    }

    private void countMoves() {
        List<Integer> now = any.holders();
        for (int slot = 0; slot < now.size(); slot++) {
            if (!before.isEmpty() && !before.get(slot).equals(now.get(slot))) {
                moves++;
            }
        }
        before = now;
    }

    private Line line(int perMille) {
        if (!random.chance(perMille)) {
            return Line.WHOLE;
        }
        return FAULTS.get(random.nextInt(FAULTS.size()));
    }

    private boolean isBusy() {
        return inFlight.size() >= IN_FLIGHT_MAX;
    }

    /** Usually picks the coordinator, and sometimes any node. */
    private <A> void ask(String group, Function<CoordinatorFixture, Reply<A>> question, Consumer<A> onAnswer) {
        CoordinatorFixture asked = nodes.get(random.nextInt(NODES));
        int told = asked.coordinator().coordinatorNodeId(group);
        CoordinatorFixture node = told == SlotHolder.NO_NODE || random.chance(100) ? asked : nodes.get(told - 1);
        Reply<A> reply = question.apply(node);
        inFlight.add(new Asked(node, reply, () -> onAnswer.accept(reply.get())));
    }

    private void commit() {
        if (!isBusy()) {
            commit(keys.get(random.nextInt(keys.size())), CoordinatorFixture.STRANGER);
        }
    }

    private void commit(Key key, MemberClaim claim) {
        long offset = ++key.last;
        sendAs(claim, key.group, node -> node.commit(key.group, claim, key.partition, offset), error -> {
            if (error == ErrorCode.NONE) {
                key.acknowledged = Math.max(key.acknowledged, offset);
            }
            return error;
        });
    }

    /** The handlers turn a member's GROUP_ID_NOT_FOUND into an error that makes it rejoin. */
    private <R> void sendAs(
            MemberClaim claim,
            String group,
            Function<CoordinatorFixture, Reply<R>> request,
            Function<R, ErrorCode> onResponse) {
        int holder = any.holders().get(CoordinatorSlots.of(group));
        AtomicInteger target = new AtomicInteger();
        ask(
                group,
                node -> {
                    target.set(node.nodeId);
                    return request.apply(node);
                },
                response -> {
                    ErrorCode error = onResponse.apply(response);
                    if (error == ErrorCode.GROUP_ID_NOT_FOUND && claim.generation() >= 0) {
                        // Only a node that had lost the slot when the request arrived may not know the group.
                        if (target.get() == holder) {
                            throw new AssertionError("Node " + holder + " has forgotten " + group);
                        }
                        members.remove(group);
                    } else {
                        count(error);
                        forget(group, error);
                    }
                });
    }

    private List<Key> allKeys() {
        List<Key> all = new ArrayList<>(keys);
        for (int group = 0; group < GROUPS; group++) {
            all.add(Objects.requireNonNull(memberKeys.get("members-" + group)));
        }
        return all;
    }

    private void fetch() {
        if (isBusy()) {
            return;
        }
        Key key = keys.get(random.nextInt(GROUPS) * PARTITIONS);
        long before = key.acknowledged;
        ask(key.group, node -> node.fetch(key.group), fetched -> {
            count(fetched.error());
            if (fetched.error() == ErrorCode.NONE && CoordinatorFixture.offset(fetched) < before) {
                throw new AssertionError(key.group + " was told " + fetched + " after " + before);
            }
        });
    }

    private void member() {
        if (isBusy()) {
            return;
        }
        String group = "members-" + random.nextInt(GROUPS);
        MemberClaim claim = members.get(group);
        if (claim == null || random.chance(200)) {
            MemberClaim joining = claim == null ? CoordinatorFixture.STRANGER : claim;
            ask(group, node -> node.join(group, joining), joined -> joined(group, joined));
        } else if (random.chance(300)) {
            commit(Objects.requireNonNull(memberKeys.get(group)), claim);
        } else if (random.chance(500)) {
            sendAs(claim, group, node -> node.sync(group, claim), synced -> synced.error());
        } else {
            sendAs(claim, group, node -> node.heartbeat(group, claim), error -> error);
        }
    }

    private void joined(String group, JoinResult joined) {
        count(joined.error());
        forget(group, joined.error());
        if (joined.error() == ErrorCode.NONE) {
            members.put(group, CoordinatorFixture.claim(joined));
            acknowledgedGenerations.merge(group, joined.generation(), Math::max);
        }
    }

    private void forget(String group, ErrorCode error) {
        if (error == ErrorCode.UNKNOWN_MEMBER_ID || error == ErrorCode.ILLEGAL_GENERATION) {
            members.remove(group);
        }
    }

    private void count(ErrorCode error) {
        if (!EXPECTED.contains(error)) {
            throw new AssertionError("Nobody expects " + error);
        }
        answers.merge(error, 1, Integer::sum);
    }

    private void check() {
        List<Asked> waiting = new ArrayList<>();
        for (Asked asked : inFlight) {
            if (asked.reply().waits()) {
                waiting.add(asked);
            } else {
                asked.onAnswer().run();
            }
        }
        inFlight = waiting;
        for (Key key : allKeys()) {
            long kept = any.storedOffset(key.group, key.partition);
            if (kept < key.acknowledged || kept > key.last) {
                throw new AssertionError(key.group + "-" + key.partition + " is at " + kept + ", acknowledged "
                        + key.acknowledged + ", asked for " + key.last);
            }
        }
        if (!acknowledgedGenerations.isEmpty()) {
            checkGenerations();
        }
    }

    private void checkGenerations() {
        Map<String, Integer> kept = new HashMap<>();
        any.kept().forEach(group -> kept.put(group.groupId(), group.generation()));
        acknowledgedGenerations.forEach((group, generation) -> {
            if (kept.getOrDefault(group, -1) < generation) {
                throw new AssertionError(group + " was told generation " + generation + ", kept is " + kept.get(group));
            }
        });
    }

    /** Ends all faults. Waiting requests must complete, slots must be spread, and commits must succeed. */
    private void settle() {
        for (CoordinatorFixture node : nodes) {
            node.store.heal();
            node.store.letGo();
            node.store.land();
            node.paused = false;
            node.mayFence = true;
            if (stopped.contains(node)) {
                begin(node);
            } else if (node.isFenced()) {
                node.registerAgain();
            }
        }
        for (int second = 0; second < 60; second++) {
            nodes.forEach(CoordinatorFixture::hear);
            elapse(Duration.ofSeconds(1));
        }
        check();
        if (!inFlight.isEmpty()) {
            throw new AssertionError("Never answered: " + inFlight);
        }
        checkSpread();
        for (Key key : keys) {
            long offset = ++key.last;
            CoordinatorFixture node = nodes.get(any.coordinator().coordinatorNodeId(key.group) - 1);
            Reply<ErrorCode> commit = node.commit(key.group, CoordinatorFixture.STRANGER, key.partition, offset);
            any.run();
            if (commit.get() != ErrorCode.NONE || any.storedOffset(key.group, key.partition) != offset) {
                throw new AssertionError("Commits are not taken any more: " + commit.get());
            }
        }
    }

    private void checkSpread() {
        List<Integer> holders = any.holders();
        Map<Integer, Integer> shares = new HashMap<>();
        holders.forEach(holder -> shares.merge(holder, 1, Integer::sum));
        if (!shares.equals(SlotBalancer.quotas(Set.of(1, 2, 3), CoordinatorSlots.COUNT))) {
            throw new AssertionError("Slots are spread as " + shares);
        }
        for (CoordinatorFixture node : nodes) {
            for (Key key : allKeys()) {
                int told = node.coordinator().coordinatorNodeId(key.group);
                if (told != holders.get(CoordinatorSlots.of(key.group))) {
                    throw new AssertionError("Node " + node.nodeId + " says " + told + " of " + key.group);
                }
            }
        }
    }
}
