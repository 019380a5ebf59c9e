package io.rowlock.cli.link;

import io.rowlock.admin.CommandException;
import io.rowlock.cli.link.TlsMaterial.Identity;
import io.rowlock.client.SecurityProperties;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.settings.InvalidConfigException;
import io.rowlock.ports.settings.SettingsFile;
import io.rowlock.protocol.link.LinkSettingNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns a Kafka client's properties file into the security settings of a link. The settings name no file. */
final class SourceConfig {

    private static final String PROTOCOL = "security.protocol";
    private static final String HOST_CHECK = "ssl.endpoint.identification.algorithm";
    private static final String CHAIN = "ssl.keystore.certificate.chain";
    private static final String KEY = "ssl.keystore.key";
    private static final String KEY_PASSWORD = "ssl.key.password";

    /** Other names are not printed: after a broken continuation line, a part of a secret becomes a name. */
    private static final Pattern PROPERTY_NAME = Pattern.compile("acks|retries|[a-z]++(?:\\.[a-z_]++)++");

    private static final Map<String, String> OPTIONS =
            Map.of(LinkSettingNames.SOURCE, "--source", LinkSettingNames.REGISTRY_URL, "--source-registry-url");

    private final Path file;
    private final Map<String, String> unused;
    private final Map<String, String> settings = new TreeMap<>();

    private SourceConfig(Path file, Map<String, String> properties) {
        this.file = file;
        this.unused = new TreeMap<>(properties);
    }

    /**
     * @param hasRegistry whether the link copies schemas, and so needs the registry's login and certificates
     * @param notes receives the warnings, and the names of the ignored properties
     */
    static Map<String, String> read(Path file, boolean hasRegistry, Consumer<String> notes) {
        try {
            SettingsFile parsed = SettingsFile.read(new RealDisk(), file, name -> name.endsWith(".location"));
            parsed.warnings().forEach(notes);
            // Kafka's clients trim their values too.
            parsed.values().replaceAll((name, value) -> value.strip());
            SourceConfig config = new SourceConfig(file, parsed.values());
            config.takeBrokerSettings();
            if (hasRegistry) {
                config.takeRegistrySettings();
            }
            config.reportUnused(notes);
            SecurityProperties.parse(config.settings, null);
            return config.settings;
        } catch (InvalidConfigException e) {
            throw new CommandException(CommandException.Reason.USAGE, String.valueOf(e.getMessage()), e);
        } catch (IllegalArgumentException e) {
            throw new CommandException(
                    CommandException.Reason.USAGE, "Invalid settings in " + file + ": " + e.getMessage(), e);
        }
    }

    private void takeBrokerSettings() {
        String written = take(PROTOCOL);
        if (written == null && unused.keySet().stream().anyMatch(LinkSettingNames::isSecurity)) {
            throw new IllegalArgumentException(
                    PROTOCOL + " is missing, so the link would use neither TLS nor SASL. Set it, such as to SASL_SSL");
        }
        String protocol = written == null ? "PLAINTEXT" : written.toUpperCase(Locale.ROOT);
        settings.put(PROTOCOL, protocol);
        if (protocol.endsWith("SSL")) {
            takeTrust("");
            takeIdentity();
            // An empty value turns the verification off.
            unused.replace(HOST_CHECK, "", "none");
            takeSupported("ssl.");
        }
        if (protocol.startsWith("SASL")) {
            takeSupported("sasl.");
        }
    }

    private void takeSupported(String prefix) {
        SecurityProperties.names().stream()
                .filter(name -> name.startsWith(prefix))
                .forEach(name -> put(name, take(name)));
    }

    private void takeRegistrySettings() {
        for (String prefix : List.of("", "schema.registry.")) {
            take(prefix + "basic.auth.credentials.source");
            put(LinkSettingNames.REGISTRY_LOGIN, take(prefix + "basic.auth.user.info"));
        }
        takeTrust("schema.registry.");
    }

    private void takeTrust(String prefix) {
        String store = prefix + "ssl.truststore.";
        String name = store + "certificates";
        take(store + "type");
        String location = take(store + "location");
        String password = take(store + "password");
        String inline = take(name);
        if (location != null && inline != null) {
            throw new IllegalArgumentException("set either " + store + "location or " + name + ", not both");
        }
        if (location != null) {
            settings.put(name, TlsMaterial.trusted(location, password));
        } else if (inline != null) {
            settings.put(name, TlsMaterial.certificates(inline, name));
        }
    }

    private void takeIdentity() {
        take("ssl.keystore.type");
        String location = take("ssl.keystore.location");
        String password = take("ssl.keystore.password");
        String keyPassword = take(KEY_PASSWORD);
        String chain = take(CHAIN);
        String key = take(KEY);
        if (location != null && chain == null && key == null) {
            put(TlsMaterial.identity(location, password, keyPassword), keyPassword);
        } else if (location == null && chain != null && key != null) {
            put(new Identity(TlsMaterial.certificates(chain, CHAIN), TlsMaterial.key(key, KEY)), keyPassword);
        } else if (chain != null || key != null) {
            throw new IllegalArgumentException("set either ssl.keystore.location, or both " + CHAIN + " and " + KEY);
        }
    }

    private void put(Identity identity, @Nullable String keyPassword) {
        settings.put(CHAIN, identity.chain());
        settings.put(KEY, identity.key());
        if (identity.isEncrypted()) {
            put(KEY_PASSWORD, keyPassword);
        }
    }

    private void put(String name, @Nullable String value) {
        if (value != null) {
            settings.put(name, value);
        }
    }

    /** Marks a property as used, and returns its value. An empty value counts as unset. */
    private @Nullable String take(String name) {
        String value = unused.remove(name);
        return value == null || value.isEmpty() ? null : value;
    }

    private void reportUnused(Consumer<String> notes) {
        List<String> names = unused.keySet().stream()
                .filter(PROPERTY_NAME.asMatchPredicate())
                .map(name -> OPTIONS.containsKey(name) ? name + " (" + OPTIONS.get(name) + " sets it)" : name)
                .toList();
        if (!names.isEmpty()) {
            notes.accept("The link ignores these properties of " + file + ": " + String.join(", ", names) + ".");
        }
        if (names.size() < unused.size()) {
            notes.accept(file + " has lines that are not Kafka properties, and the link ignores them."
                    + " A value continues on the next line only after a backslash.");
        }
    }
}
