package io.rowlock.store.database;

import io.rowlock.sql.DatabaseTls;
import java.io.FileNotFoundException;
import java.net.SocketException;
import java.net.URL;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A reason why the node cannot use PostgreSQL, with advice for that reason. The message is one line and has no password. */
public final class DatabaseProblem extends Exception {

    private static final long serialVersionUID = 1L;

    private static final Pattern URL = Pattern.compile("jdbc:postgresql:\\S*");

    /** PgBouncer reports every error as SQLSTATE 08P01, and always in English. */
    private static final Pattern REJECTED_PARAMETER =
            Pattern.compile("unsupported startup parameter(?: in options)?: (\\w+)");

    private static final String LOGIN_ADVICE =
            "Correct quarkus.datasource.username and quarkus.datasource.password. If " + PasswordFilePlugin.SETTING
                    + " is set, that file has the password.";
    private static final String DATABASE_ADVICE =
            "Create the database, or correct its name in quarkus.datasource.jdbc.url.";

    private final String advice;
    private final boolean temporary;

    private DatabaseProblem(String reason, String advice, boolean temporary, @Nullable Throwable cause) {
        super(reason, cause);
        this.advice = advice;
        this.temporary = temporary;
    }

    static DatabaseProblem permanent(String reason, String advice) {
        return new DatabaseProblem(reason, advice, false, null);
    }

    static DatabaseProblem temporary(String reason, String advice) {
        return new DatabaseProblem(reason, advice, true, null);
    }

    /** Explains a failure to connect, or of a connection's first statements. */
    public static DatabaseProblem of(SQLException failure) {
        List<Throwable> causes = new ArrayList<>();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            causes.add(cause);
        }
        String state = Objects.requireNonNullElse(failure.getSQLState(), "");
        String reason = describe(failure);
        String advice = DatabaseTls.isMissing(failure)
                ? DatabaseTls.advice("quarkus.datasource.jdbc.url")
                : permanentAdvice(state, reason, causes);
        if (advice != null) {
            return new DatabaseProblem(reason, advice, false, failure);
        }
        if (state.startsWith("53") || reason.contains("no more connections allowed")) {
            advice = "Free the resource that the server names. Each node needs up to 4 connections.";
        } else if (causes.stream().anyMatch(UnknownHostException.class::isInstance)) {
            reason = "The host name cannot be resolved (" + firstLine(causes.get(causes.size() - 1)) + ").";
            advice = "Correct it in quarkus.datasource.jdbc.url.";
        } else if (causes.stream().anyMatch(cause -> cause.getClass() == SocketException.class)) {
            advice =
                    "Check the network and the server's log. A server also resets the connection if it rejects the client"
                            + " certificate (sslcert and sslkey).";
        } else {
            advice = "Check that the server runs and is reachable at the address in quarkus.datasource.jdbc.url, and"
                    + " that any pooler has free server connections. rowlock.database.start-timeout sets how long the node waits.";
        }
        return new DatabaseProblem(reason, advice, true, failure);
    }

    /** Names the problem of each host. Waiting may help if it may for one of them, which could be the primary. */
    static DatabaseProblem ofHosts(Map<String, DatabaseProblem> byHost) {
        return new DatabaseProblem(
                byHost.entrySet().stream()
                        .map(each -> each.getKey() + ": " + each.getValue().getMessage())
                        .collect(Collectors.joining(" ")),
                byHost.values().stream()
                        .sorted(Comparator.comparing(DatabaseProblem::isTemporary))
                        .map(DatabaseProblem::advice)
                        .distinct()
                        .collect(Collectors.joining(" ")),
                byHost.values().stream().anyMatch(DatabaseProblem::isTemporary),
                null);
    }

    /** Returns null if the failure may end by itself. */
    private static @Nullable String permanentAdvice(String state, String reason, List<Throwable> causes) {
        Matcher parameter = REJECTED_PARAMETER.matcher(reason);
        if (parameter.find()) {
            return "The pooler rejects that parameter, and Rowlock does not need it. Remove 'options' from"
                    + " quarkus.datasource.jdbc.url and additional-jdbc-properties, or add " + parameter.group(1)
                    + " to PgBouncer's ignore_startup_parameters.";
        }
        if (isWrongPassword(state, reason)) {
            return LOGIN_ADVICE;
        }
        if (state.equals("3D000") || reason.contains("no such database")) {
            return DATABASE_ADVICE;
        }
        if (state.startsWith("28")) {
            return "Check quarkus.datasource.username, the server's pg_hba.conf, and whether the server requires TLS"
                    + " (sslmode) or a client certificate (sslcert and sslkey).";
        }
        if (causes.stream().anyMatch(DatabaseProblem::isCertificateFailure) || isTlsRejection(state, reason, causes)) {
            return "Check the TLS settings of the server, and the driver properties sslmode, sslrootcert, sslcert and sslkey.";
        }
        if (state.equals("42501")) {
            return "Grant that privilege to the role in quarkus.datasource.username.";
        }
        // No state: the pool timed out. 99999: it interrupted the driver. 08004: the driver rejects the server's terms.
        boolean temporary = state.isEmpty()
                || state.equals("99999")
                || state.matches("(53|57).*")
                || (state.startsWith("08") && !state.equals("08004"));
        return temporary
                ? null
                : "Check the parameters of quarkus.datasource.jdbc.url, additional-jdbc-properties and new-connection-sql.";
    }

    private static boolean isWrongPassword(String state, String reason) {
        return state.equals("28P01")
                || (state.startsWith("08")
                        && reason.matches("(?i).*(authentication failed|no password|password is an empty).*"));
    }

    /** Whether a connection failed because of its password, or because its role may not connect. */
    static boolean isRejectedLogin(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        return state.matches("28...|42501") || isWrongPassword(state, describe(failure));
    }

    private static boolean isCertificateFailure(Throwable cause) {
        return cause instanceof GeneralSecurityException || cause instanceof FileNotFoundException;
    }

    /** A handshake that merely broke off is not a rejection: the server may be restarting. */
    private static boolean isTlsRejection(String state, String reason, List<Throwable> causes) {
        if (causes.stream().anyMatch(SSLException.class::isInstance)) {
            return reason.contains("fatal alert");
        }
        return state.startsWith("08") && reason.matches("(?i).*(SSL|hostnameverifier|certificate).*");
    }

    /** The driver's own message is often just "The connection attempt failed", so this adds the root cause. */
    public static String describe(SQLException failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String line = firstLine(failure);
        String rootLine = firstLine(root);
        return (root.getMessage() == null || line.contains(rootLine) ? line : line + " (" + rootLine + ")") + ".";
    }

    /** The first line of the message, without a final period. The driver repeats URLs, which may have passwords. */
    public static String firstLine(Throwable failure) {
        String line =
                String.valueOf(failure.getMessage()).strip().lines().findFirst().orElse("");
        return URL.matcher(line)
                .replaceAll(url -> Matcher.quoteReplacement(DatabaseUrl.withoutSecrets(url.group())))
                .replaceFirst("\\.$", "");
    }

    /** The same problem, found on one of the named datasources. */
    DatabaseProblem on(Pool pool) {
        return pool == Pool.METADATA
                ? this
                : new DatabaseProblem(
                        "The " + pool.label() + " datasource fails: " + getMessage(),
                        advice + " Keys under " + pool.key("*") + " take precedence for this datasource.",
                        temporary,
                        getCause());
    }

    public String advice() {
        return advice;
    }

    /** Whether waiting may help, as with a server that is starting or failing over. */
    public boolean isTemporary() {
        return temporary;
    }
}
