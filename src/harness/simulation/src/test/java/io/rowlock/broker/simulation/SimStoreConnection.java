package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.ports.Scheduler;
import io.rowlock.testkit.SimProcess;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimScheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** One process's connection to the store, with latency, lost requests and responses, and outages. */
@SuppressWarnings("FutureReturnValueIgnored") // what follows an answer cannot fail
final class SimStoreConnection {
    private static final int MICROS_MAX = 8_000;
    private static final int TIMEOUT_MILLIS_MAX = 4_000;

    private final SimScheduler world;
    private final SimProcess process;
    private final SimRandom random;
    private final StoreConditions conditions;
    private final int nodeId;
    private final EventCounts events;

    SimStoreConnection(
            SimScheduler world,
            SimProcess process,
            SimRandom random,
            StoreConditions conditions,
            int nodeId,
            EventCounts events) {
        this.world = world;
        this.process = process;
        this.random = random;
        this.conditions = conditions;
        this.nodeId = nodeId;
        this.events = events;
    }

    /** Sends a request. The store may execute it even if this process sees an unknown outcome or has died. */
    <T> CompletionStage<T> call(Supplier<CompletionStage<T>> request) {
        return call(request, world);
    }

    /**
     * Like {@link #call}, for a transaction that locks first and so retains its order. It is aborted if its caller is
     * gone, unless only the response is outstanding.
     */
    <T> CompletionStage<T> callInOrder(Supplier<CompletionStage<T>> request) {
        return call(request, process);
    }

    /** @param way lives as long as the request */
    private <T> CompletionStage<T> call(Supplier<CompletionStage<T>> request, Scheduler way) {
        CompletableFuture<T> heard = new CompletableFuture<>();
        way.schedule(micros(), () -> arrive(request, way, heard));
        return heard;
    }

    private <T> void arrive(Supplier<CompletionStage<T>> request, Scheduler way, CompletableFuture<T> heard) {
        if (conditions.isUnreachableFrom(nodeId) || random.chance(conditions.lostRequestsPerMille())) {
            if (conditions.isLate(nodeId, random) && way == world) {
                // The caller has timed out, but the store still executes the request.
                events.count("questions answered when nobody waited any more");
                world.schedule(
                        Duration.ofMillis(1 + random.nextInt(TIMEOUT_MILLIS_MAX)),
                        () -> request.get().thenAccept(unheard -> {}));
            } else {
                events.count("questions lost");
            }
            fail(heard);
            return;
        }
        long stall = conditions.stallMillis(random);
        if (stall > 0) {
            events.count("stalls of the store");
            way.schedule(Duration.ofMillis(stall), () -> carryOut(request, heard));
        } else {
            carryOut(request, heard);
        }
    }

    private <T> void carryOut(Supplier<CompletionStage<T>> request, CompletableFuture<T> heard) {
        CompletionStage<T> answer = request.get();
        if (conditions.isUnreachableFrom(nodeId) || random.chance(conditions.lostResponsesPerMille())) {
            events.count("replies lost after the commit");
            fail(heard);
            return;
        }
        Duration way = micros();
        answer.whenComplete((value, failure) -> process.schedule(way, () -> {
            if (failure == null) {
                heard.complete(value);
            } else {
                heard.completeExceptionally(failure);
            }
        }));
    }

    private <T> void fail(CompletableFuture<T> heard) {
        process.schedule(
                Duration.ofMillis(1 + random.nextInt(TIMEOUT_MILLIS_MAX)),
                () -> heard.completeExceptionally(
                        new MetadataUnavailableException("simulated", new IllegalStateException("simulated"))));
    }

    private Duration micros() {
        return Duration.ofNanos(1000L * (100 + random.nextInt(MICROS_MAX)));
    }
}
