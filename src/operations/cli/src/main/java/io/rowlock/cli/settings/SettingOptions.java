package io.rowlock.cli.settings;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.Configs;
import io.rowlock.admin.Units;
import io.rowlock.cli.terminal.Confirmation;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that change settings. */
@RegisterForReflection
public final class SettingOptions {

    @Option(
            names = {"-c", "--config"},
            paramLabel = "NAME=VALUE",
            description = "Set a setting; repeatable. Durations and sizes may have a unit, as in 7d.")
    Map<String, String> values = new LinkedHashMap<>();

    @Option(names = "--delete-config", paramLabel = "NAME", description = "Restore a setting's default; repeatable.")
    List<String> deleted = new ArrayList<>();

    /** Converts values such as {@code 7d} to the units in the settings' names. */
    public static Map<String, String> inBaseUnits(Map<String, String> typed) {
        Map<String, String> settings = new LinkedHashMap<>(typed);
        settings.replaceAll(Units::settingValue);
        return settings;
    }

    public boolean isEmpty() {
        return values.isEmpty() && deleted.isEmpty();
    }

    public Map<String, String> values() {
        return inBaseUnits(values);
    }

    /** Says which records the changes delete. Then makes them, or in a dry run lets the cluster check them. */
    public void apply(Configs settings, boolean dryRun, Terminal terminal, Confirmation confirmation) {
        if (isEmpty()) {
            return;
        }
        List<AlterableConfig> changes = new ArrayList<>();
        values().forEach((name, value) -> changes.add(Configs.Operation.SET.of(name, value)));
        deleted.forEach(name -> changes.add(Configs.Operation.DELETE.of(name, null)));
        if (!deleted.isEmpty()) {
            List<String> listed =
                    settings.describe().stream().map(each -> each.name()).toList();
            deleted.stream()
                    .filter(name -> !listed.contains(name))
                    .forEach(name -> terminal.note(
                            name + " is not among " + settings.subject() + ", so deleting it changes nothing."));
        }
        Optional<String> warning = settings.preview(changes).warning();
        warning.ifPresent(terminal::note);
        if (dryRun) {
            settings.validate(changes);
        } else {
            if (warning.isPresent()) {
                confirmation.require(terminal, "Continue?");
            }
            settings.alter(changes);
        }
    }
}
