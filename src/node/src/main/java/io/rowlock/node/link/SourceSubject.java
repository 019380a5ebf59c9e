package io.rowlock.node.link;

import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.registry.rest.ExportJson;
import io.rowlock.registry.rules.Export;
import io.rowlock.registry.rules.RegistryException;
import io.rowlock.registry.store.SettingsEntry;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One subject of a source's registry, as it was last read.
 *
 * @param findings what cannot be imported
 */
record SourceSubject(String name, List<Export.Version> versions, Export.Config config, List<LinkFinding> findings) {

    /** A version in the list of the subjects' latest versions. */
    record Latest(int number, int id) {}

    /** The latest live version, or null. */
    @Nullable
    Latest latest() {
        return versions.stream()
                .filter(Export.Version::live)
                .max(Comparator.comparingInt(Export.Version::number))
                .map(version -> new Latest(version.number(), version.id()))
                .orElse(null);
    }

    /** Reads the global config, as a subject without versions. Blocks. */
    static SourceSubject readGlobal(RegistryHttp http) {
        List<LinkFinding> findings = new ArrayList<>();
        Export.Config config = readConfig(http, "/config", SettingsEntry.GLOBAL, findings);
        return new SourceSubject(SettingsEntry.GLOBAL, List.of(), config, findings);
    }

    /**
     * Reads a subject. Blocks.
     *
     * @param known the versions that need no request, by number
     * @param unlisted the numbers of versions that the source's lists may lack
     * @param lists keeps the lists of versions, by path, for a repeat after a rate limit
     * @param admit is called for each other version, and throws to end the read
     */
    static SourceSubject read(
            RegistryHttp http,
            String name,
            Map<Integer, Export.Version> known,
            Set<Integer> unlisted,
            Map<String, Set<Integer>> lists,
            Consumer<Export.Version> admit) {
        String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
        String path = "/subjects/" + encoded + "/versions";
        // In the other order, a version that is deleted between both requests would look live.
        Set<Integer> all = lists.computeIfAbsent(path + "?deleted=true", each -> numbers(http, each));
        Set<Integer> live = lists.computeIfAbsent(path, each -> numbers(http, each));
        all.addAll(live);
        for (int number : unlisted) {
            if (!all.contains(number)) {
                if (http.get(path + "/" + number, JsonObject.class).isPresent()) {
                    live.add(number);
                }
                all.add(number);
            }
        }
        List<Export.Version> versions = new ArrayList<>();
        List<LinkFinding> findings = new ArrayList<>();
        for (int number : all) {
            Optional.ofNullable(known.get(number))
                    .or(() -> http.get(path + "/" + number + "?deleted=true", JsonObject.class)
                            .flatMap(json -> version(name, number, json, findings, admit)))
                    .ifPresent(version -> versions.add(version.withLive(live.contains(number))));
        }
        Export.Config config = readConfig(http, "/config/" + encoded, name, findings);
        return new SourceSubject(name, versions, config, findings);
    }

    private static Set<Integer> numbers(RegistryHttp http, String path) {
        Set<Integer> numbers = new TreeSet<>();
        for (Object element : http.get(path, JsonArray.class).orElseGet(JsonArray::new)) {
            if (!(element instanceof Integer number) || number < 1) {
                throw http.failure(path, "The response is not a list of versions");
            }
            numbers.add(number);
        }
        return numbers;
    }

    private static Optional<Export.Version> version(
            String name, int number, JsonObject json, List<LinkFinding> findings, Consumer<Export.Version> admit) {
        try {
            Export.Version version = ExportJson.version(name, number, json);
            reportUnsupported(name, "Version " + number, json, findings);
            admit.accept(version);
            return Optional.of(version);
        } catch (RegistryException e) {
            findings.add(finding(name, "Cannot import version " + number + ". " + e.getMessage())
                    .setBlocking(true));
            return Optional.empty();
        }
    }

    private static Export.Config readConfig(RegistryHttp http, String path, String name, List<LinkFinding> findings) {
        JsonObject json = http.get(path, JsonObject.class).orElseGet(JsonObject::new);
        reportUnsupported(name, "The config", json, findings);
        try {
            return ExportJson.config(json);
        } catch (RegistryException e) {
            findings.add(finding(name, "The config is not imported. " + e.getMessage()));
            return Export.Config.UNSET;
        }
    }

    private static void reportUnsupported(String name, String what, JsonObject json, List<LinkFinding> findings) {
        List<String> fields = ExportJson.unsupportedFields(json);
        if (!fields.isEmpty()) {
            findings.add(finding(name, what + " is imported without the unsupported fields " + fields + "."));
        }
    }

    static LinkFinding finding(String name, String message) {
        return new LinkFinding()
                .setSubject(name.equals(SettingsEntry.GLOBAL) ? "schemas" : "subject " + name)
                .setMessage(message);
    }
}
