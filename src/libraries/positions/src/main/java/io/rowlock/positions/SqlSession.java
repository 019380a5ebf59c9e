package io.rowlock.positions;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the statements of one PostgreSQL transaction, one at a time, on a blocking or a reactive driver. */
public interface SqlSession {

    /**
     * Returns the rows of a statement, or none if it has no result. If the database rejects it, {@link SqlFailures#of} finds the SQLSTATE.
     *
     * @param sql has a question mark for each parameter
     */
    CompletionStage<List<Object[]>> query(String sql, @Nullable Object... parameters);

    /** Runs a statement that returns one boolean. */
    default CompletionStage<Boolean> test(String sql, @Nullable Object... parameters) {
        return query(sql, parameters).thenApply(rows -> (Boolean) rows.get(0)[0]);
    }

    /** Fails after a statement of the transaction has failed. PostgreSQL would turn the commit into a rollback, and report no error. */
    default CompletionStage<Boolean> requireNotAborted() {
        return test("SELECT true");
    }

    /** Runs a step for each item in turn, until one fails. */
    static <T> CompletionStage<?> forEach(Iterable<T> items, Function<T, CompletionStage<?>> step) {
        CompletionStage<?> last = CompletableFuture.completedFuture(true);
        for (T item : items) {
            last = last.thenCompose(before -> step.apply(item));
        }
        return last;
    }
}
