package io.rowlock.cli.apply;

/** Builds resources for tests, in YAML's flow style. */
final class Yaml {

    static final String NOTHING = "{apiVersion: v1, kind: List, items: []}\n";

    private Yaml() {}

    static String topic(String name, String spec) {
        return resource("kafka.strimzi.io/v1beta2", "KafkaTopic", name, spec);
    }

    static String user(String name, String spec) {
        return resource("kafka.strimzi.io/v1", "KafkaUser", name, spec);
    }

    static String own(String kind, String name, String spec) {
        return resource("rowlock.io/v1", kind, name, spec);
    }

    /** The part of a user's spec that allows operations on a topic. */
    static String allowing(String topic, String operations) {
        return "authorization: {type: simple, acls: [{resource: {type: topic, name: '%s'}, operations: [%s]}]}"
                .formatted(topic, operations);
    }

    private static String resource(String apiVersion, String kind, String name, String spec) {
        return "---\napiVersion: %s\nkind: %s\nmetadata: {name: %s}\nspec: {%s}\n"
                .formatted(apiVersion, kind, name, spec);
    }
}
