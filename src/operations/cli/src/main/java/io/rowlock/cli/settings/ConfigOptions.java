package io.rowlock.cli.settings;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.Configs;
import io.rowlock.admin.result.ConfigEntry;
import io.rowlock.cli.terminal.Confirmation;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and steps of {@code cluster config} and {@code group config}. */
@RegisterForReflection
public final class ConfigOptions {

    @Mixin
    SettingOptions changes = new SettingOptions();

    @Option(names = "--all-configs", description = "Also show the settings that have their default.")
    boolean all;

    @Option(names = "--dry-run", description = "Check the changes, and make none.")
    boolean dryRun;

    @Mixin
    Confirmation confirmation = new Confirmation();

    /** Changes the settings, or shows them if no option names a change. */
    public void run(Configs settings, Terminal terminal, Output output) {
        if (changes.isEmpty()) {
            output.table(
                    ConfigEntry.list(settings).stream()
                            .filter(config -> all || !config.source().equals("default"))
                            .toList(),
                    ConfigOptions::columns,
                    "No setting differs from its default.");
            return;
        }
        changes.apply(settings, dryRun, terminal, confirmation);
        output.done(
                new Row().with("changed", !dryRun),
                dryRun ? "The changes are valid. Nothing was changed." : "Changed " + settings.subject() + ".");
    }

    private static Row columns(ConfigEntry config) {
        return new Row()
                .with("config", config.name())
                .with("value", config.value())
                .with("source", config.source().equals("static") ? "startup" : config.source());
    }
}
