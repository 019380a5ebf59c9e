package io.rowlock.cli.registry;

import io.rowlock.admin.CommandException;
import io.rowlock.cli.session.Connection;
import io.rowlock.cli.terminal.Row;
import io.rowlock.schema.source.SourceApi;
import io.rowlock.schema.source.SourceInventory;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Copies another registry's schemas with their ids, versions and configs. Repeating it changes only what is still missing. */
public final class SchemaImport {

    private static final int PAGE_VERSIONS = 200;
    private static final long CHARACTERS_MAX = 64L << 20;
    private static final int NOTE_EVERY = 200;
    private static final String GLOBAL = "";
    private static final List<String> VERSION_FIELDS =
            List.of("id", "version", "guid", "schemaType", "schema", "references");

    private record Version(String subject, int number, int id, boolean live, String body) {
        String place() {
            return "version " + number + " of " + subject;
        }
    }

    private final ImportSource source;
    private final RegistryHttp target;
    private final Consumer<String> notes;
    private final List<Version> versions = new ArrayList<>();
    private final Map<String, String> configs = new TreeMap<>();
    private final Map<SourceApi.Version, Integer> ids = new HashMap<>();
    private final SourceInventory inventory = new SourceInventory(SchemaImport::isImportable);
    private long characters;

    /** @param notes receives the progress, and what is left out */
    public SchemaImport(Connection source, Connection target, Consumer<String> notes) {
        this.source = new ImportSource(
                Connection.checked(() -> new RegistryHttp(source, "SOURCE_URL", "--source-config")), false);
        this.target = Connection.checked(() -> new RegistryHttp(target));
        this.notes = notes;
    }

    /** Reads both registries, and returns the counts of the import. Fails if they conflict. Changes nothing. */
    public Row plan() {
        List<String> subjects = List.copyOf(listSubjects());
        for (int i = 0; i < subjects.size(); i++) {
            String subject = subjects.get(i);
            if (isImportable(subject)) {
                readSubject(subject);
            } else {
                notes.accept("The subject " + subject + " is left out, because contexts are not supported.");
            }
            noteProgress("Read", i + 1, subjects.size(), "subjects");
        }
        readUnlisted();
        readConfig(GLOBAL);
        // Referenced schemas have lower ids.
        versions.sort(Comparator.comparingInt(Version::id).thenComparingInt(Version::number));
        int present = countPresent();
        return new Row()
                .with(
                        "subjects",
                        versions.stream().map(Version::subject).distinct().count())
                .with("versions", versions.size())
                .with("newVersions", versions.size() - present)
                .with("configs", configs.size());
    }

    static boolean isImportable(String subject) {
        return !subject.startsWith(":.");
    }

    private Set<String> listSubjects() {
        return inventory
                .subjects(source)
                .orElseThrow(() -> CommandException.failed("SOURCE_URL has no list of subjects. Check its path."));
    }

    private void readUnlisted() {
        inventory.probe(source, ids, () -> false);
        while (!inventory.unreadSubjects().isEmpty()) {
            inventory.unreadSubjects().forEach(this::readSubject);
            // A subject that is in the list now was only registered late, and is no sign of a cap.
            listSubjects();
            inventory.probe(source, ids, () -> false);
        }
        inventory.incompleteness(ids).ifPresent(reason -> {
            throw CommandException.failed(reason + " Nothing was changed.");
        });
        List<Integer> withoutSubject = inventory.unreadIds(ids);
        if (!withoutSubject.isEmpty()) {
            notes.accept("Schemas without a subject are left out: " + withoutSubject.size() + ", starting with the id "
                    + withoutSubject.get(0) + ". No new schema gets their ids.");
        }
    }

    /** Reads the versions that have not been read yet. */
    private void readSubject(String subject) {
        String path = Registry.path(subject) + "/versions";
        Function<JsonValue, List<Integer>> numbers = json -> json.asJsonArray().getValuesAs(JsonNumber::intValueExact);
        Set<Integer> listed =
                new HashSet<>(source.read(path + "?deleted=true", numbers).orElse(List.of()));
        Set<Integer> live = Set.copyOf(source.read(path, numbers).orElse(List.of()));
        listed.addAll(live);
        Set<Integer> all = new TreeSet<>(listed);
        all.addAll(inventory.unlistedVersions(subject));
        all.removeIf(number -> ids.containsKey(new SourceApi.Version(subject, number)));
        for (int number : all) {
            boolean isLive = listed.contains(number)
                    ? live.contains(number)
                    : source.read(path + "/" + number, JsonValue::asJsonObject).isPresent();
            source.read(path + "/" + number + "?deleted=true", JsonValue::asJsonObject)
                    .ifPresent(json -> add(subject, number, isLive, json));
        }
        readConfig(subject);
        inventory.onRead(subject);
    }

    private void add(String subject, int number, boolean live, JsonObject json) {
        Row body = new Row();
        VERSION_FIELDS.stream()
                .filter(json::containsKey)
                .forEach(field -> body.with(field, new Row.Json(String.valueOf(json.get(field)))));
        Version version = new Version(subject, number, json.getInt("id", 0), live, body.toJson());
        if (isSet(json.get("ruleSet"))) {
            throw CommandException.failed(
                    "Cannot import " + version.place() + ": rules are not supported, and clients would"
                            + " write other records without them. Delete it permanently in the source. Nothing was changed.");
        }
        if (isSet(json.get("metadata"))) {
            notes.accept("The metadata of " + version.place() + " is left out.");
        }
        characters += version.body().length();
        if (characters > CHARACTERS_MAX) {
            throw CommandException.failed("The source's schemas have more than " + CHARACTERS_MAX
                    + " characters. Permanently delete unused subjects there. Nothing was changed.");
        }
        versions.add(version);
        ids.put(new SourceApi.Version(subject, number), version.id());
    }

    private static boolean isSet(@Nullable JsonValue value) {
        if (value instanceof JsonObject fields) {
            return fields.values().stream().anyMatch(SchemaImport::isSet);
        }
        return value != null
                && !List.of(JsonValue.NULL, JsonValue.FALSE, JsonValue.EMPTY_JSON_ARRAY)
                        .contains(value);
    }

    private void readConfig(String subject) {
        source.read(configPath(subject), JsonValue::asJsonObject).ifPresent(json -> {
            Row body = new Row();
            json.forEach((field, value) -> {
                if (field.equals("compatibilityLevel") || field.equals("normalize")) {
                    body.with(field.replace("Level", ""), new Row.Json(value.toString()));
                    configs.put(subject, body.toJson());
                } else if (isSet(value)) {
                    notes.accept("The config " + field + " of " + (subject.isEmpty() ? "the registry" : subject)
                            + " is left out.");
                }
            });
        });
    }

    private static String configPath(String subject) {
        return subject.equals(GLOBAL) ? "/config" : Registry.configPath(subject);
    }

    /** Returns the number of versions that the target has. Throws if it has one of them, or one of their ids, for another schema. */
    private int countPresent() {
        Map<String, Version> byPlace =
                versions.stream().collect(Collectors.toMap(Version::place, each -> each, (first, second) -> first));
        Map<Integer, Version> foreign = new TreeMap<>();
        Set<Integer> shared = new HashSet<>();
        int present = 0;
        List<Version> page;
        int offset = 0;
        do {
            page = send(
                            "GET",
                            "/schemas?deleted=true&limit=" + PAGE_VERSIONS + "&offset=" + offset,
                            null,
                            "list the schemas")
                    .asJsonArray()
                    .getValuesAs((JsonObject json) -> new Version(
                            json.getString("subject"), json.getInt("version"), json.getInt("id"), true, ""));
            for (Version own : page) {
                Version wanted = byPlace.get(own.place());
                if (wanted == null) {
                    foreign.put(own.id(), own);
                } else if (wanted.id() == own.id()) {
                    shared.add(own.id());
                    present++;
                } else {
                    throw conflict(own, wanted);
                }
            }
            offset += page.size();
        } while (page.size() == PAGE_VERSIONS);
        for (Version wanted : versions) {
            Version own = foreign.get(wanted.id());
            if (own != null && !shared.contains(wanted.id())) {
                throw conflict(own, wanted);
            }
        }
        return present;
    }

    private static CommandException conflict(Version own, Version wanted) {
        return CommandException.failed("Cannot import " + wanted.place() + " with the id " + wanted.id()
                + ", because this registry has " + own.place() + " with the id " + own.id()
                + ". Nothing was changed. See docs/deploy/migrating-from-kafka.md#resolve-a-schema-conflict.");
    }

    /** Imports what {@link #plan} has read. After a failure the mode stays IMPORT, so that no client takes an id that is still missing. */
    public void apply() {
        send("PUT", "/mode?force=true", "{\"mode\":\"IMPORT\"}", "set the mode IMPORT");
        try {
            int lastId = inventory.lastUsedId();
            if (lastId > 0 && !ids.containsValue(lastId)) {
                send("PUT", "/schemas/max-id", "{\"maxId\":" + lastId + "}", "skip the source's ids up to " + lastId);
            }
            for (int i = 0; i < versions.size(); i++) {
                Version version = versions.get(i);
                send(
                        "POST",
                        Registry.path(version.subject()) + "/versions",
                        version.body(),
                        "import " + version.place());
                noteProgress("Imported", i + 1, versions.size(), "versions");
            }
            configs.forEach((subject, body) -> send("PUT", configPath(subject), body, "import the config " + subject));
            for (int i = versions.size() - 1; i >= 0; i--) {
                if (!versions.get(i).live()) {
                    softDelete(versions.get(i));
                }
            }
            send("PUT", "/mode", "{\"mode\":\"READWRITE\"}", "set the mode READWRITE");
        } catch (CommandException e) {
            notes.accept(
                    "The registry accepts no new schemas until you repeat the import, or set its mode to READWRITE.");
            throw e;
        }
    }

    private void softDelete(Version version) {
        try {
            target.send(
                    "DELETE", Registry.path(version.subject()) + "/versions/" + version.number(), null, json -> json);
        } catch (RegistryException e) {
            if (!e.isNotFound()) {
                throw e.toFailure("mark " + version.place() + " as deleted");
            }
        }
    }

    private void noteProgress(String verb, int done, int total, String nouns) {
        if (done % NOTE_EVERY == 0) {
            notes.accept(verb + " " + done + " of " + total + " " + nouns + ".");
        }
    }

    private JsonValue send(String method, String path, @Nullable String body, String action) {
        try {
            return target.send(method, path, body, json -> json);
        } catch (RegistryException e) {
            throw e.toFailure(action);
        }
    }
}
