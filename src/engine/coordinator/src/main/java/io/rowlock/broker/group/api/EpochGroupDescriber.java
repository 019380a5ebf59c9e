package io.rowlock.broker.group.api;

import io.rowlock.broker.api.FanOut;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.group.DescribeGroupResult;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.protocol.ErrorCode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Looks up the groups of a request that describes consumer, share or streams groups. A group that is requested twice is described once.
 *
 * @param <G> a group's entry in the response
 * @param failure builds the entry of a group that is not described
 */
public record EpochGroupDescriber<G>(
        GroupCoordinator coordinator, GroupType type, BiFunction<String, GroupException, G> failure) {

    /** Receives the result for one group. Call one method once, on any thread. */
    public static final class Entry<G> {
        private final ResponseSizeBudget budget;
        private final Consumer<G> onDescribed;
        private final Consumer<GroupException> onRejected;

        private Entry(ResponseSizeBudget budget, Consumer<G> onDescribed, Consumer<GroupException> onRejected) {
            this.budget = budget;
            this.onDescribed = onDescribed;
            this.onRejected = onRejected;
        }

        /** Builds the description if the response has room for it. */
        public void complete(long estimatedBytes, Supplier<G> description) {
            if (budget.tryReserve(estimatedBytes)) {
                onDescribed.accept(description.get());
            } else {
                fail(new GroupException(
                        ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                        "The response is full. Describe fewer groups in one request."));
            }
        }

        public void fail(GroupException rejection) {
            onRejected.accept(rejection);
        }
    }

    /** Calls {@code describe} for each group of this type, and then {@code reply} with all entries in the request's order. */
    public void describeAll(
            RequestContext context,
            List<String> groupIds,
            BiConsumer<EpochGroupSnapshot, Entry<G>> describe,
            Consumer<List<G>> reply) {
        ResponseSizeBudget budget = new ResponseSizeBudget();
        FanOut.<String, G>collect(
                new LinkedHashSet<>(groupIds),
                (groupId, callback) -> {
                    Entry<G> entry = new Entry<>(
                            budget, callback, rejection -> callback.accept(failure.apply(groupId, rejection)));
                    ErrorCode invalid = GroupRequestStrings.check(groupId);
                    if (invalid != ErrorCode.NONE) {
                        entry.fail(new GroupException(invalid));
                    } else {
                        coordinator.describe(groupId, context, found -> onFound(groupId, found, entry, describe));
                    }
                },
                reply);
    }

    private void onFound(
            String groupId,
            DescribeGroupResult found,
            Entry<G> entry,
            BiConsumer<EpochGroupSnapshot, Entry<G>> describe) {
        if (found.group() instanceof EpochGroupSnapshot group && group.type() == type) {
            describe.accept(group, entry);
        } else {
            entry.fail(found.rejection(groupId, type));
        }
    }
}
