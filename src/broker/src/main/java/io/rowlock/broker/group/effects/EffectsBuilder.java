package io.rowlock.broker.group.effects;

import java.util.ArrayList;
import java.util.List;

/** Gathers what follows from one event while it is being decided. */
public final class EffectsBuilder {

    private final long nowNanos;
    private final List<DeferredResponse> responses = new ArrayList<>();
    private boolean requireWrite;
    private long earliestDueNanos = Long.MAX_VALUE;

    public EffectsBuilder(long nowNanos) {
        this.nowNanos = nowNanos;
    }

    public long nowNanos() {
        return nowNanos;
    }

    /** The group has changed in a way that must be kept. */
    public void requireWrite() {
        requireWrite = true;
    }

    public void respond(DeferredResponse answer) {
        responses.add(answer);
    }

    /** Something falls due then. */
    public void addDeadline(long nanos) {
        earliestDueNanos = Math.min(earliestDueNanos, nanos);
    }

    public long earliestDueNanos() {
        return earliestDueNanos;
    }

    public Effects build() {
        return !requireWrite && responses.isEmpty() ? Effects.NONE : new Effects(requireWrite, List.copyOf(responses));
    }
}
