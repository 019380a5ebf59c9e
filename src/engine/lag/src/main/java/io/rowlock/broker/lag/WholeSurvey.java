package io.rowlock.broker.lag;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Surveys all topics for requests, one survey at a time, and stores nothing. Each open console repeats its request, and offset commits
 * wait for the queries. A slow survey is therefore reused for as long as the {@link ConsumerMonitor} would pause after it. Thread-safe.
 */
final class WholeSurvey {
    /** A survey whose queries are quicker than this is repeated for each request. */
    private static final Duration QUICK = Duration.ofMillis(400);

    private final ConsumerSurvey survey;

    // Guarded by this object's lock.
    private CompletableFuture<List<ConsumerSurvey.Findings>> last = CompletableFuture.completedFuture(List.of());
    private long beganNanos;

    /** Serves the requests that have arrived since the running survey began, because it may miss their callers' changes. */
    private @Nullable CompletableFuture<List<ConsumerSurvey.Findings>> queued;

    WholeSurvey(ConsumerSurvey survey) {
        this.survey = survey;
    }

    /** Returns the findings of each part. */
    synchronized CompletionStage<List<ConsumerSurvey.Findings>> run() {
        if (!last.isDone()) {
            if (queued == null || queued.isDone()) {
                queued = last.handle((found, failure) -> found).thenComposeAsync(ended -> runQueued(), survey.thread());
            }
            return queued;
        }
        long now = survey.clock().monotonicNanos();
        if (!isReusable(now - beganNanos)) {
            beganNanos = now;
            List<ConsumerSurvey.Findings> found = new ArrayList<>();
            Iterator<List<TopicInfo>> parts =
                    ProgressReader.inParts(survey.image().get().topics()).iterator();
            last = Stages.repeat(
                            survey.thread(),
                            () -> parts.hasNext()
                                    ? survey.run(parts.next(), 0).thenApply(part -> found.add(part.withSumsOnly()))
                                    : CompletableFuture.completedFuture(false))
                    .thenApply(done -> found)
                    .toCompletableFuture();
        }
        return last;
    }

    /** Another request may have begun a survey since the last one ended. */
    private synchronized CompletionStage<List<ConsumerSurvey.Findings>> runQueued() {
        queued = null;
        return last.isDone() ? run() : last;
    }

    private boolean isReusable(long ageNanos) {
        long storeNanos = last.isCompletedExceptionally()
                ? 0
                : last.join().stream()
                        .mapToLong(ConsumerSurvey.Findings::storeNanos)
                        .sum();
        return storeNanos > QUICK.toNanos()
                && ageNanos < Math.min(ConsumerMonitor.PAUSE_FACTOR * storeNanos, ConsumerMonitor.PAUSE_MAX.toNanos());
    }
}
