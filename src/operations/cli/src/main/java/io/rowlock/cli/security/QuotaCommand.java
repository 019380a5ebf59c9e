package io.rowlock.cli.security;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Quotas;
import io.rowlock.admin.Units;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Preview;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code rowlock quota}. */
@RegisterForReflection
@Command(name = "quota", description = "List, set and delete client quotas.")
public final class QuotaCommand extends ClientCommand {

    private static final String DEFAULT_NAME = "<default>";

    public QuotaCommand(Terminal terminal) {
        super(terminal);
    }

    @Command(description = "List the quotas that match all given options.")
    int list(@Mixin QuotaEntityOptions selection) {
        return run(session ->
                output().table(rows(Quotas.list(session, selection.parts(), false)), "There are no quotas."));
    }

    private static List<Row> rows(List<Quotas.Quota> quotas) {
        return quotas.stream()
                .map(quota -> new Row()
                        .with("user", name(quota, Quotas.USER))
                        .with("clientId", name(quota, Quotas.CLIENT_ID))
                        .with("ip", name(quota, Quotas.IP))
                        .with("quota", quota.name())
                        .with("value", withoutExponent(quota.value())))
                .toList();
    }

    private static BigDecimal withoutExponent(double value) {
        return new BigDecimal(BigDecimal.valueOf(value).stripTrailingZeros().toPlainString());
    }

    private static @Nullable String name(Quotas.Quota quota, String type) {
        return quota.entity().stream()
                .filter(part -> part.type().equals(type))
                .map(part -> Objects.requireNonNullElse(part.name(), DEFAULT_NAME))
                .findFirst()
                .orElse(null);
    }

    @Command(description = "Set quotas of a user, a client id, both, or an IP address.")
    int set(
            @Parameters(
                            paramLabel = "QUOTA=VALUE",
                            arity = "1..*",
                            description = "producer_byte_rate or consumer_byte_rate, as in 10MB; request_percentage,"
                                    + " controller_mutation_rate or connection_creation_rate.")
                    Map<String, String> limits,
            @Mixin QuotaEntityOptions selection) {
        return run(session -> {
            List<Quotas.Part> entity = selection.entity();
            if (entity.stream()
                    .map(Quotas.Part::name)
                    .anyMatch(name -> "*".equals(name) || DEFAULT_NAME.equals(name))) {
                throw CommandException.usage(
                        "A quota's name has no wildcard. To limit all, pass --default user, client-id or ip.");
            }
            Map<String, Double> values = new LinkedHashMap<>();
            limits.forEach((name, text) -> values.put(name, value(name, text)));
            Quotas.set(session, entity, values);
            output().table(
                            rows(values.entrySet().stream()
                                    .map(each -> new Quotas.Quota(entity, each.getKey(), each.getValue()))
                                    .toList()),
                            "There are no quotas.");
        });
    }

    private static double value(String name, String text) {
        if (text.matches("\\d{1,18}(\\.\\d{1,9})?")) {
            return Double.parseDouble(text);
        }
        boolean isSize = name.endsWith("_byte_rate");
        Long bytes = isSize ? Units.rate(text) : null;
        if (bytes == null) {
            throw CommandException.usage(
                    name + " is '" + text + "': write " + (isSize ? "a size such as 10MB." : "a positive number."));
        }
        return bytes.doubleValue();
    }

    @Command(description = "Delete quotas of a user, a client id, both, or an IP address.")
    int delete(
            @Parameters(paramLabel = "QUOTA", arity = "0..*", description = "Default: all its quotas.") @Nullable
                    List<String> names,
            @Mixin QuotaEntityOptions selection,
            @Mixin Preview preview) {
        return run(session -> {
            List<Quotas.Part> entity = selection.entity();
            List<Quotas.Quota> quotas = Quotas.list(session, entity, true).stream()
                    .filter(quota -> names == null || names.contains(quota.name()))
                    .toList();
            List<String> found = quotas.stream().map(Quotas.Quota::name).toList();
            if (found.isEmpty() || (names != null && !found.containsAll(names))) {
                throw CommandException.failed(
                        "There is no such quota, so nothing was deleted. See rowlock quota list.");
            }
            if (!preview.proceeds(terminal, rows(quotas), "Delete " + Output.count(quotas.size(), "quota") + "?")) {
                return;
            }
            Quotas.delete(session, entity, found);
            output().table(rows(quotas), "There are no quotas.");
        });
    }
}
