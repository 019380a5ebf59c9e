package io.rowlock.broker.cluster.election;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.membership.LeaseState;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.ports.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Tells an outage of the store for everybody from one for this node alone, which the node cannot see for itself: then others have
 * deposed it and taken what was its own. They know, and are asked while the lease is not held. Thread-safe.
 */
final class SelfFencingCheck {

    /** How long what another node said counts, and how long the others may take to say something. */
    static final Duration RESPONSE_TTL = Duration.ofSeconds(2);

    /** Ten times as long as a client with Kafka's defaults takes to try all nodes that it knows. */
    static final Duration DISCONNECT_PERIOD = Duration.ofSeconds(30);

    private enum Status {
        MEMBER,
        UNKNOWN,
        FENCED
    }

    private record PeerResponse(boolean member, long atNanos) {}

    private final Membership membership;
    private final Supplier<MetadataImage> image;
    private final Clock clock;
    private final Map<Integer, PeerResponse> responses = new ConcurrentHashMap<>();

    SelfFencingCheck(Membership membership, Supplier<MetadataImage> image, Clock clock) {
        this.membership = membership;
        this.image = image;
        this.clock = clock;
    }

    void onMembershipResponse(int nodeId, boolean member) {
        responses.put(nodeId, new PeerResponse(member, clock.monotonicNanos()));
    }

    /**
     * Whether others may have taken this node's place: the store or one of them said so, or none of them says anything. Never where
     * the node holds its lease, or is alone.
     */
    boolean mayBeFenced() {
        long now = clock.monotonicNanos();
        return switch (status(now)) {
            case MEMBER -> false;
            case UNKNOWN -> now - expiredAtNanos(now) > RESPONSE_TTL.toNanos();
            case FENCED -> true;
        };
    }

    /**
     * Whether clients are better served by others. As {@link #mayBeFenced}; but where nobody says anything for long, there may be
     * nobody else: clients that found others are gone by then, and who comes back gets what there is.
     */
    boolean shouldDisconnectClients() {
        long now = clock.monotonicNanos();
        return mayBeFenced()
                && (status(now) == Status.FENCED || now - expiredAtNanos(now) <= DISCONNECT_PERIOD.toNanos());
    }

    /**
     * Whether somebody knows that this node was deposed. Silence does not tell: who hears nobody may be the last one that lives, and
     * serves what it has.
     */
    boolean isKnownFenced() {
        return status(clock.monotonicNanos()) == Status.FENCED;
    }

    private Status status(long now) {
        if (membership.isHeld()) {
            return Status.MEMBER;
        }
        boolean hasPeers = false;
        boolean anyVouches = false;
        for (NodeInfo node : image.get().nodes()) {
            if (node.id() != membership.nodeId() && node.isServing()) {
                hasPeers = true;
                if (membership.lease() instanceof LeaseState.Ended) {
                    // The store itself has said so, and takes no new registration yet.
                    return Status.FENCED;
                }
                PeerResponse verdict = responses.get(node.id());
                if (verdict != null && now - verdict.atNanos() <= RESPONSE_TTL.toNanos()) {
                    if (!verdict.member()) {
                        return Status.FENCED;
                    }
                    anyVouches = true;
                }
            }
        }
        return hasPeers && !anyVouches ? Status.UNKNOWN : Status.MEMBER;
    }

    private long expiredAtNanos(long nowNanos) {
        LeaseState state = membership.lease();
        if (state instanceof LeaseState.Held held) {
            return held.untilNanos();
        }
        return state instanceof LeaseState.Expired lapsed ? lapsed.sinceNanos() : nowNanos;
    }
}
