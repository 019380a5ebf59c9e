package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1EnvFromSource;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1EnvVarSource;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Computes a container's environment as the kubelet does. */
final class PodEnvironment {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\(([A-Za-z0-9_]+)\\)");
    private static final Pattern LABEL = Pattern.compile("metadata\\.labels\\['(.+)']");

    private PodEnvironment() {}

    /**
     * The variables of a pod. Each may refer to earlier ones, and any other reference stays unexpanded.
     *
     * @param zone the zone label of the pod's machine
     * @param secrets the values of the secrets, by key
     */
    static Map<String, String> of(Manifests manifests, int ordinal, String zone, Map<String, String> secrets) {
        V1StatefulSet nodes = manifests.nodes();
        String name = nodes.getMetadata().getName() + "-" + ordinal;
        Map<String, String> fields =
                Map.of("metadata.name", name, "metadata.namespace", "logs", "status.podIP", "127.0.0.1");
        Map<String, String> labels =
                new HashMap<>(nodes.getSpec().getTemplate().getMetadata().getLabels());
        labels.put("apps.kubernetes.io/pod-index", Integer.toString(ordinal));
        labels.put("topology.kubernetes.io/zone", zone);
        Map<String, String> environment = new LinkedHashMap<>();
        for (V1EnvFromSource source : Manifests.container(nodes).getEnvFrom()) {
            environment.putAll(manifests.all("v1/ConfigMap", V1ConfigMap.class).stream()
                    .filter(map -> map.getMetadata()
                            .getName()
                            .equals(source.getConfigMapRef().getName()))
                    .findFirst()
                    .orElseThrow()
                    .getData());
        }
        for (V1EnvVar variable : Manifests.container(nodes).getEnv()) {
            V1EnvVarSource source = variable.getValueFrom();
            String value;
            if (source == null) {
                value = REFERENCE
                        .matcher(variable.getValue())
                        .replaceAll(found ->
                                Matcher.quoteReplacement(environment.getOrDefault(found.group(1), found.group())));
            } else if (source.getSecretKeyRef() != null) {
                value = secrets.get(source.getSecretKeyRef().getKey());
            } else if (source.getResourceFieldRef() != null) {
                assertThat(source.getResourceFieldRef().getResource()).isEqualTo("requests.cpu");
                Quantity cpu =
                        Manifests.container(nodes).getResources().getRequests().get("cpu");
                value = Objects.requireNonNull(cpu)
                        .getNumber()
                        .setScale(0, RoundingMode.CEILING)
                        .toString();
            } else {
                String path = source.getFieldRef().getFieldPath();
                Matcher label = LABEL.matcher(path);
                value = label.matches() ? labels.getOrDefault(label.group(1), "") : fields.get(path);
            }
            if (value == null) {
                throw new AssertionError("No value for " + variable);
            }
            environment.put(variable.getName(), value);
        }
        return environment;
    }
}
