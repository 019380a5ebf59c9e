package io.rowlock.node.nativeimage;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The declarations in {@code META-INF/native-image}.
 *
 * @param runTime the classes and packages that are initialized at run time
 * @param reflection the types that are registered for reflection
 * @param jni the types that native code may access
 * @param resources the globs of the embedded resources
 */
record Registrations(Set<String> runTime, Set<String> reflection, Set<String> jni, Set<String> resources) {

    private static final Pattern RUN_TIME = Pattern.compile("(?m)^[^#\\n]*?--initialize-at-run-time=(\\S+)");

    static Registrations none() {
        return new Registrations(new HashSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>());
    }

    static Registrations read(List<Path> resourceDirectories) throws IOException {
        Registrations all = none();
        for (Path directory : resourceDirectories) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.filter(each -> each.startsWith(directory.resolve("META-INF/native-image")))
                        .toList()) {
                    if (file.endsWith("native-image.properties")) {
                        RUN_TIME.matcher(Files.readString(file))
                                .results()
                                .forEach(option -> all.runTime.addAll(
                                        List.of(option.group(1).split(",", -1))));
                    } else if (file.endsWith("reachability-metadata.json")) {
                        all.addMetadata(file);
                    }
                }
            }
        }
        return all;
    }

    private void addMetadata(Path file) throws IOException {
        try (JsonReader reader = Json.createReader(Files.newBufferedReader(file))) {
            JsonObject metadata = reader.readObject();
            for (JsonObject entry : entries(metadata, "reflection")) {
                reflection.add(entry.getString("type"));
                if (entry.getBoolean("jniAccessible", false)) {
                    jni.add(entry.getString("type"));
                }
            }
            entries(metadata, "resources").forEach(entry -> resources.add(entry.getString("glob")));
        }
    }

    private static List<JsonObject> entries(JsonObject metadata, String name) {
        return metadata.getOrDefault(name, JsonValue.EMPTY_JSON_ARRAY)
                .asJsonArray()
                .getValuesAs(JsonObject.class);
    }

    /** A nested class needs its own declaration, unless its package has one. */
    boolean initializesAtRunTime(String className) {
        return runTime.stream().anyMatch(name -> className.equals(name) || className.startsWith(name + "."));
    }

    boolean embeds(String resource) {
        return resources.stream()
                .anyMatch(glob ->
                        FileSystems.getDefault().getPathMatcher("glob:" + glob).matches(Path.of(resource)));
    }
}
