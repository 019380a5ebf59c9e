package io.rowlock.node.config.files;

import io.rowlock.ports.RealDisk;
import io.rowlock.ports.settings.InvalidConfigException;
import io.smallrye.config.PropertiesConfigSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * The unpacked archive whose {@code bin/rowlock} started this process. It has the same settings and data in any working directory.
 *
 * @param userData the user's data directory, which outlasts an archive
 */
record Installation(Path home, Path userData) {

    /** Below the working directory's file, and above the node's own defaults. */
    private static final int ORDINAL = 255;

    /** Returns null for a process that was started otherwise. */
    static @Nullable Installation ofProcess() {
        String home = System.getProperty("io.rowlock.installation");
        String userHome = Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home", ""));
        return home == null ? null : new Installation(Path.of(home), Path.of(userHome, ".local/share/rowlock"));
    }

    /** The directory of a node that has no {@code rowlock.data-dir}. */
    Path dataDirectory() {
        RealDisk disk = new RealDisk();
        if (disk.exists(home.resolve("data"))) {
            return home.resolve("data");
        }
        if (!userData.isAbsolute()) {
            throw new InvalidConfigException("The user has no home directory for the data: set rowlock.data-dir.");
        }
        if (!disk.exists(userData.resolve(DataDirectory.IDENTITY_FILE))) {
            requireNoDataBeside(disk);
        }
        return userData;
    }

    /** After an upgrade, the node would start an empty cluster at the old address, and the old archive would look disposable. */
    private void requireNoDataBeside(RealDisk disk) {
        for (String name : siblings(disk)) {
            Path data = home.resolveSibling(name).resolve("data");
            if (name.startsWith("rowlock-") && disk.exists(data.resolve(DataDirectory.IDENTITY_FILE))) {
                throw new InvalidConfigException("Another archive has a node's data in " + data
                        + ". To continue with it, stop that node and move the directory to " + userData
                        + ". To start an empty cluster, set rowlock.data-dir=" + userData + ".");
            }
        }
    }

    private List<String> siblings(RealDisk disk) {
        Path parent = home.getParent();
        try {
            return parent != null && disk.exists(parent) ? disk.list(parent) : List.of();
        } catch (IOException e) {
            throw new InvalidConfigException(
                    "Cannot look for an earlier archive's data in " + parent + " (" + e + "): set rowlock.data-dir.");
        }
    }

    List<ConfigSource> sources(SettingsFiles files) {
        Path settingsFile = home.resolve("config/application.properties");
        return new RealDisk().exists(settingsFile)
                ? List.of(new PropertiesConfigSource(
                        files.read(settingsFile).values(), settingsFile.toUri().toString(), ORDINAL))
                : List.of();
    }
}
