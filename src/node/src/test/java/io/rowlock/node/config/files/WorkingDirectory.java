package io.rowlock.node.config.files;

import io.quarkus.runtime.configuration.QuarkusConfigBuilderCustomizer;
import io.rowlock.ports.RealDisk;
import io.smallrye.config.DotEnvConfigSourceProvider;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSourceLoader;
import io.smallrye.config.PropertiesLocationConfigSourceFactory;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The files and the environment of a node, read as its start reads them. */
final class WorkingDirectory {

    static final String FILE = "config/application.properties";

    final Map<String, String> environment = new HashMap<>();

    @Nullable
    Installation installation;

    private final Path root;

    WorkingDirectory(Path root) {
        this.root = root;
    }

    WorkingDirectory write(String name, String content) {
        return write(name, content.getBytes(StandardCharsets.UTF_8));
    }

    WorkingDirectory write(String name, byte[] content) {
        try {
            Files.createDirectories(Objects.requireNonNull(root.resolve(name).getParent()));
            Files.write(root.resolve(name), content);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the settings file, and reads everything. */
    NodeConfigReader.Result read(String... lines) {
        return write(FILE, String.join("\n", lines) + "\n").read();
    }

    NodeConfigReader.Result read() {
        return read(new SettingsFiles(new RealDisk()));
    }

    /** Returns a value as Quarkus sees it after the node has read its settings. */
    String quarkusValue(String key) {
        SettingsFiles files = new SettingsFiles(new RealDisk());
        read(files);
        return sources().withSources(files.overlays()).build().getValue(key, String.class);
    }

    private NodeConfigReader.Result read(SettingsFiles files) {
        return NodeConfigReader.read(this::sources, files, root, installation, List.of());
    }

    private SmallRyeConfigBuilder sources() {
        ClassLoader loader = getClass().getClassLoader();
        return new SmallRyeConfigBuilder()
                .withCustomizers(new QuarkusConfigBuilderCustomizer())
                .addDefaultInterceptors()
                .addDiscoveredInterceptors()
                .withSources(new EnvConfigSource(environment, 300))
                .withSources(new PropertiesLocationConfigSourceFactory())
                .withSources(DotEnvConfigSourceProvider.dotEnvSources(url(".env"), loader))
                .withSources(PropertiesConfigSourceLoader.inFileSystem(url(FILE), 260, loader));
    }

    private String url(String name) {
        return root.resolve(name).toUri().toString();
    }
}
