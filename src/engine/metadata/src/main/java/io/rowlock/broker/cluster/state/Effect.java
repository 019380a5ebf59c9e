package io.rowlock.broker.cluster.state;

import java.util.Set;

/**
 * What some events do to one {@link StateKind}.
 *
 * @param details for the manual. For a reset, they say what is lost and how an operator learns of it
 */
public record Effect(Outcome outcome, String details, Set<ClusterEvent> events) {
    /** There is no value for a silent loss. */
    public enum Outcome {
        KEPT,
        /** Usually kept. The details say when something is lost, repeated or stopped. */
        CONDITIONAL,
        RESET,
        REJECTED
    }

    static Effect kept(ClusterEvent... events) {
        return kept("", events);
    }

    static Effect kept(String details, ClusterEvent... events) {
        return new Effect(Outcome.KEPT, details, Set.of(events));
    }

    static Effect conditional(String details, ClusterEvent... events) {
        return new Effect(Outcome.CONDITIONAL, details, Set.of(events));
    }

    static Effect reset(String details, ClusterEvent... events) {
        return new Effect(Outcome.RESET, details, Set.of(events));
    }

    static Effect rejected(String details, ClusterEvent... events) {
        return new Effect(Outcome.REJECTED, details, Set.of(events));
    }
}
