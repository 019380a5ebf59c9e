package io.rowlock.cli.export;

import io.rowlock.cli.declaration.Resources;
import io.rowlock.cli.registry.Registry;
import io.rowlock.cli.registry.SchemaSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads the latest version of each subject, and the older versions that those refer to. */
final class SchemaExport {

    private record Key(String subject, int version) {}

    private SchemaExport() {}

    static List<Map<String, Object>> resources(Registry registry) {
        Map<Key, SchemaSource> sources =
                new TreeMap<>(Comparator.comparing(Key::subject).thenComparingInt(Key::version));
        registry.allLatestVersions()
                .forEach(each -> sources.put(new Key(each.subject(), each.number()), each.source()));
        Set<Key> latest = Set.copyOf(sources.keySet());
        Deque<SchemaSource> unvisited = new ArrayDeque<>(sources.values());
        while (!unvisited.isEmpty()) {
            for (SchemaSource.Reference reference : unvisited.remove().references()) {
                Key key = new Key(reference.subject(), reference.version());
                if (!sources.containsKey(key)) {
                    SchemaSource source = registry.version(key.subject(), Integer.toString(key.version()))
                            .source();
                    sources.put(key, source);
                    unvisited.add(source);
                }
            }
        }
        // Versions get other numbers in another registry, so references name resources. No subject has a control
        // character.
        Function<Key, String> names =
                key -> latest.contains(key) ? key.subject() : key.subject() + "\tv" + key.version();
        List<Map<String, Object>> resources = new ArrayList<>();
        sources.forEach((key, source) -> {
            Map<String, String> imports = new LinkedHashMap<>();
            source.references()
                    .forEach(each -> imports.put(each.name(), names.apply(new Key(each.subject(), each.version()))));
            String level = latest.contains(key) ? registry.compatibility(key.subject()) : null;
            resources.add(Resources.schema(names.apply(key), key.subject(), source, imports, level));
        });
        return resources;
    }
}
