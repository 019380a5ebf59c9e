package io.rowlock.broker.lag;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Surveys all topics for a request, and stores nothing. Each open console repeats that request, and offset commits wait for its
 * queries. A slow survey is therefore reused for as long as the {@link ConsumerMonitor} would pause after it. Thread-safe.
 */
final class WholeSurvey {
    /** A survey whose queries are quicker than this is repeated for each request. */
    private static final Duration QUICK = Duration.ofMillis(400);

    private final ConsumerSurvey survey;

    // Guarded by this object's lock.
    private CompletableFuture<List<ConsumerSurvey.Findings>> last = CompletableFuture.completedFuture(List.of());
    private long beganNanos;

    WholeSurvey(ConsumerSurvey survey) {
        this.survey = survey;
    }

    /** Returns the findings of each part. */
    synchronized CompletionStage<List<ConsumerSurvey.Findings>> run() {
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

    private boolean isReusable(long ageNanos) {
        if (!last.isDone()) {
            return ageNanos > QUICK.toNanos();
        }
        long storeNanos = last.isCompletedExceptionally()
                ? 0
                : last.join().stream()
                        .mapToLong(ConsumerSurvey.Findings::storeNanos)
                        .sum();
        return storeNanos > QUICK.toNanos()
                && ageNanos < Math.min(ConsumerMonitor.PAUSE_FACTOR * storeNanos, ConsumerMonitor.PAUSE_MAX.toNanos());
    }
}
