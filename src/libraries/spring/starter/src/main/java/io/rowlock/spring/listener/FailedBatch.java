package io.rowlock.spring.listener;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.kafka.listener.BatchListenerFailedException;

/** Finds the record that has failed a batch, by halving the batch. */
final class FailedBatch {

    private static final Log LOG = LogFactory.getLog(FailedBatch.class);

    private FailedBatch() {}

    /**
     * Processes the records in order, and returns the first one that fails on its own. The records after it stay unprocessed.
     *
     * @param transaction processes all of its records, or throws and processes none
     */
    static <R> Optional<R> processUntilBadRecord(List<R> failed, Consumer<List<R>> transaction) {
        if (failed.size() == 1) {
            return Optional.of(failed.get(0));
        }
        int middle = failed.size() / 2;
        return attempt(failed.subList(0, middle), transaction)
                .or(() -> attempt(failed.subList(middle, failed.size()), transaction));
    }

    /** Returns the innermost exception with which a listener has named its bad record. */
    static Optional<Throwable> namedRecord(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(100)
                .filter(BatchListenerFailedException.class::isInstance)
                .reduce((outer, inner) -> inner);
    }

    private static <R> Optional<R> attempt(List<R> part, Consumer<List<R>> transaction) {
        try {
            transaction.accept(part);
            return Optional.empty();
        } catch (RuntimeException e) {
            LOG.debug("A part of " + part.size() + " records failed", e);
            return processUntilBadRecord(part, transaction);
        }
    }
}
