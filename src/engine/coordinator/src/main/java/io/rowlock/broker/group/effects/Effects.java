package io.rowlock.broker.group.effects;

import java.util.ArrayList;
import java.util.List;

/**
 * The result of applying an event to a group.
 *
 * @param write whether the group must be persisted before the responses are sent
 * @param responses to send on the owner, in this order, after the write
 */
public record Effects(boolean write, List<DeferredResponse> responses) {

    public static final Effects NONE = new Effects(false, List.of());

    /** Collects the effects while a group handles one event. */
    public static final class Builder {

        private final long nowNanos;
        private final List<DeferredResponse> responses = new ArrayList<>();
        private boolean requireWrite;
        private long earliestDueNanos = Long.MAX_VALUE;

        public Builder(long nowNanos) {
            this.nowNanos = nowNanos;
        }

        public long nowNanos() {
            return nowNanos;
        }

        /** Records that the group has changed and must be persisted. */
        public void requireWrite() {
            requireWrite = true;
        }

        /**
         * Makes the responses wait for a write even if nothing has changed, because they give a member partitions. A former
         * coordinator's write fails, so it cannot hand out what its successor has given to another member.
         */
        public void requireCurrentCoordinator() {
            requireWrite();
        }

        public void respond(DeferredResponse response) {
            responses.add(response);
        }

        /** Records a deadline that the group's timer must cover. */
        public void addDeadline(long nanos) {
            earliestDueNanos = Math.min(earliestDueNanos, nanos);
        }

        public long earliestDueNanos() {
            return earliestDueNanos;
        }

        public Effects build() {
            return !requireWrite && responses.isEmpty()
                    ? Effects.NONE
                    : new Effects(requireWrite, List.copyOf(responses));
        }
    }
}
