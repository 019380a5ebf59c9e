package io.rowlock.cli.session;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Units;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.client.SecurityProperties;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.settings.SettingsFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that select a cluster and log in to it. An option overrides its environment variable, which overrides the profile or the file. */
@RegisterForReflection
public final class ConnectionOptions {

    private static final String USER = "ROWLOCK_CLI_USER";
    private static final String PASSWORD = "ROWLOCK_CLI_PASSWORD";
    private static final String BOOTSTRAP_SERVER = "ROWLOCK_CLI_BOOTSTRAP_SERVER";
    private static final String CONFIG = "ROWLOCK_CLI_CONFIG";
    private static final String PROFILE = "ROWLOCK_CLI_PROFILE";
    private static final String TOKEN_FILE = "ROWLOCK_CLI_TOKEN_FILE";
    private static final String SERVICE_ACCOUNT_DIR = "ROWLOCK_CLI_SERVICE_ACCOUNT_DIR";
    private static final String MECHANISM = "sasl.mechanism";
    private static final Duration TIMEOUT_MAX = Duration.ofDays(1);

    private interface Variables {
        @Nullable
        String get(String name);
    }

    @Option(
            names = {"-b", "--bootstrap-server", "--brokers"},
            paramLabel = "HOST:PORT",
            scope = ScopeType.INHERIT,
            order = 100,
            description = "The nodes to contact first. Default: ROWLOCK_CLI_BOOTSTRAP_SERVER, or localhost:9092.")
    @Nullable
    String bootstrapServers;

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            order = 101,
            description = "A Kafka client's properties, for TLS and SASL. Default: ROWLOCK_CLI_CONFIG.")
    @Nullable
    Path file;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            order = 102,
            description = "Log in, with the password in " + PASSWORD + ". Default: ROWLOCK_CLI_USER.")
    @Nullable
    String user;

    @Option(
            names = "--sasl-mechanism",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            order = 103,
            description = "SCRAM-SHA-512 (default), SCRAM-SHA-256 or PLAIN.")
    @Nullable
    String mechanism;

    @Option(names = "--tls", scope = ScopeType.INHERIT, order = 104, description = "Connect with TLS.")
    boolean tls;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            order = 105,
            description = "Connect with TLS, and trust only these PEM certificates.")
    @Nullable
    Path trusted;

    @Option(
            names = "--registry-url",
            paramLabel = "URL",
            scope = ScopeType.INHERIT,
            order = 106,
            description = "The schema registry. Default: ROWLOCK_CLI_REGISTRY_URL, or http://HOST:8080/registry."
                    + " With TLS to another host, https://HOST:8443/registry.")
    @Nullable
    String registryUrl;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            scope = ScopeType.INHERIT,
            order = 107,
            description = "How long to retry a request. Default: 30s.")
    @Nullable
    String timeout;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            order = 108,
            description = "A saved connection: see rowlock profile. Default: " + PROFILE + ".")
    @Nullable
    String profile;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            order = 109,
            description = "Log in with the OAuth token in this file. Default: " + TOKEN_FILE + ".")
    @Nullable
    Path tokenFile;

    @Option(
            names = "--service-account-dir",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            order = 110,
            description = "Log in with a pod's files token and ca.crt. Default: " + SERVICE_ACCOUNT_DIR + ".")
    @Nullable
    Path serviceAccount;

    Connection resolve(Terminal terminal) {
        Map<String, String> properties = Connection.checked(() -> properties(terminal));
        return new Connection(properties, timeout(properties));
    }

    private static Duration timeout(Map<String, String> properties) {
        String text = properties.getOrDefault(Profiles.TIMEOUT, "30s");
        Duration limit = Units.duration(text);
        if (limit == null || limit.isZero() || limit.compareTo(TIMEOUT_MAX) > 0) {
            throw CommandException.usage(
                    "--timeout is '" + text + "': write a duration of up to 1d, such as 30s or 2m.");
        }
        return limit;
    }

    /**
     * Returns the profile that applies. The current one gives way to any address or file, so that a script neither changes its
     * behavior nor sends the profile's login to another cluster.
     */
    public @Nullable String profile(Terminal terminal) {
        String named = namedProfile(terminal);
        boolean selectsCluster = bootstrapServers != null
                || file != null
                || terminal.variable(BOOTSTRAP_SERVER) != null
                || terminal.variable(CONFIG) != null;
        return named != null || selectsCluster ? named : new Profiles(terminal).current();
    }

    private @Nullable String namedProfile(Terminal terminal) {
        if (profile != null && file != null) {
            throw CommandException.usage("Pass only one of --profile and --command-config.");
        }
        return profile != null || file != null ? profile : terminal.variable(PROFILE);
    }

    /** Returns the properties of the profile or the file, overridden by the variables and the options. */
    private Map<String, String> properties(Terminal terminal) {
        // Variables that are left over from another cluster must not redirect a profile that the user has named.
        Variables variables = namedProfile(terminal) == null ? terminal::variable : name -> null;
        String selected = profile(terminal);
        String path = file != null ? file.toString() : variables.get(CONFIG);
        Map<String, String> properties = new HashMap<>();
        if (selected != null) {
            properties.putAll(new Profiles(terminal).read(selected));
        } else if (path != null) {
            properties.putAll(read(Path.of(path), terminal));
        }
        override(properties, variables);
        String name = properties.get(Profiles.USER);
        if (name != null && !properties.containsKey(Connection.JAAS_CONFIG)) {
            logIn(properties, name, password(name, terminal));
        }
        return properties;
    }

    /** Returns a profile's properties, changed by the options. A file replaces them all, and the variables do not count. */
    public Map<String, String> applyTo(Map<String, String> saved, boolean savesPassword, Terminal terminal) {
        return Connection.checked(() -> {
            Map<String, String> properties = file != null ? read(file, terminal) : new HashMap<>(saved);
            override(properties, name -> null);
            properties.replaceAll((name, value) -> name.matches("ssl\\.\\w+\\.location") && !value.isBlank()
                    ? Path.of(value.strip()).toAbsolutePath().toString()
                    : value);
            String name = properties.get(Profiles.USER);
            if (savesPassword) {
                if (name == null) {
                    throw CommandException.usage("--save-password needs --user.");
                }
                logIn(properties, name, password(name, terminal));
            }
            Map<String, String> complete = new HashMap<>(properties);
            if (name != null && !savesPassword) {
                logIn(complete, name, "unused");
            }
            new Connection(complete, timeout(complete)).validate();
            return properties;
        });
    }

    private void override(Map<String, String> properties, Variables variables) {
        set(properties, Connection.BOOTSTRAP_SERVERS, bootstrapServers, variables.get(BOOTSTRAP_SERVER));
        set(properties, Connection.REGISTRY_URL, registryUrl, variables.get("ROWLOCK_CLI_REGISTRY_URL"));
        set(properties, Profiles.TIMEOUT, timeout, null);
        useServiceAccount(properties, variables);
        if (mechanism != null) {
            properties.put(MECHANISM, mechanism.toUpperCase(Locale.ROOT));
        }
        if (trusted != null) {
            properties.remove("ssl.truststore.certificates");
            properties.put("ssl.truststore.type", "PEM");
            properties.put("ssl.truststore.location", trusted.toString());
        }
        String protocol =
                properties.getOrDefault(Connection.PROTOCOL, "").strip().toUpperCase(Locale.ROOT);
        boolean encrypts = tls || trusted != null || protocol.endsWith("SSL");
        boolean setsLogin = overrideLogin(properties, variables);
        if (setsLogin || encrypts) {
            boolean logsIn = setsLogin || protocol.startsWith("SASL");
            properties.put(Connection.PROTOCOL, (logsIn ? "SASL_" : "") + (encrypts ? "SSL" : "PLAINTEXT"));
        }
    }

    /** An option for another login overrides the variable. */
    private void useServiceAccount(Map<String, String> properties, Variables variables) {
        boolean hasOtherOption = user != null || tokenFile != null;
        String variable = hasOtherOption ? null : variables.get(SERVICE_ACCOUNT_DIR);
        Path directory = serviceAccount != null || variable == null ? serviceAccount : Path.of(variable);
        if (directory == null) {
            return;
        }
        if (hasOtherOption
                || (serviceAccount == null && (variables.get(USER) != null || variables.get(TOKEN_FILE) != null))) {
            throw CommandException.usage("Log in with only one of a user, a token file and a service account.");
        }
        Map<String, String> login = SecurityProperties.ofServiceAccount(directory);
        if (login.containsKey("ssl.truststore.location")) {
            properties.remove("ssl.truststore.certificates");
        }
        properties.remove(Profiles.USER);
        properties.remove(Connection.JAAS_CONFIG);
        properties.putAll(login);
    }

    /** Returns whether an option or a variable names a user or a token. Either option overrides both variables. */
    private boolean overrideLogin(Map<String, String> properties, Variables variables) {
        String name = user;
        String token = tokenFile == null ? null : tokenFile.toString();
        if (name == null && token == null && serviceAccount == null) {
            name = variables.get(USER);
            token = variables.get(TOKEN_FILE);
        }
        if (name != null && token != null) {
            throw CommandException.usage("Log in with only one of a user and a token file.");
        }
        if (name != null) {
            properties.put(Profiles.USER, name);
            if (properties.remove(Connection.TOKEN_URL) != null) {
                properties.remove(MECHANISM, "OAUTHBEARER");
            }
            properties.putIfAbsent(MECHANISM, "SCRAM-SHA-512");
        } else if (token != null) {
            properties.remove(Profiles.USER);
            properties.put(MECHANISM, "OAUTHBEARER");
            properties.put(Connection.TOKEN_URL, Path.of(token).toUri().toString());
        } else {
            return false;
        }
        properties.remove(Connection.JAAS_CONFIG);
        return true;
    }

    private static void set(
            Map<String, String> properties, String name, @Nullable String option, @Nullable String variable) {
        String value = option != null ? option : variable;
        if (value != null) {
            properties.put(name, value);
        }
    }

    private static void logIn(Map<String, String> properties, String name, String password) {
        properties.put(
                Connection.JAAS_CONFIG,
                "ScramLoginModule required username=" + quoted(name) + " password=" + quoted(password) + ";");
    }

    /** Reads a client's properties file. */
    public static Map<String, String> read(Path path, Terminal terminal) {
        SettingsFile settings = SettingsFile.read(new RealDisk(), path, key -> false);
        settings.warnings().forEach(terminal::note);
        Set<String> supported = SecurityProperties.names();
        settings.values().keySet().stream()
                .filter(name -> name.matches("(ssl|sasl|security)\\..*") && !supported.contains(name))
                .forEach(name -> terminal.note(path + " sets " + name + ", which is not supported and has no effect."));
        return new HashMap<>(settings.values());
    }

    private static String password(String name, Terminal terminal) {
        String password = terminal.variable(PASSWORD);
        password = password != null ? password : terminal.askPassword("Password of " + name + ": ");
        if (password == null) {
            throw CommandException.usage("The user " + name + " needs a password: set " + PASSWORD + ".");
        }
        return password;
    }

    /** Quotes a value of a JAAS entry. */
    private static String quoted(String text) {
        return '"'
                + text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + '"';
    }
}
