package io.rowlock.node.config.files;

import io.rowlock.node.config.Remarks;
import io.rowlock.ports.Disk;
import io.rowlock.ports.settings.InvalidConfigException;
import io.rowlock.ports.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds Kafka's settings files and others that the node does not read. Only in {@code config} are they surely meant for the node. */
final class UnreadFiles {

    private static final Pattern KAFKAS = Pattern.compile("(?i)(server|broker|kafka)([-_.]?\\d+)?\\.properties");

    private final Disk disk;
    private final Path workingDirectory;
    private final Set<Path> read;
    private final Remarks remarks;

    /** @param read the files that the node reads */
    UnreadFiles(Disk disk, Path workingDirectory, Set<Path> read, Remarks remarks) {
        this.disk = disk;
        this.workingDirectory = workingDirectory;
        this.read = read;
        this.remarks = remarks;
    }

    /** @param locations the value of {@code quarkus.config.locations} */
    void check(List<String> locations) {
        Path config = workingDirectory.resolve("config");
        List.of(workingDirectory, config, config.resolve("kraft")).forEach(this::checkDirectory);
        for (String location : locations) {
            // Quarkus itself rejects a missing file that is given as a URL.
            if (!location.contains(":")) {
                Path path = workingDirectory.resolve(location).normalize();
                if (read.stream().noneMatch(file -> file.startsWith(path))) {
                    remarks.unused("quarkus.config.locations names " + path
                            + ", which is not read: it must exist, and file names must end in .properties");
                }
            }
        }
    }

    private void checkDirectory(Path directory) {
        for (String name : new TreeSet<>(list(directory))) {
            Path file = directory.resolve(name);
            if (read.contains(file)) {
                continue;
            }
            if (KAFKAS.matcher(name).matches()) {
                checkKafkas(file);
            } else if (name.startsWith("application.")) {
                report(file, notRead(file));
            }
        }
    }

    private void report(Path file, String text) {
        if (file.startsWith(workingDirectory.resolve("config"))) {
            remarks.unused(text);
        } else {
            remarks.warn(text);
        }
    }

    private List<String> list(Path directory) {
        try {
            return disk.list(directory);
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (IOException e) {
            if (directory.endsWith("config")) {
                remarks.unused(
                        directory + " cannot be listed, so settings in it may be ignored: check its permissions");
            }
            return List.of();
        }
    }

    private String notRead(Path file) {
        Path expected = workingDirectory.resolve("config").resolve("application.properties");
        return file.equals(expected)
                ? file + " is not read, because it is a directory or a broken link"
                : file + " is not read: Rowlock takes key=value lines from " + expected;
    }

    private void checkKafkas(Path file) {
        report(file, notRead(file));
        try {
            for (String key : SettingsFile.read(disk, file, KnownKeys::rejectsLoneBackslash)
                    .values()
                    .keySet()) {
                String advice = SettingNameHints.ofKey(key);
                if (advice != null) {
                    report(file, key + " in " + file + " would be ignored: " + advice);
                }
            }
        } catch (InvalidConfigException e) {
            remarks.warn(String.valueOf(e.getMessage()));
        }
    }
}
