package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.HistoryStanding;
import java.util.Set;

/**
 * The progress of a recovery after the store was restored to an older state.
 *
 * @param anyRecovering whether any partition waits for its replicas' reports
 * @param placesKnownUntil see {@link HistoryStanding#placesKnownUntil}
 * @param unsearchedNodes the nodes that have yet to list their partition directories
 */
public record RecoveryStatus(boolean anyRecovering, long placesKnownUntil, Set<Integer> unsearchedNodes) {}
