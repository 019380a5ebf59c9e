package io.rowlock.sql;

import java.sql.SQLException;

/** A function that may throw {@link SQLException}. */
@FunctionalInterface
public interface SqlFunction<A, R> {
    R apply(A argument) throws SQLException;
}
