package io.rowlock.node.command;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.ports.settings.ProcessText;
import io.rowlock.sql.InstallScript;
import io.rowlock.sql.SourceSettings;
import io.rowlock.store.database.DatabaseUrl;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs the {@link InstallScript} in an application's database. */
@RegisterForReflection
@Command(
        name = "install-sql",
        customSynopsis = "rowlock install-sql JDBC_URL [--username NAME]",
        description = {
            "Install or update Rowlock's functions in an application's database.",
            "The password comes from the environment variable PGPASSWORD. See docs/manage/outbox.md."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:Installed", "2:Invalid argument", "4:PostgreSQL cannot be used"})
final class InstallSqlSubcommand implements Callable<Integer> {
    private static final int DATABASE_FAILED = 4;

    private static final String PASSWORD = "PGPASSWORD";

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "JDBC_URL", description = "Such as jdbc:postgresql://host:5432/shop.")
    String url = "";

    @Option(names = "--username", paramLabel = "NAME", description = "The role that owns the functions.")
    @Nullable
    String username;

    @Override
    public Integer call() {
        String password = System.getenv(PASSWORD);
        SourceSettings database;
        try {
            database = new SourceSettings(
                    "install", url, username, password == null ? null : ProcessText.value(PASSWORD, password), null);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "Cannot install the functions: " + e.getMessage() + ".");
        }
        String shown = DatabaseUrl.withoutSecrets(url);
        try (Connection connection = database.connect()) {
            // An upgrade reads all waiting rows. After a socket timeout, it would go on with its locks.
            connection.setNetworkTimeout(Runnable::run, 0);
            InstallScript.install(connection);
        } catch (SQLException e) {
            spec.commandLine().getErr().println("Cannot install the functions in " + shown + ": " + e.getMessage());
            return DATABASE_FAILED;
        }
        spec.commandLine().getOut().println("Installed the schema rowlock in " + shown + ".");
        return 0;
    }
}
