package io.rowlock.positions;

import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Classifies failures by their SQLSTATE. */
public final class SqlFailures {

    /** Invalid data, a missing schema, a missing function or right, an exceeded limit, a missing feature level, and a re-created topic. */
    private static final String PERMANENT = "(22|3F|42|54)...|55000|RL002";

    /**
     * A lost or rejected connection, a server that is stopping, full or read-only, a conflict with another transaction, and a lock timeout.
     */
    private static final String TRANSIENT = "(08|28)...|57P0.|53[13]00|25006|25P03|40001|40P01|55P03";

    /** The pools of Quarkus and WildFly, and Vert.x's client, report these without a SQLSTATE. */
    private static final Pattern NO_CONNECTION = Pattern.compile(
            "^java.sql.SQLException: (.{0,7}[Aa]cquisition timeout|.{0,60}IJ000453)|^io.vertx.sqlclient.ClosedConnectionException");

    /** WildFly and Open Liberty stop an application's EJBs before they tell it that it is stopping. */
    private static final Set<String> STOPPED_EJB =
            Set.of("ComponentIsStoppedException", "EJBComponentUnavailableException", "EJBStoppedException");

    /** How Narayana, Hibernate and Spring report a transaction's timeout. */
    private static final Pattern TIMED_OUT = Pattern.compile(
            "^\\S+: (ARJUNA016(102|063)|.{0,40}rolled back in a different thread)|^\\S+TransactionTimedOutException");

    /** A timeout can come from a migration's lock or from the record. After this many, it counts as the record's. */
    private static final int TIMEOUTS_MAX = 10;

    private static final int MAX_CAUSES = 100;

    private SqlFailures() {}

    /** Returns the database's error among the causes of a failure, or else the failure itself. */
    public static Throwable of(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .filter(SQLException.class::isInstance)
                .findFirst()
                .orElse(failure);
    }

    /** Returns the cause to report. After a failed commit of JTA, that is the database's error, which is only among the suppressed exceptions. */
    public static @Nullable Throwable causeOf(Throwable failure) {
        return of(failure) instanceof SQLException
                ? failure.getCause()
                : related(failure)
                        .filter(SQLException.class::isInstance)
                        .findFirst()
                        .orElse(failure.getCause());
    }

    /** Whether a failure needs an operator, so that a retry is useless. */
    public static boolean isPermanent(Throwable failure) {
        return hasState(failure, PERMANENT);
    }

    /** Whether a position belongs to another topic id than the record. */
    public static boolean isOtherTopic(Throwable failure) {
        return hasState(failure, "RL002");
    }

    /** Whether a position cannot advance because its topic is deleted or has another id. */
    public static boolean isChangedTopic(Throwable failure) {
        return hasState(failure, "RL002|42704");
    }

    /** Whether {@link Inbox#reserve} has failed because no node has ever filled the inbox. The message says why. */
    public static boolean isUnfilledInbox(Throwable failure) {
        return hasState(failure, "P0001")
                && String.valueOf(of(failure).getMessage()).contains("No node fills inbox");
    }

    /** Whether the transaction has lost against another one, so that the database itself works. */
    public static boolean isConflict(Throwable failure) {
        return related(failure).anyMatch(each -> hasState(each, "40001|40P01"));
    }

    /** Whether a method has failed for the state of its database, its server or its schema registry, so that no failure strategy may give its record up. */
    public static boolean isTransient(Throwable failure) {
        return related(failure)
                .anyMatch(each -> each instanceof SQLTransientConnectionException
                        || (each instanceof SQLException && hasState(each, TRANSIENT))
                        || STOPPED_EJB.contains(each.getClass().getSimpleName())
                        || RegistryOutages.hasFailedSerde(each)
                        || NO_CONNECTION.matcher(each.toString()).find());
    }

    /** Like {@link #isTransient(Throwable)}, and also true for the first timeouts of a record. */
    public static boolean isTransient(Throwable failure, int earlierAttempts) {
        return isTransient(failure)
                || (earlierAttempts < TIMEOUTS_MAX
                        && related(failure)
                                .anyMatch(each -> each instanceof SQLTimeoutException
                                        || hasState(each, "57014")
                                        || TIMED_OUT.matcher(each.toString()).find()));
    }

    /** The causes and the suppressed exceptions. JTA reports a failed commit among the latter. */
    static Stream<Throwable> related(Throwable failure) {
        List<Throwable> all = new ArrayList<>(List.of(failure));
        for (int i = 0; i < Math.min(all.size(), MAX_CAUSES); i++) {
            Stream.ofNullable(all.get(i).getCause()).forEach(all::add);
            all.addAll(List.of(all.get(i).getSuppressed()));
        }
        return all.stream();
    }

    private static boolean hasState(Throwable failure, String pattern) {
        return of(failure) instanceof SQLException sql
                && sql.getSQLState() != null
                && sql.getSQLState().matches(pattern);
    }

    /** Returns the exception that fails a {@link SqlWork} as if the database had raised the error. */
    public static CompletionException raise(String message, String state) {
        return new CompletionException(new SQLException(message, state));
    }
}
