package io.rowlock.broker.wire;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.ports.Clock;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Notices that the requests of one API keep failing through the cluster's fault, even if only some of them do. Thread-safe. */
final class RequestFailures {
    /** A client that allows less time causes its own timeouts. */
    static final Duration PATIENCE_MIN = Duration.ofSeconds(1);

    /** Missing leaders and replicas have problems of their own. */
    private static final Set<ErrorCode> CLUSTER_FAULTS = EnumSet.of(
            ErrorCode.UNKNOWN_SERVER_ERROR,
            ErrorCode.KAFKA_STORAGE_ERROR,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.NOT_CONTROLLER,
            ErrorCode.COORDINATOR_NOT_AVAILABLE,
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);

    /** Longer than a client's request timeout. */
    private static final Duration PAUSE_MAX = Duration.ofSeconds(40);
    /** Longer than the interval of automatic commits, and shorter than the steps of a rolling restart. */
    private static final Duration PAUSE_WITH_SUCCESS_MAX = Duration.ofSeconds(7);

    /** A rare request, such as the creation of a topic, reaches each of several nodes only now and then. */
    private static final Duration RARE_PAUSE_MAX = Duration.ofMinutes(5);

    private static final int RARE_FAILURES_MIN = 3;

    private final ApiKey key;
    private final Clock clock;
    private volatile boolean succeeded = true;

    // Guarded by this.
    private @Nullable ErrorCode error;
    private @Nullable String exception;
    private long sinceNanos;
    private long lastNanos;
    private int failures;
    private boolean rare;

    RequestFailures(ApiKey key, Clock clock) {
        this.key = key;
        this.clock = clock;
    }

    void onSuccess() {
        // Most responses only read the field, which all event loops share.
        if (!succeeded) {
            succeeded = true;
        }
    }

    /** @param patient whether the client has allowed {@link #PATIENCE_MIN} */
    void onError(ErrorCode code, boolean patient) {
        if (CLUSTER_FAULTS.contains(code) && (patient || code != ErrorCode.REQUEST_TIMED_OUT)) {
            failed(code, null);
        }
    }

    void onException(RuntimeException thrown) {
        failed(ErrorCode.UNKNOWN_SERVER_ERROR, thrown.toString());
    }

    private synchronized void failed(ErrorCode code, @Nullable String thrown) {
        long now = clock.monotonicNanos();
        if (!continuesAt(now)) {
            rare = !succeeded && now - lastNanos < RARE_PAUSE_MAX.toNanos();
            if (!rare) {
                sinceNanos = now;
                failures = 0;
            }
        }
        failures = Math.min(failures + 1, RARE_FAILURES_MIN);
        lastNanos = now;
        error = code;
        exception = thrown;
        succeeded = false;
    }

    private boolean continuesAt(long now) {
        return error != null && now - lastNanos < (succeeded ? PAUSE_WITH_SUCCESS_MAX : PAUSE_MAX).toNanos();
    }

    synchronized void report(AlertSink alerts, @Nullable String databaseError) {
        Duration duration = Duration.ofNanos(lastNanos - sinceNanos);
        if (!continuesAt(clock.monotonicNanos())
                || duration.compareTo(OutageLogger.LASTING) < 0
                || (rare && failures < RARE_FAILURES_MIN)) {
            return;
        }
        String cause = exception;
        if (cause == null && databaseError != null && error != ErrorCode.KAFKA_STORAGE_ERROR) {
            cause = "The node's latest error from PostgreSQL: " + databaseError;
        }
        alerts.report(
                AlertKind.REQUESTS_FAILING,
                "",
                key.apiName() + " requests have been failing for " + duration.toSeconds() + " s, most recently with "
                        + error + ".",
                cause == null ? List.of() : List.of(AlertSink.Detail.ofError(cause)));
    }
}
