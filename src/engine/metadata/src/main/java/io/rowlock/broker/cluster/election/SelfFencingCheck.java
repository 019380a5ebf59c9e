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
 * Determines whether this node has been fenced while it cannot reach the store. If the store is down for all nodes,
 * none is fenced. If only this node is disconnected, its peers fence it. So it queries its peers while its lease is not
 * held. Thread-safe.
 */
final class SelfFencingCheck {

    /** How long a peer's response counts, and how long this node waits for the first one. */
    static final Duration RESPONSE_TTL = Duration.ofSeconds(2);

    /** 10 times as long as a client with Kafka's defaults takes to try all nodes that it knows. */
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
     * Whether the store or a peer says that this node is fenced, or no peer responds. False while it holds its lease or
     * has no peers.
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
     * Like {@link #mayBeFenced}, but only for {@link #DISCONNECT_PERIOD} if no peer responds. This node may be the last
     * one alive. By then, clients that can reach another node have left.
     */
    boolean shouldDisconnectClients() {
        long now = clock.monotonicNanos();
        return mayBeFenced()
                && (status(now) == Status.FENCED || now - expiredAtNanos(now) <= DISCONNECT_PERIOD.toNanos());
    }

    /**
     * Whether the store or a peer has confirmed the fencing. Silence is no proof, because this node may be the last one
     * alive.
     */
    boolean isKnownFenced() {
        return status(clock.monotonicNanos()) == Status.FENCED;
    }

    private Status status(long now) {
        if (membership.isHeld()) {
            return Status.MEMBER;
        }
        boolean hasPeers = false;
        boolean anyConfirms = false;
        for (NodeInfo node : image.get().nodes()) {
            if (node.id() != membership.nodeId() && node.isServing()) {
                hasPeers = true;
                if (membership.lease() instanceof LeaseState.Ended) {
                    // The store has rejected the renewal, and the node has not registered again yet.
                    return Status.FENCED;
                }
                PeerResponse response = responses.get(node.id());
                if (response != null && now - response.atNanos() <= RESPONSE_TTL.toNanos()) {
                    if (!response.member()) {
                        return Status.FENCED;
                    }
                    anyConfirms = true;
                }
            }
        }
        // During a roll call, the store still has this registration, and no peer can fence it.
        return hasPeers && !anyConfirms && !membership.isInRollCall() ? Status.UNKNOWN : Status.MEMBER;
    }

    private long expiredAtNanos(long nowNanos) {
        LeaseState state = membership.lease();
        if (state instanceof LeaseState.Held held) {
            return held.untilNanos();
        }
        return state instanceof LeaseState.Expired expired ? expired.sinceNanos() : nowNanos;
    }
}
