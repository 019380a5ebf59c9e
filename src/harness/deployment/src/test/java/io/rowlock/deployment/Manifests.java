package io.rowlock.deployment;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.rowlock.systemtest.process.CommandResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.yaml.snakeyaml.Yaml;

/** What kustomize makes of one directory: the documents that would be sent to a cluster. */
record Manifests(List<JsonObject> documents) {

    /** What a cluster would say of a document. */
    private interface Rule {
        void check(JsonElement document) throws IOException;
    }

    private static final Map<String, Rule> RULES = new LinkedHashMap<>();

    static {
        rule("v1/Service", V1Service.class, V1Service::validateJsonElement);
        rule("apps/v1/StatefulSet", V1StatefulSet.class, V1StatefulSet::validateJsonElement);
        rule("policy/v1/PodDisruptionBudget", V1PodDisruptionBudget.class, V1PodDisruptionBudget::validateJsonElement);
        rule("networking.k8s.io/v1/NetworkPolicy", V1NetworkPolicy.class, V1NetworkPolicy::validateJsonElement);
        CustomResources.SHAPES.forEach((kind, shape) -> RULES.put(kind, shape::check));
    }

    private static void rule(String kind, Class<?> model, Rule fields) {
        RULES.put(kind, document -> {
            fields.check(document);
            // Types of values show only when they are read.
            Objects.requireNonNull(JSON.getGson().fromJson(document, model));
        });
    }

    static Manifests of(Path directory) {
        String text = CommandResult.of(List.of("kubectl", "kustomize", directory.toString()), "")
                .expectSuccess()
                .out();
        List<JsonObject> documents = new ArrayList<>();
        for (Object document : new Yaml().loadAll(text)) {
            documents.add(JSON.getGson().toJsonTree(document).getAsJsonObject());
        }
        return new Manifests(documents);
    }

    /** The group, version and kind of a document. */
    static String kind(JsonObject document) {
        return document.get("apiVersion").getAsString() + "/"
                + document.get("kind").getAsString();
    }

    /** Fails with what is wrong with a document, as a cluster would refuse it. */
    static void check(JsonObject document) throws IOException {
        Rule rule = RULES.get(kind(document));
        if (rule == null) {
            throw new IllegalArgumentException("nothing is known of a " + kind(document));
        }
        rule.check(document);
    }

    /** Those of one kind, read. */
    <T> List<T> all(String kind, Class<T> model) {
        return documents.stream()
                .filter(document -> kind(document).equals(kind))
                .map(document -> JSON.getGson().fromJson(document, model))
                .toList();
    }

    /** The nodes. */
    V1StatefulSet nodes() {
        return all("apps/v1/StatefulSet", V1StatefulSet.class).stream()
                .filter(set -> "rowlock".equals(set.getMetadata().getName()))
                .findFirst()
                .orElseThrow();
    }

    /** The one that runs the node. */
    static V1Container container(V1StatefulSet nodes) {
        return nodes.getSpec().getTemplate().getSpec().getContainers().get(0);
    }

    List<V1Service> services() {
        return all("v1/Service", V1Service.class);
    }
}
