package io.rowlock.node.boot;

import io.quarkus.runtime.QuarkusBindException;
import io.rowlock.node.config.ConfigFailures;
import io.rowlock.ports.settings.InvalidConfigException;
import java.io.FileNotFoundException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the sentence and the exit code for a failed start that the operator can fix. */
final class StartupErrors {

    /** Libraries validate some of Quarkus' settings only when they use them. The first package in a stack trace identifies them. */
    private static final List<Map.Entry<String, String>> SETTINGS_BY_PACKAGE = List.of(
            Map.entry("io.quarkus.agroal.", "quarkus.datasource.*"),
            Map.entry("io.quarkus.tls.", "quarkus.tls.*"),
            Map.entry("io.quarkus.vertx.http.", "quarkus.http.*"),
            Map.entry("io.quarkus.vertx.core.", "quarkus.vertx.*"),
            Map.entry("io.quarkus.runtime.logging.", "quarkus.log.*"),
            Map.entry("io.quarkus.runtime.ExecutorRecorder", "quarkus.thread-pool.*"));

    private StartupErrors() {}

    /** Returns null if the failure looks like a defect. */
    static @Nullable StartupException explain(Throwable failure) {
        Throwable root = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof StartupException known) {
                return known;
            }
            if (cause instanceof InvalidConfigException) {
                return new StartupException(ExitCode.CONFIGURATION, String.valueOf(cause.getMessage()));
            }
            if (cause instanceof QuarkusBindException taken) {
                return new StartupException(
                        ExitCode.ADDRESS,
                        "Rowlock cannot serve HTTP on " + taken.getHost() + ":" + taken.getPort()
                                + ": stop what listens there, or set another quarkus.http.port (for HTTPS, quarkus.http.ssl-port) or quarkus.http.host.");
            }
            root = cause;
        }
        // Quarkus' wrappers around a library's complaint name beans instead of settings.
        StartupException rejected = ConfigFailures.describe(root) == null ? rejectedByLibrary(failure, root) : null;
        String sentence = ConfigFailures.describe(failure);
        return rejected != null || sentence == null ? rejected : new StartupException(ExitCode.CONFIGURATION, sentence);
    }

    private static @Nullable StartupException rejectedByLibrary(Throwable failure, Throwable root) {
        String settings = settingsOf(failure);
        String reason =
                String.valueOf(root.getMessage()).strip().lines().findFirst().orElse("");
        if (settings == null) {
            return null;
        }
        if (settings.equals("quarkus.http.*")
                && (root instanceof UnknownHostException || root instanceof SocketException)) {
            return new StartupException(
                    ExitCode.ADDRESS,
                    "Rowlock cannot serve HTTP (" + reason + "): set another quarkus.http.host or quarkus.http.port.");
        }
        if (root instanceof FileSystemException || root instanceof FileNotFoundException) {
            return new StartupException(
                    ExitCode.CONFIGURATION,
                    "A file in " + settings + " cannot be opened (" + reason
                            + "): correct its path or its permissions.");
        }
        return root instanceof IllegalArgumentException || root instanceof IllegalStateException
                ? new StartupException(
                        ExitCode.CONFIGURATION, "A value in " + settings + " is invalid (" + reason + "): correct it.")
                : null;
    }

    /** The innermost cause is the most specific. */
    private static @Nullable String settingsOf(Throwable failure) {
        String inner = failure.getCause() == null ? null : settingsOf(failure.getCause());
        return inner != null
                ? inner
                : Arrays.stream(failure.getStackTrace())
                        .flatMap(frame -> SETTINGS_BY_PACKAGE.stream()
                                .filter(entry -> frame.getClassName().startsWith(entry.getKey())))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(null);
    }
}
