package io.rowlock.node.command;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.sql.InstallScript;
import io.rowlock.sql.SourceSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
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

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Mixin
    ApplicationDatabase application = new ApplicationDatabase();

    @Override
    public Integer call() {
        SourceSettings database = application.settings(spec.commandLine(), "install the functions");
        String shown = application.shownUrl();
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
