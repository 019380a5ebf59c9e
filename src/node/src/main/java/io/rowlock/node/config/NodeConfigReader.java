package io.rowlock.node.config;

import io.quarkus.runtime.configuration.ConfigUtils;
import io.rowlock.broker.security.SaslMechanism;
import io.rowlock.broker.security.sasl.InitialUser;
import io.rowlock.ports.RealDisk;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.PropertiesLocationConfigSourceFactory;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigSource;

/** Reads the settings from all the places that any Quarkus application reads, before Quarkus starts. */
public final class NodeConfigReader {

    /** How long a start waits for PostgreSQL. */
    static final String START_TIMEOUT = "rowlock.database.start-timeout";

    private static final String URL = "quarkus.datasource.jdbc.url";

    /** The validated settings, and warnings to log. */
    public record Result(NodeSettings settings, List<String> warnings) {}

    private NodeConfigReader() {}

    /** @throws InvalidConfigException with one sentence about the first thing that is wrong */
    public static Result read() {
        return read(List.of());
    }

    /**
     * Reads and checks the settings, and makes Quarkus read the files in the same way.
     *
     * @param argumentNames the names of the {@code --name=value} arguments
     * @throws InvalidConfigException with one sentence about the first thing that is wrong
     */
    public static Result read(Collection<String> argumentNames) {
        SettingsFiles files = new SettingsFiles(new RealDisk());
        Result result = read(NodeConfigReader::sources, files, Path.of(System.getProperty("user.dir")), argumentNames);
        FileOverlays.publish(files.overlays());
        return result;
    }

    /**
     * Names the source for {@code quarkus.config.locations} instead of discovering it. Quarkus discovers sources during the build,
     * and leaves their service files out of a native executable.
     */
    private static SmallRyeConfigBuilder sources() {
        return ConfigUtils.emptyConfigBuilder().withSources(new PropertiesLocationConfigSourceFactory());
    }

    static Result read(
            Supplier<SmallRyeConfigBuilder> sources,
            SettingsFiles files,
            Path workingDirectory,
            Collection<String> argumentNames) {
        try {
            SmallRyeConfig original = load(sources, files, workingDirectory);
            files.reread(original, sources);
            SmallRyeConfig config = withMappings(sources.get().withSources(files.overlays()));
            List<String> warnings = new ArrayList<>(files.warnings());
            List<ConfigSource> secrets = EscapedSecrets.corrections(config, warnings::add);
            if (!secrets.isEmpty()) {
                files.override(secrets);
                config = withMappings(sources.get().withSources(files.overlays()));
            }
            new UnreadFiles(new RealDisk(), workingDirectory, files.paths(), warnings::add)
                    .check(config.getOptionalValues("quarkus.config.locations", String.class)
                            .orElse(List.of()));
            checkLogFile(config, workingDirectory);
            return read(config, dataDirectory(original, workingDirectory), argumentNames, warnings);
        } catch (IllegalArgumentException | IllegalStateException | NoSuchElementException e) {
            throw explained(e);
        }
    }

    /** SmallRye names neither the file nor the line when it cannot load one, so this looks for the cause in the usual files. */
    private static SmallRyeConfig load(
            Supplier<SmallRyeConfigBuilder> sources, SettingsFiles files, Path workingDirectory) {
        try {
            return sources.get().build();
        } catch (IllegalArgumentException | IllegalStateException | UncheckedIOException e) {
            Stream.of("config/application.properties", ".env")
                    .map(workingDirectory::resolve)
                    .filter(new RealDisk()::exists)
                    .forEach(files::read);
            String cause = e.getCause() == null ? "" : "; " + e.getCause();
            throw new InvalidConfigException("A settings file cannot be loaded ("
                    + String.valueOf(e.getMessage()).replaceFirst("SRCFG\\d+: ", "") + cause
                    + "): check quarkus.config.locations, and write each backslash in its files as \\\\.");
        }
    }

    /** Quarkus would print a stack trace and continue without the file. */
    private static void checkLogFile(SmallRyeConfig config, Path workingDirectory) {
        if (Stream.of("enabled", "enable")
                .noneMatch(name -> text(config, "quarkus.log.file." + name, "").equalsIgnoreCase("true"))) {
            return;
        }
        String key = "quarkus.log.file.path";
        String value = text(config, key, "quarkus.log");
        try {
            Path file = workingDirectory.resolve(value);
            RealDisk disk = new RealDisk();
            if (!disk.exists(file)) {
                disk.createDirectories(file.resolveSibling(""));
                disk.openOrCreate(file).close();
            }
        } catch (IOException | InvalidPathException e) {
            throw ValueParser.invalid(key, value, "the path of a file that this user can create");
        }
    }

    private static RuntimeException explained(RuntimeException failure) {
        String sentence = ConfigFailures.describe(failure);
        return sentence == null ? failure : new InvalidConfigException(sentence);
    }

    static SmallRyeConfig withMappings(SmallRyeConfigBuilder sources) {
        try {
            return build(sources);
        } catch (ConfigValidationException e) {
            throw explained(e);
        }
    }

    private static SmallRyeConfig build(SmallRyeConfigBuilder sources) {
        return sources.withDefaultValue("rowlock.listeners.client.port", "9092")
                .withDefaultValue("rowlock.listeners.peer.port", "9093")
                .withDefaultValue(START_TIMEOUT, "10s")
                .withMapping(NodeConfig.class)
                .withMapping(ListenersConfig.class)
                .withMapping(LeaseConfig.class)
                .withMapping(LogConfig.class)
                .withMapping(HealthConfig.class)
                .withMapping(OutboxConfig.class)
                .withMapping(HttpConfig.class)
                // SettingNames reports unknown keys, and suggests the nearest known one.
                .withValidateUnknown(false)
                .build();
    }

    static Result read(SmallRyeConfig config) {
        return read(config, dataDirectory(config, Path.of("").toAbsolutePath()), List.of(), new ArrayList<>());
    }

    private static DataDirectory dataDirectory(SmallRyeConfig original, Path workingDirectory) {
        return new DataDirectory(new RealDisk(), workingDirectory, text(original, DataDirectory.KEY, "data"));
    }

    private static Result read(
            SmallRyeConfig config,
            DataDirectory dataDirectory,
            Collection<String> argumentNames,
            List<String> warnings) {
        new SettingNames(config, argumentNames, warnings::add).check();
        checkValues(config, warnings);
        NodeConfig node = config.getConfigMapping(NodeConfig.class);
        List<ListenerSettings> listeners = Listeners.read(config.getConfigMapping(ListenersConfig.class));
        Listeners.checkHttp(
                text(config, "quarkus.http.host", "0.0.0.0"), text(config, "quarkus.http.port", "8080"), listeners);
        String url = text(config, URL, "");
        InitialUser administrator = Administrator.read(config);
        NodeSettings settings = NodeSettings.of(
                node,
                dataDirectory.resolve(node.dataDir(), warnings::add),
                listeners,
                config.getConfigMapping(LeaseConfig.class),
                config.getConfigMapping(LogConfig.class),
                config.getConfigMapping(HealthConfig.class),
                BrokerValues.read(config, url.isBlank(), administrator, warnings::add),
                administrator,
                config.getConfigMapping(OutboxConfig.class),
                config.getConfigMapping(HttpConfig.class),
                url.isBlank() ? null : url,
                text(config, START_TIMEOUT, ""));
        if (listeners.stream().anyMatch(listener -> listener.saslMechanisms().contains(SaslMechanism.OAUTHBEARER))) {
            BrokerValues.requireOAuth(settings.broker());
        }
        if (url.isBlank() && !text(config, "quarkus.datasource.username", "").isEmpty()) {
            warnings.add("quarkus.datasource.username is ignored: " + URL
                    + " is not set, so the node runs the embedded PostgreSQL");
        }
        return new Result(settings, warnings);
    }

    private static String text(SmallRyeConfig config, String key, String fallback) {
        return config.getOptionalValue(key, String.class).orElse(fallback);
    }

    /** SmallRye treats an optional setting with an unresolved reference as unset, which would silently select the default. */
    private static void checkValues(SmallRyeConfig config, List<String> warnings) {
        Set<String> keys = new TreeSet<>();
        config.getPropertyNames().forEach(keys::add);
        keys.removeIf(key -> !KnownKeys.isRowlockOrQuarkus(key));
        for (String key : keys) {
            ConfigValue value = config.getConfigValue(key);
            for (ConfigValidationException.Problem problem : value.getProblems()) {
                // Quarkus' own defaults, and the URL of the embedded PostgreSQL, are not known yet.
                if (key.startsWith(KnownKeys.ROOT) || !problem.getMessage().contains("expand value quarkus.")) {
                    throw new InvalidConfigException(ConfigFailures.describe(problem.getMessage()));
                }
            }
            String text = value.getValue();
            if (text != null && ProcessText.isDamaged(text)) {
                warnings.add(key + ProcessText.ADVICE);
            }
            boolean secret = ValueCleanup.isSecret(key)
                    || (key.equals(URL) && text != null && ValueCleanup.containsPassword(text));
            if (secret && text != null && ValueCleanup.looksDecorated(text)) {
                warnings.add(
                        key
                                + " has quotes, blanks or a # remark, which count as part of the secret: remove them if they are not");
            }
        }
    }
}
