package io.rowlock.node.config.files;

import io.rowlock.ports.Disk;
import io.rowlock.ports.settings.SettingsFile;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Reads every file that SmallRye Config found again with {@link SettingsFile}, because SmallRye knows no byte order
 * mark. It would make the mark a part of the first key.
 *
 * <p>If the two readings differ for any file, each file gets an overlay: a source with the correct values, one ordinal above the
 * original. Raising all files by the same amount preserves their precedence.
 */
final class SettingsFiles {

    /** SmallRye puts the URL of a file into the name of its source. */
    private static final Pattern FILE = Pattern.compile("\\[source=(file:.+)]$");

    /** An overlay can activate a profile or name more files, and those need overlays too. */
    private static final int PASSES_MAX = 4;

    private static final int CLASS_PATH_ORDINAL = 250;

    private final Disk disk;
    private final Map<Path, SettingsFile> files = new LinkedHashMap<>();
    private List<ConfigSource> overlays = List.of();

    SettingsFiles(Disk disk) {
        this.disk = disk;
    }

    /** Returns the file behind a source, or null if it has none. */
    static @Nullable Path pathOf(ConfigSource source) {
        Matcher file = FILE.matcher(source.getName());
        return file.find() ? Path.of(URI.create(file.group(1))).normalize() : null;
    }

    /** Reads a file once. */
    SettingsFile read(Path path) {
        return files.computeIfAbsent(path, any -> SettingsFile.read(disk, path, KnownKeys::rejectsLoneBackslash));
    }

    /** @param original built from {@code sources} alone */
    void reread(SmallRyeConfig original, Supplier<SmallRyeConfigBuilder> sources) {
        SmallRyeConfig config = original;
        for (int pass = 0; pass < PASSES_MAX; pass++) {
            List<ConfigSource> next = overlaysOf(config);
            if (identities(next).equals(identities(overlays))) {
                return;
            }
            overlays = next;
            config = sources.get().withSources(overlays).build();
        }
    }

    private static List<String> identities(List<ConfigSource> sources) {
        return sources.stream().map(one -> one.getName() + one.getOrdinal()).toList();
    }

    private List<ConfigSource> overlaysOf(SmallRyeConfig config) {
        List<ConfigSource> copies = new ArrayList<>();
        boolean misread = false;
        for (ConfigSource source : config.getConfigSources()) {
            Path path = pathOf(source);
            if (path != null && source.getOrdinal() != CLASS_PATH_ORDINAL && !overlays.contains(source)) {
                Map<String, String> values = new HashMap<>(read(path).values());
                misread |= differs(source, values);
                values.keySet().removeIf(ConfigSource.CONFIG_ORDINAL::equalsIgnoreCase);
                copies.add(overlay(source, path, values));
            }
        }
        return misread ? copies : List.of();
    }

    private static boolean differs(ConfigSource source, Map<String, String> values) {
        return source.getProperties().size() != values.size()
                || values.entrySet().stream()
                        .anyMatch(entry -> !entry.getValue().equals(source.getValue(entry.getKey())));
    }

    private static ConfigSource overlay(ConfigSource source, Path path, Map<String, String> values) {
        int ordinal = source.getOrdinal() + 1;
        if (!(source instanceof EnvConfigSource)) {
            return new PropertiesConfigSource(values, path.toUri().toString(), ordinal);
        }
        return new EnvConfigSource(values, ordinal) {
            private static final long serialVersionUID = 1L;

            @Override
            public String getName() {
                return source.getName();
            }
        };
    }

    /** Adds sources that SmallRye does not find by itself. */
    void add(List<ConfigSource> sources) {
        overlays = Stream.concat(overlays.stream(), sources.stream()).toList();
    }

    /** Empty if SmallRye read everything correctly. */
    List<ConfigSource> overlays() {
        return overlays;
    }

    Set<Path> paths() {
        return files.keySet();
    }

    List<String> warnings() {
        return files.values().stream().flatMap(file -> file.warnings().stream()).toList();
    }
}
