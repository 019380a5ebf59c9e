package io.rowlock.node.command;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.sql.InstallScript;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the {@link InstallScript}. */
@RegisterForReflection
@Command(
        name = "sql-script",
        description = "Print the SQL that installs Rowlock's functions in an application's database.")
final class SqlScriptSubcommand implements Runnable {
    @Spec
    CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        out.print(InstallScript.text());
        out.flush();
    }
}
