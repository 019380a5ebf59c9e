package io.rowlock.cli.declaration;

import io.rowlock.admin.CommandException;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.cli.yaml.Field;
import io.rowlock.cli.yaml.SourceText;
import io.rowlock.cli.yaml.YamlBudget;
import io.rowlock.cli.yaml.YamlParser;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds and reads the files of {@code rowlock apply}. */
public final class DeclarationFiles {

    private static final int ENTRIES_MAX = 100_000;
    private static final int DIRECTORY_DEPTH_MAX = 20;

    private final Terminal terminal;
    private final YamlBudget budget = new YamlBudget();
    private final ResourceReader resources;
    private final Set<Path> seen = new HashSet<>();

    private DeclarationFiles(Terminal terminal, @Nullable String namespace) {
        this.terminal = terminal;
        this.resources = new ResourceReader(terminal::note, namespace);
    }

    /** @param sources files, directories, or {@code -} for standard input */
    public static Declarations read(Terminal terminal, List<String> sources) {
        return read(terminal, sources, null);
    }

    /** @param namespace that of the services' accounts, or null to take it from each resource */
    public static Declarations read(Terminal terminal, List<String> sources, @Nullable String namespace) {
        DeclarationFiles files = new DeclarationFiles(terminal, namespace);
        for (String source : sources) {
            if (!source.equals(Terminal.STANDARD_INPUT) && new File(source).isDirectory()) {
                files.readDirectory(Path.of(source), 1);
            } else {
                files.readFile(source);
            }
        }
        // A failed checkout, an empty pipe or the files of another tool must not revoke all rights of the owner.
        if (!files.resources.hasDeclarations()) {
            throw CommandException.usage("There are no resources in " + String.join(", ", sources)
                    + " that Rowlock reads. A directory is searched for *.yaml and *.yml. To declare nothing, write"
                    + " {apiVersion: v1, kind: List, items: []}.");
        }
        return files.resources.declarations();
    }

    /** A mounted ConfigMap has its files in hidden directories, and a symbolic link to each of them. */
    private void readDirectory(Path directory, int depth) {
        if (depth > DIRECTORY_DEPTH_MAX) {
            throw CommandException.usage(directory + " is more than " + DIRECTORY_DEPTH_MAX + " directories deep.");
        }
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.limit(ENTRIES_MAX + 1L).sorted().toList()) {
                String name = entry.getFileName().toString().toLowerCase(Locale.ROOT);
                boolean isYaml = name.matches("(?s)(?!kustomization\\.).*\\.ya?ml");
                if (name.startsWith(".") || !isNew(entry, isYaml)) {
                    continue;
                }
                if (!Files.exists(entry)) {
                    throw CommandException.usage(
                            entry + " is a link to something that does not exist. Restore that, or delete the link.");
                } else if (Files.isDirectory(entry)) {
                    readDirectory(entry, depth + 1);
                } else if (isYaml) {
                    readFile(entry.toString());
                }
            }
        } catch (IOException | UncheckedIOException e) {
            throw new CommandException(
                    CommandException.Reason.USAGE, "Cannot read the directory " + directory + ": " + e, e);
        }
    }

    /** Links can lead to an entry twice, or in a circle. */
    private boolean isNew(Path entry, boolean isYaml) throws IOException {
        boolean isNew = seen.add(isYaml || Files.isDirectory(entry) ? entry.toRealPath() : entry);
        if (seen.size() > ENTRIES_MAX) {
            throw CommandException.usage("The directories have more than " + ENTRIES_MAX + " entries.");
        }
        return isNew;
    }

    private void readFile(String file) {
        SourceText source = SourceText.read(terminal, file, budget);
        // A failed command leaves an empty file, and the users in it would be deleted.
        if (source.text().isBlank()) {
            throw CommandException.usage("There are no resources in " + file
                    + ", because it is empty. Delete it, or write a comment into it.");
        }
        YamlParser.parse(source, budget, document -> resources.read(document, field -> readSchema(file, field)));
    }

    /** A resource must not make the command read, and then publish, any other file of the machine. */
    private String readSchema(String resourceFile, Field field) {
        try {
            Path directory =
                    Path.of(resourceFile).toAbsolutePath().resolveSibling("").toRealPath();
            Path file = directory.resolve(field.name()).toRealPath();
            if (!file.startsWith(directory) || !Files.isRegularFile(file)) {
                throw field.error("must name a file in or below the directory of this resource.");
            }
            return SourceText.read(terminal, file.toString(), budget).text();
        } catch (IOException | InvalidPathException e) {
            throw field.error("names a file that cannot be read: " + e);
        }
    }
}
