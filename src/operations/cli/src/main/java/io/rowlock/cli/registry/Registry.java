package io.rowlock.cli.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.admin.CommandException;
import io.rowlock.cli.session.Connection;
import io.rowlock.cli.terminal.Row;
import io.rowlock.schema.InvalidSchemaException;
import io.rowlock.schema.ParsedSchema;
import io.rowlock.schema.Schemas;
import io.rowlock.schema.source.SourceApi;
import io.rowlock.schema.source.SourceInventory;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The operations of a schema registry, for one thread. */
public final class Registry {

    public static final String LATEST = "latest";

    private static final int PAGE_SUBJECTS = 100;

    /** The registry's own limit. */
    private static final int REFERENCES_MAX = 200;

    /** A version of a subject. */
    public record Version(String subject, int number, int id, SchemaSource source) {

        private static Version read(JsonValue value) {
            JsonObject json = value.asJsonObject();
            return new Version(
                    json.getString("subject"), json.getInt("version"), json.getInt("id"), SchemaSource.read(json));
        }
    }

    private final RegistryHttp http;

    public Registry(Connection connection) {
        http = Connection.checked(() -> new RegistryHttp(connection));
    }

    /** Whether a command may use the registry although no option requests that. */
    public static boolean isUsableByDefault(Connection connection) {
        return Connection.checked(() -> RegistryEndpoint.isUsableByDefault(connection));
    }

    /** Returns the latest version of each subject that has the prefix, and that the user may read. */
    public List<Version> latestVersions(String prefix) {
        // A registry may shorten a page, or ignore the parameters. The list therefore ends at a page without news.
        Map<String, Version> all = new LinkedHashMap<>();
        int before;
        do {
            before = all.size();
            List<Version> page = call(
                    "/schemas?latestOnly=true&subjectPrefix=" + encoded(prefix) + "&limit=" + PAGE_SUBJECTS + "&offset="
                            + before,
                    null,
                    json -> json.asJsonArray().getValuesAs(Version::read),
                    "list the schemas");
            page.forEach(version -> all.put(version.subject(), version));
        } while (all.size() > before);
        return List.copyOf(all.values());
    }

    /** Returns the latest version of every readable subject. If the list ends at a round number, the ids show what it lacks. */
    public List<Version> allLatestVersions() {
        List<Version> all = new ArrayList<>(latestVersions(""));
        if (all.isEmpty() || all.size() % PAGE_SUBJECTS != 0) {
            return all;
        }
        Map<SourceApi.Version, Integer> ids = new HashMap<>();
        all.forEach(each -> ids.put(new SourceApi.Version(each.subject(), each.number()), each.id()));
        ImportSource source = new ImportSource(http, true);
        SourceInventory inventory = new SourceInventory(SchemaImport::isImportable);
        Set<String> others = new TreeSet<>(inventory.subjects(source).orElse(Set.of()));
        inventory.probe(source, ids, () -> false);
        others.addAll(inventory.unreadSubjects());
        all.forEach(each -> others.remove(each.subject()));
        for (String subject : others) {
            source.read(path(subject) + "/versions/" + LATEST, Version::read).ifPresent(all::add);
        }
        return all;
    }

    /** @param version a number, or {@link #LATEST} */
    public Version version(String subject, String version) {
        return call(
                path(subject) + "/versions/" + encoded(version), null, Version::read, "get the schema of " + subject);
    }

    public SchemaSource schema(int id) {
        return call("/schemas/ids/" + id, null, json -> SchemaSource.read(json.asJsonObject()), "get schema " + id);
    }

    /** Returns the subjects that have a schema. There are none if the id is unknown, or the user may not read the schema. */
    public List<String> subjects(int id) {
        try {
            return http.send(
                    "/schemas/ids/" + id + "/subjects?deleted=true",
                    null,
                    json -> json.asJsonArray().getValuesAs(JsonString::getString));
        } catch (RegistryException e) {
            if (e.code() == RegistryException.SCHEMA_NOT_FOUND || e.code() == RegistryException.FORBIDDEN) {
                return List.of();
            }
            throw e.toFailure("get schema " + id);
        }
    }

    /** Returns the subject's version that has the schema, which may be an existing one. */
    public Version register(String subject, SchemaSource source) {
        String body = source.addTo(new Row()).toJson();
        int id = call(
                path(subject) + "/versions",
                body,
                json -> json.asJsonObject().getInt("id"),
                "register the schema for " + subject);
        return call(path(subject), body, Version::read, "find the version of the registered schema " + id);
    }

    /** Returns the subject's version that has the schema, or null. */
    public @Nullable Version find(String subject, SchemaSource source) {
        try {
            return http.send(path(subject), source.addTo(new Row()).toJson(), Version::read);
        } catch (RegistryException e) {
            if (e.code() == RegistryException.SUBJECT_NOT_FOUND || e.code() == RegistryException.SCHEMA_NOT_FOUND) {
                return null;
            }
            throw e.toFailure("look up the schema in " + subject);
        }
    }

    /** Returns the subject's own compatibility level, or null if it uses the registry's. */
    public @Nullable String compatibility(String subject) {
        try {
            return http.send(configPath(subject), null, JsonValue::asJsonObject).getString("compatibilityLevel", null);
        } catch (RegistryException e) {
            if (e.code() == RegistryException.SUBJECT_NOT_FOUND || e.code() == RegistryException.NO_SUBJECT_LEVEL) {
                return null;
            }
            throw e.toFailure("get the compatibility level of " + subject);
        }
    }

    public void setCompatibility(String subject, String level) {
        try {
            http.send(
                    "PUT",
                    configPath(subject),
                    new Row().with("compatibility", level).toJson(),
                    json -> json);
        } catch (RegistryException e) {
            throw e.toFailure("set the compatibility level of " + subject);
        }
    }

    /** Returns the reasons for which the subject's compatibility level would reject the schema. */
    public List<String> incompatibilities(String subject, SchemaSource source) {
        return call(
                "/compatibility" + path(subject) + "/versions?verbose=true",
                source.addTo(new Row()).toJson(),
                json -> problems(json.asJsonObject()),
                "check the schema for " + subject);
    }

    private static List<String> problems(JsonObject check) {
        if (check.getBoolean("is_compatible")) {
            return List.of();
        }
        List<String> messages = check.getJsonArray("messages").getValuesAs(JsonString::getString);
        return messages.isEmpty() ? List.of("The registry names no reason.") : messages;
    }

    public boolean hasVersions(String subject) {
        try {
            return http.send(
                    path(subject) + "/versions",
                    null,
                    json -> !json.asJsonArray().isEmpty());
        } catch (RegistryException e) {
            if (e.code() == RegistryException.SUBJECT_NOT_FOUND) {
                return false;
            }
            throw e.toFailure("get the versions of " + subject);
        }
    }

    /**
     * Fetches the references of a stored schema, and parses it.
     *
     * @throws InvalidSchemaException if it is invalid, as an imported one may be
     */
    public ParsedSchema parse(SchemaSource source) {
        return parse(source, new HashMap<>(), 0);
    }

    private ParsedSchema parse(SchemaSource source, Map<String, ParsedSchema> parsed, int depth) {
        if (Math.max(depth, parsed.size()) > REFERENCES_MAX) {
            throw new InvalidSchemaException("It refers to more than " + REFERENCES_MAX + " other schemas.");
        }
        Map<String, ParsedSchema> references = new HashMap<>();
        for (SchemaSource.Reference each : source.references()) {
            String path = path(each.subject()) + "/versions/" + each.version() + "?deleted=true";
            ParsedSchema schema = parsed.get(path);
            if (schema == null) {
                Version version = call(path, null, Version::read, "get the reference " + each.name());
                schema = parse(version.source(), parsed, depth + 1);
                parsed.put(path, schema);
            }
            references.put(each.name(), schema);
        }
        return Schemas.parseStored(source.type(), source.text(), references);
    }

    private <T> T call(String path, @Nullable String body, Function<JsonValue, T> reader, String action) {
        try {
            return http.send(path, body, reader);
        } catch (RegistryException e) {
            throw e.toFailure(action);
        }
    }

    static String path(String subject) {
        return "/subjects/" + segment(subject);
    }

    static String configPath(String subject) {
        return "/config/" + segment(subject);
    }

    private static String segment(String subject) {
        if (subject.matches("\\.{0,2}")) {
            throw CommandException.usage("The subject is '" + subject + "': write a name such as orders-value.");
        }
        return encoded(subject);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
