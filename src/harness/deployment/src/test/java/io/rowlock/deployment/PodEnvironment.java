package io.rowlock.deployment;

import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1EnvVarSource;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the kubelet tells a container of its pod. */
final class PodEnvironment {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\(([A-Za-z0-9_]+)\\)");
    private static final Pattern LABEL = Pattern.compile("metadata\\.labels\\['(.+)']");

    private PodEnvironment() {}

    /**
     * The variables of a pod, in the order in which they are made: each may refer to those before it, and a reference to any other
     * stays as it is.
     *
     * @param zone that the machine is labelled with
     * @param secrets the values of the secrets, by key
     */
    static Map<String, String> of(V1StatefulSet nodes, int ordinal, String zone, Map<String, String> secrets) {
        String name = nodes.getMetadata().getName() + "-" + ordinal;
        Map<String, String> fields = new HashMap<>(Map.of("metadata.name", name, "metadata.namespace", "logs"));
        Map<String, String> labels =
                new HashMap<>(nodes.getSpec().getTemplate().getMetadata().getLabels());
        labels.put("apps.kubernetes.io/pod-index", Integer.toString(ordinal));
        labels.put("topology.kubernetes.io/zone", zone);
        Map<String, String> environment = new LinkedHashMap<>();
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
            } else {
                String path = source.getFieldRef().getFieldPath();
                Matcher label = LABEL.matcher(path);
                value = label.matches() ? labels.getOrDefault(label.group(1), "") : fields.get(path);
            }
            if (value == null) {
                throw new AssertionError("nothing has a value for " + variable);
            }
            environment.put(variable.getName(), value);
        }
        return environment;
    }
}
