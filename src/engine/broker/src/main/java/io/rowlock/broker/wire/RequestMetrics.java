package io.rowlock.broker.wire;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Request counts, latencies and error codes for all listeners of a node. Thread-safe. */
public final class RequestMetrics {

    private static final System.Logger LOG = System.getLogger(RequestMetrics.class.getName());

    /** The start time of a request that is not sampled. */
    static final long NOT_TIMED = 0;

    /** Reading the clock costs more than incrementing a counter, so frequent APIs are sampled. */
    private static final int TIMED_ONE_IN = 16;

    private final Map<ListenerKind, Api[]> byListener = new EnumMap<>(ListenerKind.class);
    private final Clock clock;
    /** Null if tracing is off. */
    private volatile @Nullable RequestTrace trace;

    public RequestMetrics(Clock clock) {
        this.clock = clock;
        int ids = 0;
        for (ApiKey key : ApiKey.values()) {
            ids = Math.max(ids, key.id() + 1);
        }
        for (ListenerKind kind : ListenerKind.values()) {
            Api[] all = new Api[ids];
            for (ApiKey key : ApiKey.values()) {
                all[key.id()] = new Api(key);
            }
            byListener.put(kind, all);
        }
    }

    /** The metrics of one API on one kind of listener. */
    Api of(ListenerKind kind, ApiKey key) {
        return Objects.requireNonNull(byListener.get(kind))[key.id()];
    }

    /** Reports requests to {@code listener} from now on. */
    public void trace(RequestTrace listener) {
        trace = listener;
    }

    /** Reports the APIs whose clients keep failing. */
    public void report(AlertSink alerts, @Nullable String databaseError) {
        for (ApiKey key : ApiKey.values()) {
            of(ListenerKind.CLIENT, key).failures.report(alerts, databaseError);
        }
    }

    /** Reports every API that has received a request. */
    public void read(MetricSink sink) {
        byListener.forEach((kind, all) -> {
            for (Api api : all) {
                if (api != null) {
                    api.read(sink, kind.name().toLowerCase(Locale.ROOT));
                }
            }
        });
    }

    /**
     * The latencies of one API's sampled requests.
     *
     * @param work the time from arrival to response, excluding {@code waits}
     * @param waits the time that delayed requests waited
     */
    private record Times(LatencyHistogram work, LatencyHistogram waits) {}

    /** The metrics of one API. */
    final class Api {
        private final ApiKey key;
        private final boolean frequent;
        final RequestFailures failures;
        private final LongAdder requests = new LongAdder();
        private final Map<ErrorCode, LongAdder> errors = new ConcurrentHashMap<>();
        /** Created on first use, because most APIs are never called. */
        private volatile @Nullable Times times;

        Api(ApiKey key) {
            this.key = key;
            this.failures = new RequestFailures(key, clock);
            this.frequent = key == ApiKey.PRODUCE || key == ApiKey.FETCH;
        }

        /**
         * Counts a request, and returns the start time for {@link #onResponse}. Samples by correlation id, which
         * clients increment.
         */
        long onRequest(int correlationId) {
            requests.increment();
            if (frequent && correlationId % TIMED_ONE_IN != 0) {
                return NOT_TIMED;
            }
            return now();
        }

        /** The time of the clock, but never {@link #NOT_TIMED}. */
        long now() {
            long now = clock.monotonicNanos();
            return now == NOT_TIMED ? 1 : now;
        }

        /** @param waitedNanos the total time for which the request was delayed */
        void onResponse(long cameAtNanos, long waitedNanos, RequestContext request) {
            if (cameAtNanos != NOT_TIMED) {
                long nanos = clock.monotonicNanos() - cameAtNanos;
                Times all = times();
                all.work().add(nanos - waitedNanos);
                if (waitedNanos > 0) {
                    all.waits().add(waitedNanos);
                }
                RequestTrace listener = trace;
                if (listener != null) {
                    notifyTrace(listener, request, nanos);
                }
            }
        }

        /** A failing trace must not lose the response or kill the calling thread. */
        private void notifyTrace(RequestTrace listener, RequestContext request, long nanos) {
            try {
                listener.answered(key, request, clock.wallMillis(), nanos);
            } catch (RuntimeException | Error e) {
                trace = null;
                LOG.log(System.Logger.Level.WARNING, "Request tracing failed and is now disabled", e);
            }
        }

        private Times times() {
            Times known = times;
            return known == null ? makeTimes() : known;
        }

        private synchronized Times makeTimes() {
            Times known = times;
            if (known == null) {
                known = new Times(new LatencyHistogram(), new LatencyHistogram());
                times = known;
            }
            return known;
        }

        /** Counts the occurrences of an error code in a response. */
        void onErrors(short code, int times) {
            errors.computeIfAbsent(ErrorCode.forCode(code), any -> new LongAdder())
                    .add(times);
        }

        private void read(MetricSink sink, String listener) {
            long count = requests.sum();
            if (count == 0) {
                return;
            }
            sink.value(BrokerMetrics.REQUESTS, count, listener, key.apiName());
            errors.forEach((error, occurrences) ->
                    sink.value(BrokerMetrics.REQUEST_ERRORS, occurrences.sum(), listener, key.apiName(), error.name()));
            Times known = times;
            if (known != null) {
                sink.histogram(BrokerMetrics.REQUEST_TIMES, known.work(), listener, key.apiName());
                if (known.waits().totalSeconds() > 0) {
                    sink.histogram(BrokerMetrics.REQUEST_WAITS, known.waits(), listener, key.apiName());
                }
            }
        }
    }
}
