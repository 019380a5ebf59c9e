package io.rowlock.broker.cluster.election;

/** Told what a node sees of its peers when it connects to them. Thread-safe, never blocks; may be told as often as it happens. */
public interface PeerObserver {

    /** There is a connection to the peer listener of {@code nodeId} now. */
    void onConnected(int nodeId);

    /** Nobody listens at the address of {@code nodeId}: its host refused the connection. */
    void onConnectionRefused(int nodeId);

    /** {@code nodeId} has answered something. Called with every answer. */
    void onResponse(int nodeId);

    /**
     * Whether a connection to {@code nodeId} is to be kept, or tried, also where nothing is followed there: it was not heard any more,
     * and this node has to notice when it is; or the two may have to go on without a leader that is not heard.
     */
    boolean needsConnection(int nodeId);

    /** Whether others are to be asked what they know of this node, because it has not heard of the store, or of a leader, for long. */
    boolean needsMembershipProbe();

    /**
     * {@code nodeId} has answered that.
     *
     * @param member whether this node is a member of the cluster, as far as is known there, and was not deposed
     */
    void onMembershipResponse(int nodeId, boolean member);
}
