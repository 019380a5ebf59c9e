package io.rowlock.cli.settings;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.Configs;
import io.rowlock.cli.terminal.Confirmation;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and steps of {@code cluster config} and {@code group config}. */
@RegisterForReflection
public final class ConfigOptions {

    /** Kafka's sources of a value, by their codes. */
    private static final List<String> SOURCES =
            List.of("unknown", "topic", "node", "cluster", "startup", "default", "logger", "subscription", "group");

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
            output.table(rows(settings), "No setting differs from its default.");
            return;
        }
        changes.apply(settings, dryRun, terminal, confirmation);
        output.done(
                new Row().with("changed", !dryRun),
                dryRun ? "The changes are valid. Nothing was changed." : "Changed " + settings.subject() + ".");
    }

    private List<Row> rows(Configs settings) {
        return settings.describe().stream()
                .filter(config -> all || !source(config.configSource()).equals("default"))
                .sorted(Comparator.comparing(config -> config.name()))
                .map(config -> new Row()
                        .with("config", config.name())
                        .with("value", config.value())
                        .with("source", source(config.configSource())))
                .toList();
    }

    private static String source(byte code) {
        return SOURCES.get(code > 0 && code < SOURCES.size() ? code : 0);
    }
}
