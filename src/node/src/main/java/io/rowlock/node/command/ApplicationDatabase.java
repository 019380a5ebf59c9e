package io.rowlock.node.command;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.ports.settings.ProcessText;
import io.rowlock.sql.SourceSettings;
import io.rowlock.store.database.DatabaseUrl;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The arguments that name an application's database, and the login of its schema's owner. */
@RegisterForReflection
public final class ApplicationDatabase {

    private static final String PASSWORD = "PGPASSWORD";

    @Parameters(paramLabel = "JDBC_URL", description = "Such as jdbc:postgresql://host:5432/shop.")
    String url = "";

    @Option(names = "--username", paramLabel = "NAME", description = "The role that owns the functions.")
    @Nullable
    String username;

    /** @param action completes "Cannot" */
    public SourceSettings settings(CommandLine line, String action) {
        try {
            return settings(url, username);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(line, "Cannot " + action + ": " + e.getMessage() + ".");
        }
    }

    /**
     * A login with the password from {@code PGPASSWORD}.
     *
     * @throws IllegalArgumentException if the URL or the password is invalid
     */
    public static SourceSettings settings(String url, @Nullable String username) {
        return new SourceSettings("install", url, username, password(), null);
    }

    /**
     * The value of {@code PGPASSWORD}.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static @Nullable String password() {
        String password = System.getenv(PASSWORD);
        if (password != null && ProcessText.isDamaged(password)) {
            throw new IllegalArgumentException(PASSWORD + ProcessText.ADVICE);
        }
        return password;
    }

    public String shownUrl() {
        return DatabaseUrl.withoutSecrets(url);
    }
}
