package io.rowlock.cli.yaml;

import io.rowlock.admin.CommandException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Builds documents from the events of SnakeYAML's parser. It creates no object that a file names, and its errors quote no value.
 *
 * <p>SnakeYAML's composer would keep the input's buffers with every node. It also limits the number of aliases, not their size.
 */
public final class YamlParser {

    static final int DEPTH_MAX = 50;

    private static final Pattern JSON = Pattern.compile("\\s*+\\{\\s*+\"");
    private static final String MERGE_KEY = "<<";
    private static final Pattern STANDARD_TAG = Pattern.compile("!|tag:yaml\\.org,2002:(str|int|float|bool|map|seq)");

    /** A value with an anchor, and what a copy of it costs. */
    private record Anchored(YamlNode node, long chars, long values) {}

    private final SourceText source;
    private final YamlBudget budget;
    private final Parser parser;
    private final Map<String, Anchored> anchors = new HashMap<>();
    private final Map<String, String> keys = new HashMap<>();

    /** The characters of all scalars so far, which {@link SourceText} has charged already. */
    private long scalarChars;

    private YamlParser(SourceText source, YamlBudget budget) {
        this.source = source;
        this.budget = budget;
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(YamlBudget.CHARS_MAX);
        this.parser = new ParserImpl(new StreamReader(withoutJsonTabs(source.text())), options);
    }

    /** SnakeYAML rejects a tab between tokens, which JSON allows. A JSON string cannot contain one. */
    private static String withoutJsonTabs(String text) {
        return JSON.matcher(text).lookingAt() ? text.replace('\t', ' ') : text;
    }

    /** Passes each document that is not empty to the reader. */
    public static void parse(SourceText source, YamlBudget budget, Consumer<Field> reader) {
        YamlParser documents = new YamlParser(source, budget);
        documents.checkCharacters();
        try {
            documents.readAll(reader);
        } catch (MarkedYAMLException e) {
            throw documents.syntaxError(e);
        } catch (YAMLException e) {
            throw new CommandException(
                    CommandException.Reason.USAGE, source.file() + ": This is not valid YAML: " + e.getMessage(), e);
        }
    }

    /** The library's own error for such a character has no line. */
    private void checkCharacters() {
        String text = source.text();
        int line = 1;
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            int c = text.codePointAt(i);
            if (!StreamReader.isPrintable(c)) {
                throw error(line, "YAML does not allow the character U+%04X. Remove it.".formatted(c));
            }
            line += c == '\n' ? 1 : 0;
        }
    }

    private CommandException syntaxError(MarkedYAMLException e) {
        int line = line(Objects.requireNonNullElse(e.getProblemMark(), e.getContextMark()));
        String text = source.text().lines().skip(line - 1L).findFirst().orElse("");
        String advice = "";
        if (e.getProblem().contains("TAB")) {
            advice = " Replace the tabs with spaces.";
        } else if (text.contains("\u00a0")) {
            advice = " Replace the no-break spaces with spaces.";
        } else if (text.startsWith("```")) {
            advice = " Remove the fences of Markdown.";
        } else if (text.contains("*")) {
            advice = " Write a wildcard in quotes, as \"*\".";
        } else if (e.getContextMark() != null && line(e.getContextMark()) != line) {
            advice = " The problem may begin in line " + line(e.getContextMark()) + ".";
        }
        return error(line, "This is not valid YAML: " + e.getProblem().strip() + "." + advice);
    }

    private void readAll(Consumer<Field> reader) {
        while (!parser.checkEvent(Event.ID.StreamEnd)) {
            if (parser.getEvent().is(Event.ID.DocumentStart)) {
                anchors.clear();
                YamlNode root = node(1);
                Field document = new Field(source.file(), root.line(), "", root);
                if (!document.isAbsent()) {
                    reader.accept(document);
                }
            }
        }
    }

    private YamlNode node(int depth) {
        NodeEvent event = (NodeEvent) parser.getEvent();
        int line = line(event.getStartMark());
        if (event instanceof AliasEvent) {
            return alias(event.getAnchor(), line);
        }
        if (depth > DEPTH_MAX) {
            throw error(line, "The document is nested more than " + DEPTH_MAX + " levels deep.");
        }
        long charsBefore = scalarChars + budget.chars();
        long valuesBefore = budget.values();
        budget.spend(0, 1, () -> location(line));
        YamlNode node;
        if (event instanceof ScalarEvent scalar) {
            node = scalar(scalar, line);
        } else {
            checkTag(((CollectionStartEvent) event).getTag(), line);
            node = event.is(Event.ID.SequenceStart) ? sequence(line, depth) : mapping(line, depth);
        }
        if (event.getAnchor() != null) {
            anchors.put(
                    event.getAnchor(),
                    new Anchored(node, scalarChars + budget.chars() - charsBefore, budget.values() - valuesBefore));
        }
        return node;
    }

    /** An anchor is known only after its value has ended, so a value cannot contain itself. */
    private YamlNode alias(String anchor, int line) {
        Anchored target = anchors.get(anchor);
        if (target == null) {
            throw error(line, "The alias has no complete anchor before it in this document.");
        }
        budget.spend(target.chars(), target.values(), () -> location(line));
        return target.node();
    }

    private YamlNode scalar(ScalarEvent event, int line) {
        checkTag(event.getTag(), line);
        scalarChars += event.getValue().length();
        return new YamlNode.Scalar(line, event.getValue(), event.isPlain() && event.getTag() == null);
    }

    private void checkTag(@Nullable String tag, int line) {
        if (tag != null && !STANDARD_TAG.matcher(tag).matches()) {
            throw error(line, "The value has a tag that is not supported. Remove the tag, or quote the value.");
        }
    }

    private YamlNode sequence(int line, int depth) {
        List<YamlNode> items = new ArrayList<>();
        while (!parser.checkEvent(Event.ID.SequenceEnd)) {
            items.add(node(depth + 1));
        }
        parser.getEvent();
        return new YamlNode.Sequence(line, List.copyOf(items));
    }

    private YamlNode mapping(int line, int depth) {
        Map<String, YamlNode.Entry> entries = new LinkedHashMap<>(4);
        List<YamlNode> merged = new ArrayList<>();
        while (!parser.checkEvent(Event.ID.MappingEnd)) {
            YamlNode key = node(depth + 1);
            if (!(key instanceof YamlNode.Scalar name)) {
                throw error(key.line(), "A key must be text. If this is a template, render it first.");
            }
            YamlNode value = node(depth + 1);
            if (name.plain() && name.text().equals(MERGE_KEY)) {
                merged.addAll(value instanceof YamlNode.Sequence list ? list.items() : List.of(value));
                continue;
            }
            YamlNode.Entry earlier = entries.put(
                    keys.computeIfAbsent(name.text(), Function.identity()), new YamlNode.Entry(key.line(), value));
            if (earlier != null) {
                throw error(
                        key.line(),
                        "The field " + Field.shown(name.text()) + " is also in line " + earlier.line()
                                + ". Remove one, or separate two resources with ---.");
            }
        }
        parser.getEvent();
        for (YamlNode each : merged) {
            if (!(each instanceof YamlNode.Mapping defaults)) {
                throw error(each.line(), "The key << can only merge mappings.");
            }
            defaults.entries().forEach(entries::putIfAbsent);
        }
        return new YamlNode.Mapping(line, entries.isEmpty() ? Map.of() : entries);
    }

    private static int line(Mark mark) {
        return mark.getLine() + 1;
    }

    private String location(int line) {
        return source.file() + ":" + line;
    }

    private CommandException error(int line, String message) {
        return CommandException.usage(location(line) + ": " + message);
    }
}
