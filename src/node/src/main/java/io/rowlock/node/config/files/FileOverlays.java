package io.rowlock.node.config.files;

import java.util.List;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eclipse.microprofile.config.spi.ConfigSourceProvider;

/** Passes the overlays of {@link SettingsFiles} to Quarkus, which finds this class by its service file. */
public final class FileOverlays implements ConfigSourceProvider {

    private static volatile List<ConfigSource> published = List.of();

    /** Call before Quarkus starts. */
    static void publish(List<ConfigSource> overlays) {
        published = List.copyOf(overlays);
    }

    @Override
    public Iterable<ConfigSource> getConfigSources(ClassLoader loader) {
        return published;
    }
}
