package io.rowlock.node.config.files;

import io.quarkus.runtime.configuration.ConfigUtils;
import io.rowlock.node.config.ConfigFailures;
import io.rowlock.node.config.NodeKeys;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.node.config.Remarks;
import io.rowlock.node.config.ValueParser;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.settings.InvalidConfigException;
import io.rowlock.ports.settings.ProcessText;
import io.rowlock.ports.settings.SettingText;
import io.rowlock.sql.DatabaseTls;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.PropertiesLocationConfigSourceFactory;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the settings from all the places that any Quarkus application reads, before Quarkus starts. */
public final class NodeConfigReader {

    /**
     * The validated settings, and warnings to log.
     *
     * @param unused names each setting that would have no effect
     * @param databaseLogin reads the driver's properties for an external PostgreSQL, including the password
     */
    public record Result(
            NodeSettings settings,
            List<String> warnings,
            List<String> unused,
            Supplier<Map<String, String>> databaseLogin) {

        /** @throws InvalidConfigException if a setting would have no effect */
        public void requireAllUsed() {
            if (!unused.isEmpty()) {
                throw new InvalidConfigException(unused.stream()
                        .map(text -> text.endsWith("?") ? text : text + ".")
                        .collect(Collectors.joining("\n")));
            }
        }
    }

    private static final Pattern ESCAPED_DOLLAR = Pattern.compile("[$\\\\]\\$(?!\\{)");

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
        Result result = read(
                NodeConfigReader::sources,
                files,
                Path.of(System.getProperty("user.dir")),
                Installation.ofProcess(),
                argumentNames);
        FileOverlays.publish(files.overlays());
        System.setProperty(
                DatabaseTls.ENFORCED, Boolean.toString(result.settings().encryptsClients()));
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
            @Nullable Installation installation,
            Collection<String> argumentNames) {
        try {
            SmallRyeConfig original = load(sources, files, workingDirectory);
            files.reread(original, sources);
            if (installation != null) {
                files.add(installation.sources(files));
            }
            SmallRyeConfig config = withDefaults(sources.get().withSources(files.overlays()));
            Remarks remarks = new Remarks();
            files.warnings().forEach(remarks::warn);
            new UnreadFiles(new RealDisk(), workingDirectory, files.paths(), remarks)
                    .check(config.getOptionalValues("quarkus.config.locations", String.class)
                            .orElse(List.of()));
            checkLogFile(config, workingDirectory);
            DataDirectory directory = dataDirectory(original, workingDirectory);
            Function<String, Path> resolver = installation != null && isUnset(config, NodeKeys.DATA_DIR.name())
                    ? written -> installation.dataDirectory()
                    : directory::resolve;
            return read(config, resolver, argumentNames, remarks);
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

    static SmallRyeConfig withDefaults(SmallRyeConfigBuilder sources) {
        return sources.withDefaultValues(NodeKeys.defaults()).build();
    }

    static Result read(SmallRyeConfig config) {
        DataDirectory directory = dataDirectory(config, Path.of("").toAbsolutePath());
        return read(config, directory::resolve, List.of(), new Remarks());
    }

    private static boolean isUnset(SmallRyeConfig config, String key) {
        return config.getConfigValue(key).getSourceOrdinal() < 0;
    }

    private static DataDirectory dataDirectory(SmallRyeConfig original, Path workingDirectory) {
        return new DataDirectory(
                new RealDisk(),
                workingDirectory,
                NodeKeys.DATA_DIR.text(original).orElse(NodeKeys.DATA_DIR.defaultValue()));
    }

    private static Result read(
            SmallRyeConfig config,
            Function<String, Path> dataDirectory,
            Collection<String> argumentNames,
            Remarks remarks) {
        new SettingNames(config, argumentNames, remarks).check();
        checkValues(config, remarks);
        NodeSettings settings = NodeSettings.read(config, dataDirectory, remarks);
        return new Result(
                settings, remarks.warnings(), remarks.unused(), () -> DriverLogin.ofCluster(config, settings));
    }

    private static String text(SmallRyeConfig config, String key, String fallback) {
        return config.getOptionalValue(key, String.class).orElse(fallback);
    }

    /** SmallRye treats an optional setting with an unresolved reference as unset, which would silently select the default. */
    private static void checkValues(SmallRyeConfig config, Remarks remarks) {
        for (String key : KnownKeys.rowlockAndQuarkusKeys(config)) {
            ConfigValue value = config.getConfigValue(key);
            for (ConfigValidationException.Problem problem : value.getProblems()) {
                // Quarkus' own defaults, and the URL of the embedded PostgreSQL, are not known yet.
                if (key.startsWith(NodeKeys.ROOT) || !problem.getMessage().contains("expand value quarkus.")) {
                    throw new InvalidConfigException(ConfigFailures.describe(problem.getMessage()));
                }
            }
            String text = value.getValue();
            if (text != null) {
                ProcessText.check(key, text);
            }
            String literal = Objects.requireNonNullElse(SecretValues.literal(key, config::getConfigValue), "");
            if (SecretValues.appliesTo(key) && literal.contains("${")) {
                remarks.warn(key + " is taken as written, including a ${...} that names no variable");
            } else if (!SecretValues.appliesTo(key)
                    && ESCAPED_DOLLAR.matcher(literal).find()) {
                remarks.warn(key + " has $$ or \\$, which is read as one $: write $$$$ for two");
            }
            boolean secret = SettingText.isSecret(key)
                    || (key.equals(NodeKeys.DATABASE_URL.name())
                            && text != null
                            && ValueCleanup.containsPassword(text));
            if (secret && text != null && ValueCleanup.looksDecorated(text)) {
                remarks.warn(
                        key
                                + " has quotes, blanks or a # remark, which count as part of the secret: remove them if they are not");
            }
        }
    }
}
