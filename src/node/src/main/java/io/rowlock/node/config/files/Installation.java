package io.rowlock.node.config.files;

import io.rowlock.ports.RealDisk;
import io.smallrye.config.PropertiesConfigSource;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/** The unpacked archive whose {@code bin/rowlock} started this process. It has the settings and the data of any working directory. */
record Installation(Path settingsFile, Path dataDirectory) {

    /** Below the working directory's file, and above the node's own defaults. */
    private static final int ORDINAL = 255;

    /** Returns null for a process that was started otherwise. */
    static @Nullable Installation ofProcess() {
        String home = System.getProperty("io.rowlock.installation");
        return home == null ? null : in(Path.of(home));
    }

    static Installation in(Path home) {
        return new Installation(home.resolve("config/application.properties"), home.resolve("data"));
    }

    List<ConfigSource> sources(SettingsFiles files) {
        return new RealDisk().exists(settingsFile)
                ? List.of(new PropertiesConfigSource(
                        files.read(settingsFile).values(), settingsFile.toUri().toString(), ORDINAL))
                : List.of();
    }
}
