package io.rowlock.broker.access;

import io.rowlock.net.BoundedLog;
import io.rowlock.ports.Clock;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Writes failed logins, denials and administrative changes to the log category {@value #CATEGORY}, one line each. Clients can cause
 * failures at any rate, so those lines are limited; changes are always written. Callers must pass no secret. Thread-safe.
 */
public final class AuditLog {

    public static final String CATEGORY = "io.rowlock.audit";

    private static final System.Logger LOG = System.getLogger(CATEGORY);
    private static final int MAX_FAILURES_PER_SECOND = 100;
    private static final int MAX_VALUE_LENGTH = 2_000;

    private final BoundedLog loginFailures;
    private final BoundedLog denials;

    public AuditLog(Clock clock) {
        this.loginFailures = new BoundedLog(LOG, clock, MAX_FAILURES_PER_SECOND, Duration.ofSeconds(1));
        this.denials = new BoundedLog(LOG, clock, MAX_FAILURES_PER_SECOND, Duration.ofSeconds(1));
    }

    /** @param user the name that the client gave, if any */
    public void loginFailed(
            String listener,
            @Nullable InetSocketAddress client,
            String mechanism,
            @Nullable String user,
            String reason) {
        loginFailures.log(
                System.Logger.Level.WARNING,
                () -> "event=login-failed listener=" + listener + " client=" + host(client) + " mechanism="
                        + quote(mechanism) + " user=" + quote(user == null ? "" : user) + " reason=" + quote(reason));
    }

    /** Records that the node has closed a connection, because its credential is no longer valid. */
    public void accessEnded(String listener, @Nullable InetSocketAddress client, Principal principal, String reason) {
        loginFailures.log(
                System.Logger.Level.WARNING,
                () -> "event=access-ended listener=" + listener + " client=" + host(client) + " principal="
                        + quote(principal.toString()) + " reason=" + quote(reason));
    }

    /** @param resource such as {@code Topic:orders} */
    public void denied(
            Principal principal, @Nullable InetSocketAddress client, String api, String operation, String resource) {
        denials.log(
                System.Logger.Level.WARNING,
                () -> "event=denied principal=" + quote(principal.toString()) + " client=" + host(client) + " api="
                        + api + " operation=" + operation + " resource=" + quote(resource));
    }

    /** Records one successful change, such as a created topic or a deleted ACL. */
    public static void changed(Principal principal, @Nullable InetSocketAddress client, String api, String change) {
        LOG.log(
                System.Logger.Level.INFO,
                () -> "event=changed principal=" + quote(principal.toString()) + " client=" + host(client) + " api="
                        + api + " change=" + quote(change));
    }

    private static String host(@Nullable InetSocketAddress client) {
        return client == null ? "unknown" : client.getHostString();
    }

    /** Keeps a client's text from ending the value or the line. */
    static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < Math.min(text.length(), MAX_VALUE_LENGTH); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                quoted.append('\\').append(c);
            } else if (Character.isISOControl(c) || c == '\u2028' || c == '\u2029') {
                quoted.append(String.format("\\u%04x", (int) c));
            } else {
                quoted.append(c);
            }
        }
        return quoted.append(text.length() > MAX_VALUE_LENGTH ? "...\"" : "\"").toString();
    }
}
