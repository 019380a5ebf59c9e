package io.rowlock.node.boot;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.cli.terminal.Terminal;
import io.rowlock.node.command.RowlockCommand;
import io.rowlock.testkit.docs.GeneratedParts;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ScopeType;

/**
 * Tests that {@code docs/reference/command-line.md} lists every command and option with the text of its help. To update
 * the page, run this test with {@code -Drowlock.docs.write=true}.
 */
class CommandReferenceTest {
    private static final Set<String> FIRST = Set.of("create", "list");

    /** A command that shares this many options with an earlier one refers to it instead of repeating them. */
    private static final int SHARED_OPTIONS_MIN = 3;

    /** The written part of the page explains the options with these texts, so a synopsis only names them. */
    private static final Set<String> USUAL_OPTIONS =
            Set.of("Say what would change, and change nothing.", "Do not ask for confirmation.");

    /** A parameter's description that adds nothing to the synopsis, such as "The topic." */
    private static final Pattern OBVIOUS = Pattern.compile("(The|A) [a-z]+\\.");

    /** The help names pages by their paths. The written part of the page links to them instead. */
    private static final Pattern PAGE_NAME = Pattern.compile(" See docs/\\S+");

    private static final Pattern LITERAL = Pattern.compile(
            "(?<![\\w'-])(--?[a-z][a-z-]*|ROWLOCK_\\w+|(rowlock|retention)\\.[\\w.=-]*\\w|[a-z:]+://[\\w:/]+|%\\w)");

    @Test
    void thePageHasTheHelpOfEveryCommand() {
        GeneratedParts page = new GeneratedParts(ProjectLayout.root().resolve("docs/reference/command-line.md"));
        String expected = page.with("commands", reference(rowlock()));
        if (Boolean.getBoolean("rowlock.docs.write")) {
            page.write(expected);
        } else {
            assertThat(page.text())
                    .as("regenerate the page with -Dtest=CommandReferenceTest -Drowlock.docs.write=true")
                    .isEqualTo(expected);
        }
    }

    private static CommandSpec rowlock() {
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream(),
                new PrintWriter(Writer.nullWriter()),
                Map.of(),
                () -> null);
        CommandLine line = new CommandLine(new RowlockCommand());
        Rowlock.commands(terminal).forEach(line::addSubcommand);
        return line.getCommandSpec();
    }

    private static String reference(CommandSpec rowlock) {
        MarkdownTable index = new MarkdownTable("command", "client command", "purpose");
        StringBuilder sections = new StringBuilder();
        for (CommandSpec command : subcommands(rowlock)) {
            index.row(
                    link(command),
                    isClient(command) ? "yes" : "no",
                    text(command.usageMessage().description()[0]));
            sections.append(section("###", command, List.of()));
            List<CommandSpec> subcommands = subcommands(command);
            for (int i = 0; i < subcommands.size(); i++) {
                sections.append(section("####", subcommands.get(i), subcommands.subList(0, i)));
            }
        }
        List<OptionSpec> common = subcommands(rowlock).stream()
                .filter(CommandReferenceTest::isClient)
                .limit(1)
                .flatMap(command -> command.options().stream())
                .filter(option -> option.scopeType() == ScopeType.INHERIT)
                .sorted(Comparator.comparingInt(OptionSpec::order))
                .toList();
        return "\n" + index + "\n### Options of all client commands\n\n" + table(common) + sections + "\n";
    }

    private static boolean isClient(CommandSpec command) {
        return command.findOption("--bootstrap-server") != null;
    }

    /** Without aliases. The first ones have the options to which the others refer, and the rest is sorted by name. */
    private static List<CommandSpec> subcommands(CommandSpec command) {
        return command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .distinct()
                .sorted(Comparator.comparing((CommandSpec each) -> !FIRST.contains(each.name()))
                        .thenComparing((CommandSpec each) -> each.name()))
                .toList();
    }

    private static String section(String level, CommandSpec command, List<CommandSpec> earlier) {
        List<String> blocks = new ArrayList<>();
        blocks.add(level + " " + name(command));
        // The index has the summary of a command that only groups others.
        String[] description = command.usageMessage().description();
        int skipped = command.subcommands().isEmpty() ? 0 : 1;
        blocks.add(text(Arrays.copyOfRange(description, skipped, description.length)));
        blocks.add(text(command.usageMessage().footer()));
        if (command.subcommands().isEmpty()) {
            String synopsis = synopsis(command);
            if (!synopsis.replace(" [OPTION]...", "").equals(command.qualifiedName())) {
                blocks.add("```text\n" + synopsis + "\n```");
            }
            blocks.addAll(arguments(command, earlier));
            blocks.add(exitCodes(command));
        }
        return blocks.stream()
                .filter(block -> !block.isEmpty())
                .map(block -> "\n" + block.strip() + "\n")
                .collect(joining());
    }

    private static String synopsis(CommandSpec command) {
        String[] custom = command.usageMessage().customSynopsis();
        if (custom.length > 0) {
            return Stream.of(custom).map(String::strip).collect(joining("\n"));
        }
        List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
        List<OptionSpec> options = ownOptions(command);
        options.stream()
                .filter(OptionSpec::required)
                .forEach(option -> words.add(option.longestName() + " " + option.paramLabel()));
        options.stream()
                .filter(CommandReferenceTest::isUsual)
                .forEach(option -> words.add("[" + option.longestName() + "]"));
        if (options.stream().anyMatch(option -> !option.required() && !isUsual(option))) {
            words.add("[OPTION]...");
        }
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            String label = parameter.arity().min() == 0 ? "[" + parameter.paramLabel() + "]" : parameter.paramLabel();
            words.add(parameter.isMultiValue() ? label + "..." : label);
        }
        return String.join(" ", words);
    }

    private static List<String> arguments(CommandSpec command, List<CommandSpec> earlier) {
        List<ArgSpec> arguments = new ArrayList<>(command.positionalParameters());
        arguments.removeIf(each -> OBVIOUS.matcher(text(each.description())).matches());
        arguments.addAll(ownOptions(command));
        String reference = "";
        for (CommandSpec other : earlier) {
            List<String> rows =
                    ownOptions(other).stream().map(CommandReferenceTest::row).toList();
            if (rows.size() >= SHARED_OPTIONS_MIN
                    && arguments.stream()
                            .map(CommandReferenceTest::row)
                            .toList()
                            .containsAll(rows)) {
                arguments.removeIf(argument -> rows.contains(row(argument)));
                reference = "The command takes all options of " + link(other) + ".";
                break;
            }
        }
        if (command.usageMessage().customSynopsis().length == 0) {
            arguments.removeIf(CommandReferenceTest::isUsual);
        }
        return List.of(table(arguments), reference);
    }

    private static boolean isUsual(ArgSpec argument) {
        return USUAL_OPTIONS.contains(text(argument.description()));
    }

    private static List<OptionSpec> ownOptions(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden() && option.scopeType() != ScopeType.INHERIT)
                .toList();
    }

    private static String table(List<? extends ArgSpec> arguments) {
        MarkdownTable table = new MarkdownTable("argument", "meaning");
        arguments.forEach(argument -> table.row(label(argument), text(argument.description())));
        return arguments.isEmpty() ? "" : table.toString();
    }

    private static String row(ArgSpec argument) {
        return label(argument) + text(argument.description());
    }

    private static String label(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return "`" + argument.paramLabel() + "`";
        }
        String list = option.splitRegex().isEmpty() ? "" : ",...";
        String value = option.arity().max() == 0 ? "" : " " + option.paramLabel() + list;
        return "`" + String.join(", ", option.names()) + value + "`";
    }

    private static String exitCodes(CommandSpec command) {
        Map<String, String> codes = command.usageMessage().exitCodeList();
        MarkdownTable table = new MarkdownTable("exit code", "meaning");
        codes.forEach((code, meaning) -> table.row(code, text(meaning)));
        return codes.isEmpty() ? "" : table.toString();
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName().substring("rowlock ".length());
    }

    private static String link(CommandSpec command) {
        return "[`" + name(command) + "`](#" + name(command).replace(' ', '-') + ")";
    }

    /** Converts lines of the help to Markdown. */
    private static String text(String... lines) {
        String plain = String.join("\n", lines).replace("%n", "\n");
        String escaped = PAGE_NAME.matcher(plain).replaceAll("").replaceAll("[\\\\*<]", "\\\\$0");
        return LITERAL.matcher(escaped).replaceAll("`$0`").strip();
    }
}
