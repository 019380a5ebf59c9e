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
    private final StoreConditions weather;
    private final int nodeId;
    private final EventCounts tally;

    SimStoreConnection(
            SimScheduler world,
            SimProcess process,
            SimRandom random,
            StoreConditions weather,
            int nodeId,
            EventCounts tally) {
        this.world = world;
        this.process = process;
        this.random = random;
        this.weather = weather;
        this.nodeId = nodeId;
        this.tally = tally;
    }

    /** Asks; the question may be carried out although this process hears that nobody knows, or is dead by then. */
    <T> CompletionStage<T> call(Supplier<CompletionStage<T>> question) {
        return call(question, world);
    }

    /**
     * As {@link #call}, where the store keeps the order, as in a transaction that locks first and takes several statements: it ends with
     * who began it, unless only the answer is missing.
     */
    <T> CompletionStage<T> callInOrder(Supplier<CompletionStage<T>> question) {
        return call(question, process);
    }

    /** @param way lives as long as the question does */
    private <T> CompletionStage<T> call(Supplier<CompletionStage<T>> question, Scheduler way) {
        CompletableFuture<T> heard = new CompletableFuture<>();
        way.schedule(micros(), () -> arrive(question, way, heard));
        return heard;
    }

    private <T> void arrive(Supplier<CompletionStage<T>> question, Scheduler way, CompletableFuture<T> heard) {
        if (weather.isUnreachableFrom(nodeId) || random.chance(weather.lostRequestsPerMille())) {
            if (weather.isLate(random) && way == world) {
                // Whoever asked has given up, and the store still comes to it.
                tally.count("questions answered when nobody waited any more");
                world.schedule(
                        Duration.ofMillis(1 + random.nextInt(TIMEOUT_MILLIS_MAX)),
                        () -> question.get().thenAccept(unheard -> {}));
            } else {
                tally.count("questions lost");
            }
            fail(heard);
            return;
        }
        long stall = weather.stallMillis(random);
        if (stall > 0) {
            tally.count("stalls of the store");
            way.schedule(Duration.ofMillis(stall), () -> carryOut(question, heard));
        } else {
            carryOut(question, heard);
        }
    }

    private <T> void carryOut(Supplier<CompletionStage<T>> question, CompletableFuture<T> heard) {
        CompletionStage<T> answer = question.get();
        if (weather.isUnreachableFrom(nodeId) || random.chance(weather.lostResponsesPerMille())) {
            tally.count("replies lost after the commit");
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
