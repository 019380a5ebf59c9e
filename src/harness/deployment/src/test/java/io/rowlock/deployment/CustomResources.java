package io.rowlock.deployment;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The fields that the chart uses of the operators' custom resources, which Kubernetes' models do not cover. */
final class CustomResources {

    /**
     * Fields by their paths, with {@code []} for each element of a list and {@code *} for any name.
     *
     * @param texts fields that hold a text
     * @param numbers fields that hold a number
     * @param needed fields without which the resource is rejected
     */
    record Shape(Set<String> texts, Set<String> numbers, Set<String> needed) {

        void check(JsonElement document) {
            Set<String> found = new HashSet<>();
            walk("spec", document.getAsJsonObject().get("spec"), found);
            for (String field : needed) {
                if (!found.contains(field)) {
                    throw new IllegalArgumentException(field + " is missing");
                }
            }
        }

        private void walk(String path, JsonElement value, Set<String> found) {
            if (value instanceof JsonObject object) {
                String any = path + ".*";
                object.entrySet()
                        .forEach(entry ->
                                walk(texts.contains(any) ? any : path + "." + entry.getKey(), entry.getValue(), found));
            } else if (value instanceof JsonArray array) {
                array.forEach(each -> walk(path + "[]", each, found));
            } else if (value instanceof JsonPrimitive leaf) {
                Set<String> known = leaf.isBoolean() ? FLAGS : leaf.isNumber() ? numbers : texts;
                if (!known.contains(path)) {
                    throw new IllegalArgumentException(path + " is unknown, or cannot be " + leaf);
                }
                found.add(path);
            }
        }
    }

    private static final Set<String> FLAGS = Set.of("spec.postgresql.synchronous.failoverQuorum");

    /** By group, version and kind. */
    static final Map<String, Shape> SHAPES = Map.of(
            "monitoring.coreos.com/v1/ServiceMonitor",
            new Shape(
                    Set.of(
                            "spec.jobLabel",
                            "spec.selector.matchLabels.*",
                            "spec.endpoints[].port",
                            "spec.endpoints[].path",
                            "spec.endpoints[].scheme",
                            "spec.endpoints[].tlsConfig.serverName",
                            "spec.endpoints[].tlsConfig.ca.secret.name",
                            "spec.endpoints[].tlsConfig.ca.secret.key",
                            "spec.endpoints[].basicAuth.username.name",
                            "spec.endpoints[].basicAuth.username.key",
                            "spec.endpoints[].basicAuth.password.name",
                            "spec.endpoints[].basicAuth.password.key",
                            "spec.endpoints[].interval"),
                    Set.of(),
                    Set.of("spec.endpoints[].port")),
            "monitoring.coreos.com/v1/PrometheusRule",
            new Shape(
                    Set.of(
                            "spec.groups[].name",
                            "spec.groups[].interval",
                            "spec.groups[].rules[].alert",
                            "spec.groups[].rules[].record",
                            "spec.groups[].rules[].expr",
                            "spec.groups[].rules[].for",
                            "spec.groups[].rules[].keep_firing_for",
                            "spec.groups[].rules[].labels.*",
                            "spec.groups[].rules[].annotations.*"),
                    Set.of(),
                    Set.of("spec.groups[].name", "spec.groups[].rules[].expr")),
            "postgresql.cnpg.io/v1/Cluster",
            new Shape(
                    Set.of(
                            "spec.affinity.podAntiAffinityType",
                            "spec.bootstrap.initdb.database",
                            "spec.bootstrap.initdb.owner",
                            "spec.bootstrap.recovery.source",
                            "spec.bootstrap.recovery.database",
                            "spec.bootstrap.recovery.owner",
                            "spec.bootstrap.pg_basebackup.source",
                            "spec.bootstrap.pg_basebackup.database",
                            "spec.bootstrap.pg_basebackup.owner",
                            "spec.inheritedMetadata.labels.*",
                            "spec.postgresql.synchronous.method",
                            "spec.postgresql.synchronous.standbyNamesPre[]",
                            "spec.storage.size"),
                    Set.of(
                            "spec.instances",
                            "spec.maxSyncReplicas",
                            "spec.smartShutdownTimeout",
                            "spec.postgresql.synchronous.number"),
                    Set.of("spec.instances", "spec.storage.size")));

    private CustomResources() {}
}
