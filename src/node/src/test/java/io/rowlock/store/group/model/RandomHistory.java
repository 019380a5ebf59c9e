package io.rowlock.store.group.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A sequence of random calls to a {@link StorePair}. The seed determines it. */
final class RandomHistory {

    private static final int COPY_STEPS = 40;

    private final Choices choices;
    private final ClusterCalls cluster;
    private final SlotCalls slots;
    private final Runnable copy;

    /** Has each kind of call as often as its weight. */
    private final List<Runnable> calls = new ArrayList<>();

    RandomHistory(long seed, StorePair stores) {
        choices = new Choices(seed);
        cluster = new ClusterCalls(stores, choices);
        slots = new SlotCalls(stores, choices, cluster);
        GroupCalls groups = new GroupCalls(stores, choices, slots);
        OffsetCalls offsets = new OffsetCalls(stores, choices, cluster, slots);
        TransactionCalls transactions = new TransactionCalls(stores, choices, cluster, slots, offsets);
        ShareCalls shares = new ShareCalls(stores, choices, cluster, slots);

        add(4, cluster::changeNode);
        add(3, cluster::replaceTopic);
        add(14, cluster::elapse);
        add(6, slots::takeSome);
        add(4, slots::acquire);
        add(2, slots::release);
        add(1, slots::split);
        add(14, groups::write);
        add(3, groups::delete);
        add(2, groups::load);
        add(20, offsets::commit);
        add(4, offsets::fetch);
        add(4, offsets::delete);
        add(20, offsets::expire);
        add(30, transactions::write);
        add(30, transactions::addPendingOffsets);
        add(2, transactions::read);
        add(1, transactions::restore);
        add(6, shares::initializeOrReset);
        add(2, shares::delete);
        add(6, shares::takeOver);
        add(8, shares::write);
        add(2, shares::read);
        copy = offsets::copy;
    }

    private void add(int weight, Runnable call) {
        calls.addAll(Collections.nCopies(weight, call));
    }

    /** Further steps follow that are mostly copies of offsets. Among the other calls, two copies would rarely meet. */
    void run(int steps) {
        cluster.start();
        slots.takeAll();
        for (int step = 0; step < steps + COPY_STEPS; step++) {
            if (slots.anyLost() && choices.oneIn(3)) {
                slots.takeAll();
            }
            (step < steps || choices.oneIn(3) ? choices.any(calls) : copy).run();
        }
    }
}
