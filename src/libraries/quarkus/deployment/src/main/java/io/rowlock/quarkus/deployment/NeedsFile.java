package io.rowlock.quarkus.deployment;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes a service's needs as the resource ServiceNeeds of {@code rowlock apply}. The same needs always give the same text. */
final class NeedsFile {

    private final StringBuilder yaml = new StringBuilder();

    private NeedsFile() {}

    /**
     * @param metadata the name, and the namespace if it is known
     * @param users the fields of the spec that name the users
     */
    static String of(Map<String, String> metadata, Map<String, String> users, Needs needs) {
        NeedsFile file = new NeedsFile();
        file.line("# The build writes this file for rowlock apply. To change it, change the application's channels.");
        file.line("apiVersion: rowlock.io/v1");
        file.line("kind: ServiceNeeds");
        file.line("metadata: " + mapping(metadata));
        file.line("spec:");
        users.forEach((field, name) -> file.line("  " + field + ": " + quoted(name)));
        file.list("unresolved", needs.unresolved.stream().map(NeedsFile::quoted).toList());
        file.list(
                "topics",
                needs.topics.entrySet().stream()
                        .map(topic -> topic(topic.getKey(), topic.getValue()))
                        .toList());
        file.list("acls", acls(needs.service));
        if (!needs.database.equals(needs.service)) {
            file.list("databaseAcls", acls(needs.database));
        }
        return file.yaml.toString();
    }

    private void line(String text) {
        yaml.append(text).append('\n');
    }

    private void list(String field, Collection<String> items) {
        if (!items.isEmpty()) {
            line("  " + field + ":");
            items.forEach(item -> line("    - " + item));
        }
    }

    private static String topic(String name, Needs.Topic topic) {
        return "{name: " + quoted(name)
                + (topic.model() == null ? "" : ", partitionsOf: " + quoted(topic.model()))
                + (topic.config().isEmpty() ? "" : ", config: " + mapping(topic.config())) + "}";
    }

    private static List<String> acls(Needs.Rights rights) {
        return rights.byResource.entrySet().stream()
                .map(acl -> "{resource: {type: " + acl.getKey().type().word
                        + ", name: " + quoted(acl.getKey().name())
                        + (acl.getKey().isPrefix() ? ", patternType: prefix" : "")
                        + "}, operations: "
                        + acl.getValue().stream().map(each -> each.word).toList() + "}")
                .toList();
    }

    private static String mapping(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> field.getKey() + ": " + quoted(field.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /** A string of JSON is also one of YAML. */
    private static String quoted(String text) {
        return new TextNode(text).toString();
    }
}
