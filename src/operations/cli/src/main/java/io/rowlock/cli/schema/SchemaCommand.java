package io.rowlock.cli.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.cli.registry.Registry;
import io.rowlock.cli.registry.SchemaImport;
import io.rowlock.cli.registry.SchemaSource;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.session.Connection;
import io.rowlock.cli.session.ConnectionOptions;
import io.rowlock.cli.terminal.Escapes;
import io.rowlock.cli.terminal.Preview;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rowlock schema}. */
@RegisterForReflection
@Command(name = "schema", description = "List, show, register, check and import schemas.")
public final class SchemaCommand extends ClientCommand {

    public SchemaCommand(Terminal terminal) {
        super(terminal);
    }

    @Command(description = "List the subjects with their latest versions.")
    int list(
            @Parameters(paramLabel = "PREFIX", arity = "0..1", description = "Only the subjects that start with it.")
                    @Nullable
                    String prefix) {
        return exitCode(() -> output().table(
                        new Registry(connection())
                                .latestVersions(Objects.requireNonNullElse(prefix, "")).stream()
                                        .map(SchemaCommand::summary)
                                        .toList(),
                        "There are no schemas."));
    }

    private static Row summary(Registry.Version version) {
        return new Row()
                .with("subject", version.subject())
                .with("version", version.number())
                .with("id", version.id())
                .with("schemaType", version.source().type());
    }

    @Command(description = "Print a schema.")
    int show(
            @Parameters(paramLabel = "SUBJECT", arity = "0..1", description = "The subject.") @Nullable String subject,
            @Option(names = "--version", paramLabel = "NUMBER", description = "Default: the latest.") @Nullable
                    String version,
            @Option(names = "--id", paramLabel = "ID", description = "The schema's id, instead of a subject.") @Nullable
                    Integer id) {
        return exitCode(() -> {
            if (subject != null && id == null) {
                Registry.Version found = new Registry(connection())
                        .version(subject, Objects.requireNonNullElse(version, Registry.LATEST));
                print(summary(found), found.source(), sentence(found));
            } else if (id != null && subject == null && version == null) {
                SchemaSource source = new Registry(connection()).schema(id);
                print(new Row().with("id", id), source, "The " + source.type() + " schema has the id " + id + ".");
            } else {
                throw CommandException.usage("Pass either a subject, or only --id.");
            }
        });
    }

    private static String sentence(Registry.Version version) {
        return "The " + version.source().type() + " schema is version " + version.number() + " of " + version.subject()
                + ", and has the id " + version.id() + ".";
    }

    /** Standard output gets only the text, so that it can be saved as a file. */
    private void print(Row row, SchemaSource source, String sentence) {
        if (output().isJson()) {
            output().details(source.addTo(row));
            return;
        }
        terminal.note(sentence);
        source.references()
                .forEach(each -> terminal.note(
                        "It needs --reference " + each.name() + "=" + each.subject() + ":" + each.version()));
        String text = terminal.isInteractive()
                ? source.text().lines().map(Escapes::visible).collect(Collectors.joining("\n"))
                : source.text();
        terminal.write((text.stripTrailing() + "\n").getBytes(UTF_8));
        terminal.flush();
    }

    @Command(description = "Add a schema to a subject, unless the subject has it.")
    int register(@Mixin SchemaFileOptions schema) {
        return exitCode(() -> {
            SchemaSource source = schema.read(terminal);
            Registry.Version version = new Registry(connection()).register(schema.subject, source);
            output().done(summary(version), sentence(version));
        });
    }

    @Command(description = "Check that a schema is valid, and compatible with a subject. Exits with 1 if it is not.")
    int check(@Mixin SchemaFileOptions schema) {
        return exitCode(() -> {
            SchemaSource source = schema.read(terminal);
            Registry registry = new Registry(connection());
            List<String> problems = registry.incompatibilities(schema.subject, source);
            Registry.Version known = problems.isEmpty() ? null : registry.find(schema.subject, source);
            if (known != null) {
                terminal.note("The schema is version " + known.number() + " of " + schema.subject
                        + ", so the registry accepts it again, although it conflicts with another version.");
                problems = List.of();
            }
            if (!registry.hasVersions(schema.subject)) {
                terminal.note("The subject " + schema.subject + " has no versions, so it accepts any valid schema.");
            }
            output().done(
                            new Row()
                                    .with("subject", schema.subject)
                                    .with("compatible", problems.isEmpty())
                                    .with("problems", problems),
                            "The schema is " + (problems.isEmpty() ? "" : "not ") + "compatible with " + schema.subject
                                    + ".");
            if (!problems.isEmpty()) {
                problems.forEach(terminal::note);
                throw CommandException.failed("The registry would reject this schema.");
            }
        });
    }

    @Command(name = "import", description = "Copy another registry's schemas with their ids, versions and configs.")
    int importAll(
            @Parameters(paramLabel = "SOURCE_URL", description = "The other registry, which is only read.") String url,
            @Option(
                            names = "--source-config",
                            paramLabel = "FILE",
                            description =
                                    "A properties file with its basic.auth.user.info or bearer.auth.token, and its ssl.truststore settings.")
                    @Nullable
                    Path config,
            @Mixin Preview preview) {
        return exitCode(() -> {
            Connection target = connection();
            Map<String, String> source = new HashMap<>(
                    config == null ? Map.of() : Connection.checked(() -> ConnectionOptions.read(config, terminal)));
            source.put(Connection.REGISTRY_URL, Connection.checked(() -> Connection.registryUrl(url)));
            SchemaImport schemas = new SchemaImport(new Connection(source, target.timeout()), target, terminal::note);
            Row counts = schemas.plan();
            if (preview.proceeds(
                    terminal, List.of(counts), "Import these schemas, and replace their subjects' configs?")) {
                schemas.apply();
                output().done(counts, "Imported the schemas. Change schema.registry.url in the clients.");
            }
        });
    }
}
