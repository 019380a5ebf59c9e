package io.rowlock.cli.declaration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.cli.registry.SchemaSource;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Builds the resources that {@code rowlock export} prints, as maps and lists. */
public final class Resources {

    private static final Pattern KUBERNETES_NAME =
            Pattern.compile("[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*");
    private static final int NAME_CHARS_MAX = 253;
    private static final int PREFIX_CHARS_MAX = 40;
    private static final int HASH_BYTES = 8;

    private Resources() {}

    public static Map<String, Object> list(List<Map<String, Object>> items) {
        return fields("apiVersion", "v1", "kind", "List", "items", items);
    }

    /** @param replicas null if nobody has chosen the factor */
    public static Map<String, Object> topic(
            String name, UUID id, int partitions, @Nullable Integer replicas, Map<String, String> config) {
        Map<String, Object> spec = named("topicName", name);
        spec.put("partitions", partitions);
        if (replicas != null) {
            spec.put("replicas", replicas);
        }
        if (!config.isEmpty()) {
            spec.put("config", new TreeMap<>(config));
        }
        Map<String, Object> topic = resource(Vocabulary.STRIMZI_API, Vocabulary.TOPIC, name, spec);
        topic.put("status", fields("topicId", TopicIds.format(id)));
        return topic;
    }

    /**
     * @param key tells the versions of a subject apart
     * @param imports the key of each schema that this one refers to, by the name of the reference
     */
    public static Map<String, Object> schema(
            String key,
            String subject,
            SchemaSource source,
            Map<String, String> imports,
            @Nullable String compatibility) {
        Map<String, Object> spec =
                fields("subject", subject, "type", source.type().name().toLowerCase(Locale.ROOT));
        if (compatibility != null) {
            spec.put("compatibility", compatibility);
        }
        if (!imports.isEmpty()) {
            spec.put(
                    "references",
                    imports.entrySet().stream()
                            .map(each -> fields("name", each.getKey(), "resource", resourceName(each.getValue())))
                            .toList());
        }
        spec.put("schema", source.text());
        return resource(Vocabulary.ROWLOCK_API, Vocabulary.SCHEMA, key, spec);
    }

    /** Starts a spec. It names the object only if the resource cannot have that name. */
    static Map<String, Object> named(String field, String name) {
        return resourceName(name).equals(name) ? fields() : fields(field, name);
    }

    static Map<String, Object> resource(String apiVersion, String kind, String name, Map<String, Object> spec) {
        return fields(
                "apiVersion", apiVersion, "kind", kind, "metadata", fields("name", resourceName(name)), "spec", spec);
    }

    /** Returns a name that Kubernetes accepts. A hash keeps apart the names that differ only in other characters. */
    static String resourceName(String name) {
        if (name.length() <= NAME_CHARS_MAX && KUBERNETES_NAME.matcher(name).matches()) {
            return name;
        }
        String words = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        String prefix =
                words.substring(0, Math.min(words.length(), PREFIX_CHARS_MAX)).replaceAll("^-|-$", "");
        String hash = HexFormat.of().formatHex(ScramAlgorithm.SHA_256.hash(name.getBytes(UTF_8)), 0, HASH_BYTES);
        return prefix.isEmpty() ? hash : prefix + "-" + hash;
    }

    /** Returns a mutable map that keeps its order. */
    static Map<String, Object> fields(Object... namesAndValues) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return fields;
    }
}
