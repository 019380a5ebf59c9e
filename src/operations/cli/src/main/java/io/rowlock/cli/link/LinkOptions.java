package io.rowlock.cli.link;

import static io.rowlock.protocol.link.LinkSettingNames.BYTES_PER_SECOND;
import static io.rowlock.protocol.link.LinkSettingNames.COPY_ACLS;
import static io.rowlock.protocol.link.LinkSettingNames.GROUPS;
import static io.rowlock.protocol.link.LinkSettingNames.REGISTRY_CERTIFICATES;
import static io.rowlock.protocol.link.LinkSettingNames.REGISTRY_LOGIN;
import static io.rowlock.protocol.link.LinkSettingNames.REGISTRY_URL;
import static io.rowlock.protocol.link.LinkSettingNames.REPLICATION_FACTOR;
import static io.rowlock.protocol.link.LinkSettingNames.SOURCE;
import static io.rowlock.protocol.link.LinkSettingNames.TOPICS;
import static io.rowlock.protocol.link.LinkSettingNames.TOPICS_EXCLUDE;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Links;
import io.rowlock.admin.Units;
import io.rowlock.cli.session.Connection;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedLink;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedSetting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that define a link. */
@RegisterForReflection
final class LinkOptions {

    private static final String REGISTRY_PASSWORD = "ROWLOCK_CLI_SOURCE_REGISTRY_PASSWORD";

    @Option(names = "--source", paramLabel = "HOST:PORT,...", description = "The brokers of the source cluster.")
    @Nullable
    String source;

    @Option(
            names = "--source-config",
            paramLabel = "FILE",
            description = "A Kafka client's properties for the source, with its TLS and SASL settings.")
    @Nullable
    Path sourceConfig;

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "PATTERN",
            description = "A topic to copy, or a regular expression for whole names, such as 'shop\\..*'; repeatable.")
    List<String> topics = new ArrayList<>();

    @Option(names = "--exclude-topic", paramLabel = "PATTERN", description = "Topics not to copy; repeatable.")
    List<String> excludedTopics = new ArrayList<>();

    @Option(
            names = {"-g", "--group"},
            paramLabel = "PATTERN",
            description = "Groups whose offsets to copy; repeatable. Default: all.")
    List<String> groups = new ArrayList<>();

    @Option(
            names = "--throttle",
            paramLabel = "RATE",
            description = "The bytes per second that each node copies, such as 50MB. Default: off.")
    @Nullable
    String throttle;

    @Option(
            names = {"-r", "--replication-factor"},
            paramLabel = "COUNT",
            description = "The replicas of new topics. Default: the source's, as far as there are nodes.")
    @Nullable
    Integer replicationFactor;

    @Option(names = "--no-acls", description = "Do not copy ACLs.")
    boolean noAcls;

    @Option(names = "--source-registry-url", paramLabel = "URL", description = "Copy the schemas of this registry.")
    @Nullable
    String registryUrl;

    @Option(
            names = "--source-registry-user",
            paramLabel = "NAME",
            description = "Log in to that registry, with the password in " + REGISTRY_PASSWORD + ".")
    @Nullable
    String registryUser;

    @Option(
            names = "--source-registry-ca",
            paramLabel = "FILE",
            description = "Trust only these PEM certificates for that registry.")
    @Nullable
    String registryAuthorities;

    /** Returns the settings of a new link. */
    Map<String, @Nullable String> forNewLink(Terminal terminal) {
        if (source == null) {
            throw CommandException.usage("The source is missing: pass --source HOST:PORT.");
        }
        if (topics.isEmpty()) {
            throw CommandException.usage("The topics are missing: pass --topic NAME, or --topic '.*' for all.");
        }
        Map<String, @Nullable String> settings = given(registryUrl != null, terminal);
        settings.values().removeIf(Objects::isNull);
        return settings;
    }

    /**
     * Returns the changes to a link. A null value removes a setting.
     *
     * @param resets the options that return to their defaults
     */
    Map<String, @Nullable String> changesTo(DescribedLink link, List<String> resets, Terminal terminal) {
        Predicate<String> isRemoved = name -> sourceConfig != null && LinkSettingNames.isSecurity(name);
        for (String option : resets) {
            isRemoved = isRemoved.or(settingsOf(option));
        }
        Map<String, @Nullable String> changes = new TreeMap<>();
        link.settings().stream().map(DescribedSetting::name).filter(isRemoved).forEach(name -> changes.put(name, null));
        boolean keepsRegistry = Links.setting(link, REGISTRY_URL) != null && !changes.containsKey(REGISTRY_URL);
        changes.putAll(given(registryUrl != null || keepsRegistry, terminal));
        return changes;
    }

    private static Predicate<String> settingsOf(String option) {
        return switch (option.replaceFirst("^--", "")) {
            case "source-config" -> LinkSettingNames::isSecurity;
            case "exclude-topic" -> TOPICS_EXCLUDE::equals;
            case "group" -> GROUPS::equals;
            case "throttle" -> BYTES_PER_SECOND::equals;
            case "replication-factor" -> REPLICATION_FACTOR::equals;
            case "no-acls" -> COPY_ACLS::equals;
            case "source-registry-url" -> List.of(REGISTRY_URL, REGISTRY_LOGIN, REGISTRY_CERTIFICATES)::contains;
            case "source-registry-user" -> REGISTRY_LOGIN::equals;
            case "source-registry-ca" -> REGISTRY_CERTIFICATES::equals;
            default ->
                throw CommandException.usage(
                        "--reset is '" + option + "': name an option that has a default, such as group or no-acls.");
        };
    }

    private Map<String, @Nullable String> given(boolean hasRegistry, Terminal terminal) {
        Map<String, @Nullable String> settings = new TreeMap<>();
        if (source != null) {
            settings.put(SOURCE, source);
        }
        if (sourceConfig != null) {
            settings.putAll(SourceConfig.read(sourceConfig, hasRegistry, terminal::note));
        }
        putPatterns(settings, TOPICS, "--topic", splitNames(topics), terminal);
        putPatterns(settings, TOPICS_EXCLUDE, "--exclude-topic", splitNames(excludedTopics), terminal);
        putPatterns(settings, GROUPS, "--group", groups, terminal);
        if (throttle != null) {
            settings.put(BYTES_PER_SECOND, throttle.equals("off") ? null : rate(throttle));
        }
        if (replicationFactor != null) {
            settings.put(REPLICATION_FACTOR, replicationFactor.toString());
        }
        if (noAcls) {
            settings.put(COPY_ACLS, "false");
        }
        putRegistry(settings, hasRegistry, terminal);
        return settings;
    }

    /** Splits {@code orders,payments}. No topic has a comma in its name, but a regular expression can have one. */
    private static List<String> splitNames(List<String> patterns) {
        return patterns.stream()
                .map(String::strip)
                .flatMap(each -> each.matches("[\\w., -]+") ? Stream.of(each.split(" *, *", -1)) : Stream.of(each))
                .toList();
    }

    private static void putPatterns(
            Map<String, @Nullable String> settings,
            String name,
            String option,
            List<String> patterns,
            Terminal terminal) {
        for (String pattern : patterns) {
            if (pattern.isBlank() || pattern.contains("\n") || pattern.contains("\r")) {
                throw CommandException.usage(
                        option + " is '" + pattern + "': write one name or regular expression, and repeat the option.");
            }
            if (pattern.equals("*")) {
                throw CommandException.usage(option + " takes a regular expression: write '.*' for all names.");
            }
            if (pattern.matches("[\\w.-]*[\\w-]\\*")) {
                terminal.note(option + " '" + pattern + "' is a regular expression, in which * repeats the last"
                        + " character. For a prefix, write '" + pattern.replace("*", ".*") + "'.");
            }
        }
        if (!patterns.isEmpty()) {
            settings.put(name, String.join("\n", patterns));
        }
    }

    private static String rate(String text) {
        Long bytes = Units.rate(text);
        if (bytes == null) {
            throw CommandException.usage("--throttle is '" + text + "': write a rate such as 50MB or 1GiB, or off.");
        }
        return bytes.toString();
    }

    private void putRegistry(Map<String, @Nullable String> settings, boolean hasRegistry, Terminal terminal) {
        if (!hasRegistry && (registryUser != null || registryAuthorities != null)) {
            throw CommandException.usage("The source's registry is missing: pass --source-registry-url.");
        }
        String url = registryUrl;
        if (url != null) {
            settings.put(REGISTRY_URL, Connection.checked(() -> Connection.registryUrl(url.strip())));
        }
        if (registryAuthorities != null) {
            settings.put(REGISTRY_CERTIFICATES, TlsMaterial.trusted(registryAuthorities, null));
        }
        if (registryUser != null) {
            settings.put(REGISTRY_LOGIN, registryLogin(registryUser, terminal));
        }
    }

    private static String registryLogin(String user, Terminal terminal) {
        if (user.contains(":")) {
            throw CommandException.usage(
                    "--source-registry-user takes only the name: put the password in " + REGISTRY_PASSWORD + ".");
        }
        String password = terminal.variable(REGISTRY_PASSWORD);
        password = password != null ? password : terminal.askPassword("Password of " + user + " at the registry: ");
        if (password == null) {
            throw CommandException.usage(
                    "The registry's user " + user + " needs a password: set " + REGISTRY_PASSWORD + ".");
        }
        return user + ":" + password;
    }
}
