package io.rowlock.deployment;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Ingress;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1ValidatingAdmissionPolicy;
import io.kubernetes.client.openapi.models.V1ValidatingAdmissionPolicyBinding;
import io.rowlock.systemtest.process.CommandResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.yaml.snakeyaml.Yaml;

/** The documents that Kustomize or Helm would send to a cluster. */
record Manifests(List<JsonObject> documents) {

    /** Validates a document of one kind. */
    private interface Rule {
        void check(JsonElement document) throws IOException;
    }

    private static final Map<String, Rule> RULES = new LinkedHashMap<>();

    static {
        rule("v1/ConfigMap", V1ConfigMap.class, V1ConfigMap::validateJsonElement);
        rule("v1/Secret", V1Secret.class, V1Secret::validateJsonElement);
        rule("v1/Service", V1Service.class, V1Service::validateJsonElement);
        rule("apps/v1/StatefulSet", V1StatefulSet.class, V1StatefulSet::validateJsonElement);
        rule("batch/v1/Job", V1Job.class, V1Job::validateJsonElement);
        rule(
                "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy",
                V1ValidatingAdmissionPolicy.class,
                V1ValidatingAdmissionPolicy::validateJsonElement);
        rule(
                "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding",
                V1ValidatingAdmissionPolicyBinding.class,
                V1ValidatingAdmissionPolicyBinding::validateJsonElement);
        rule("policy/v1/PodDisruptionBudget", V1PodDisruptionBudget.class, V1PodDisruptionBudget::validateJsonElement);
        rule("networking.k8s.io/v1/NetworkPolicy", V1NetworkPolicy.class, V1NetworkPolicy::validateJsonElement);
        rule("networking.k8s.io/v1/Ingress", V1Ingress.class, V1Ingress::validateJsonElement);
        CustomResources.SHAPES.forEach((kind, shape) -> RULES.put(kind, shape::check));
    }

    private static void rule(String kind, Class<?> model, Rule fields) {
        RULES.put(kind, document -> {
            fields.check(document);
            // Only deserialization checks the types of values.
            Objects.requireNonNull(JSON.getGson().fromJson(document, model));
        });
    }

    /** Builds a Kustomize overlay. */
    static Manifests of(Path directory) {
        return parse(CommandResult.of(List.of("kubectl", "kustomize", directory.toString()), "")
                .expectSuccess()
                .out());
    }

    static Manifests parse(String text) {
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

    /** Fails if a document has an unknown field, a value of the wrong type, or lacks a required field. */
    static void check(JsonObject document) throws IOException {
        Rule rule = RULES.get(kind(document));
        if (rule == null) {
            throw new IllegalArgumentException("No validation rule for " + kind(document));
        }
        rule.check(document);
    }

    /** The documents of one kind. */
    <T> List<T> all(String kind, Class<T> model) {
        return documents.stream()
                .filter(document -> kind(document).equals(kind))
                .map(document -> JSON.getGson().fromJson(document, model))
                .toList();
    }

    /** The StatefulSet of the nodes. */
    V1StatefulSet nodes() {
        return all("apps/v1/StatefulSet", V1StatefulSet.class).stream()
                .filter(set -> "rowlock".equals(set.getMetadata().getName()))
                .findFirst()
                .orElseThrow();
    }

    /** The node's container. */
    static V1Container container(V1StatefulSet nodes) {
        return nodes.getSpec().getTemplate().getSpec().getContainers().get(0);
    }

    List<V1Service> services() {
        return all("v1/Service", V1Service.class);
    }
}
