package io.rowlock.http.api.request;

import io.rowlock.http.Callers;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.ResponseBodies;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.Json;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a limited number of event streams on a few threads. A stream takes its next step only when its client keeps up
 * and is within its quotas.
 */
public final class EventStreams {

    private static final System.Logger LOG = System.getLogger(EventStreams.class.getName());

    private static final long PAUSE_MS = 200;

    /** A client that reads nothing for this number of heartbeats is disconnected. */
    private static final int STALLED_HEARTBEATS_MAX = 6;

    private record Step(Buffer events, EventSource.Next next) {}

    private final String kind;
    private final int streamsMax;
    private final Duration heartbeat;
    private final Workers workers;
    private final Semaphore permits;

    /** @param kind names the streams in messages and thread names */
    public EventStreams(String kind, int threads, int streamsMax, Duration heartbeat) {
        this.kind = kind;
        this.streamsMax = streamsMax;
        this.heartbeat = heartbeat;
        this.workers = new Workers("rowlock-api-" + kind, threads, streamsMax);
        this.permits = new Semaphore(streamsMax);
    }

    void open(RoutingContext context, Call call, List<Class<?>> dataTypes, Supplier<Future<EventSource>> opener) {
        if (!permits.tryAcquire()) {
            throw new HttpProblem(
                    503, "This node serves its limit of " + streamsMax + " " + kind + " streams: try again later.");
        }
        opener.get()
                .onSuccess(source -> new Sender(context, call, dataTypes, source).start())
                .onFailure(failure -> {
                    permits.release();
                    context.fail(failure);
                });
    }

    private static void append(Buffer events, String type, @Nullable String id, Object data) {
        events.appendString("event: " + type + (id == null ? "" : "\nid: " + id) + "\ndata: ")
                .appendBuffer(Json.encodeToBuffer(data))
                .appendString("\n\n");
    }

    /** Writes one stream. Confined to the connection's event loop. */
    private final class Sender {

        private final RoutingContext context;
        private final HttpServerResponse response;
        private final Call call;
        private final List<Class<?>> dataTypes;
        private final EventSource source;
        private long heartbeats = -1;
        private int stalledHeartbeats;
        private boolean waitsForClient;

        Sender(RoutingContext context, Call call, List<Class<?>> dataTypes, EventSource source) {
            this.context = context;
            this.response = context.response();
            this.call = call;
            this.dataTypes = dataTypes;
            this.source = source;
        }

        void start() {
            if (!isGone()) {
                // The last header keeps nginx from buffering the events.
                response.setChunked(true)
                        .putHeader("Content-Type", "text/event-stream")
                        .putHeader("Cache-Control", "no-store")
                        .putHeader("X-Accel-Buffering", "no")
                        .drainHandler(drained -> resume());
                context.addEndHandler(ended -> resume());
                heartbeats = context.vertx().setPeriodic(heartbeat.toMillis(), timer -> beat());
            }
            step();
        }

        private boolean isGone() {
            return call.hasEnded() || response.closed();
        }

        private void beat() {
            if (isGone()) {
                resume();
            } else if (!waitsForClient) {
                response.write(":\n\n");
            } else if (++stalledHeartbeats == STALLED_HEARTBEATS_MAX) {
                waitsForClient = false;
                finish();
                ResponseBodies.disconnect(context);
            }
        }

        private void resume() {
            if (waitsForClient) {
                waitsForClient = false;
                stalledHeartbeats = 0;
                context.vertx().runOnContext(later -> step());
            }
        }

        private void step() {
            if (isGone()) {
                finish();
            } else if (response.writeQueueFull()) {
                waitsForClient = true;
            } else if (call.isThrottled()) {
                stepLater();
            } else {
                workers.run(this::produce)
                        .map(this::requireLogin)
                        .otherwise(this::problem)
                        .onSuccess(this::send);
            }
        }

        private void stepLater() {
            context.vertx().setTimer(PAUSE_MS, timer -> step());
        }

        /** Runs on a worker. */
        private Step produce() {
            Buffer events = Buffer.buffer();
            return new Step(events, source.step((type, id, data) -> {
                // Only declared types are in the OpenAPI document, and registered for the native executable.
                if (!dataTypes.contains(data.getClass())) {
                    throw new IllegalStateException("The operation does not declare " + data.getClass());
                }
                append(events, type, id, data);
            }));
        }

        /** Follows the step, so that the client receives nothing that was read after its credential had ended. */
        private Step requireLogin(Step step) {
            if (!Callers.credential(context).isValid()) {
                throw Callers.loginEnded();
            }
            return step;
        }

        private Step problem(Throwable failure) {
            if (!(failure instanceof HttpProblem)) {
                LOG.log(System.Logger.Level.ERROR, "A " + kind + " stream failed", failure);
            }
            HttpProblem problem = failure instanceof HttpProblem known
                    ? known
                    : new HttpProblem(500, "The stream failed: see the node's log.");
            Buffer events = Buffer.buffer();
            append(events, "problem", null, problem.toJson());
            return new Step(events, EventSource.Next.NEVER);
        }

        private void send(Step step) {
            if (isGone()) {
                finish();
                return;
            }
            if (step.events().length() > 0) {
                response.write(step.events());
            }
            switch (step.next()) {
                case NOW -> step();
                case LATER -> stepLater();
                case NEVER -> {
                    finish();
                    response.end();
                }
            }
        }

        private void finish() {
            context.vertx().cancelTimer(heartbeats);
            permits.release();
        }
    }
}
