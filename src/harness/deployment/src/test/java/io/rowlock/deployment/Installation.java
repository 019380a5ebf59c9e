package io.rowlock.deployment;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Rowlock in one namespace of a {@link LocalKubernetes}, operated as {@code docs/deploy/kubernetes.md} describes. */
final class Installation implements AutoCloseable {
    private static final String TIMEOUT = "--timeout=8m";

    private final LocalKubernetes cluster;
    private final String namespace;
    private final Path files;

    Installation(LocalKubernetes cluster, String namespace) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.files = Machine.freshDirectory("namespace-" + namespace);
        kubectl("create", "namespace", namespace);
    }

    /** A directory for this installation's own files. */
    Path files() {
        return files;
    }

    String namespace() {
        return namespace;
    }

    String bootstrap() {
        return "rowlock." + namespace + ".svc:9092";
    }

    String kubectl(String... arguments) {
        return cluster.run(command("kubectl", arguments));
    }

    private List<String> command(String program, String... arguments) {
        return Stream.concat(Stream.of(program, "--namespace=" + namespace), Stream.of(arguments))
                .toList();
    }

    /** Runs {@code kubectl}, which may fail. */
    CommandResult tryKubectl(String... arguments) {
        return cluster.attempt(command("kubectl", arguments));
    }

    /** Installs or upgrades the chart, and waits for the nodes. */
    void helm(int nodes, String... options) {
        tryHelm(nodes, options).expectSuccess();
        awaitRollout();
    }

    /** Installs or upgrades the chart, which may fail. */
    CommandResult tryHelm(int nodes, String... options) {
        return cluster.attempt(chart(List.of("upgrade", "--install", TIMEOUT), nodes, options));
    }

    /** Renders the chart without access to the cluster, and applies it with {@code kubectl}. */
    void applyRendered(int nodes, String... options) throws IOException {
        String manifests = cluster.run(chart(List.of("template"), nodes, options));
        kubectl("apply", "--filename=" + Files.writeString(files.resolve("rendered.yaml"), manifests));
    }

    /** The resources let 5 nodes fit on one machine with 2 CPUs. */
    private List<String> chart(List<String> action, int nodes, String... options) {
        List<String> line = new ArrayList<>(command("helm", action.toArray(String[]::new)));
        line.addAll(List.of(
                "rowlock",
                ProjectLayout.root().resolve("kubernetes/chart").toString(),
                "--values=" + ChartTest.OPEN,
                "--set=image.tag=" + PodImages.TAG + ",antiAffinity=preferred,nodes=" + nodes,
                // A stall of the busy machine must not demote a node.
                "--set-string=settings.rowlock\\.broker\\.demotion\\.disk\\.latency\\.ms=0",
                "--set-string=settings.rowlock\\.broker\\.demotion\\.restarts=0",
                "--set=resources.requests.cpu=200m,resources.requests.memory=1Gi,resources.limits.memory=1Gi"));
        line.addAll(List.of(options));
        return line;
    }

    /** Creates a secret from names and values. */
    void createSecret(String name, Map<String, String> data) {
        Stream<String> literals =
                data.entrySet().stream().map(entry -> "--from-literal=" + entry.getKey() + "=" + entry.getValue());
        kubectl(Stream.concat(Stream.of("create", "secret", "generic", name), literals)
                .toArray(String[]::new));
    }

    void createPostgresSecret(String host) {
        createSecret(
                "rowlock-db-app",
                Map.of("host", host, "port", "5432", "dbname", "rowlock", "username", "rowlock", "password", "secret"));
    }

    /** Applies a user's overlay on top of one of the project's, and waits for the nodes. It omits what needs other machines or operators. */
    void apply(Path overlay, int nodes, String... components) throws IOException {
        List<Path> paths = Stream.of(components)
                .map(name -> files.relativize(ProjectLayout.root().resolve("kubernetes/components/" + name)))
                .toList();
        Files.writeString(files.resolve("kustomization.yaml"), """
                resources: [%s]
                components: %s
                images: [{name: rowlock, newTag: %s}]
                replicas: [{name: rowlock, count: %d}]
                patches:
                  - target: {kind: StatefulSet, name: rowlock}
                    patch: |
                      - {op: replace, path: /spec/template/spec/containers/0/resources/requests/cpu, value: 200m}
                      - {op: replace, path: /spec/template/spec/containers/0/resources/requests/memory, value: 1Gi}
                      - {op: add, path: /spec/template/spec/affinity, value: {}}
                  - target: {group: monitoring.coreos.com}
                    patch: '{$patch: delete, kind: Any, metadata: {name: any}}'
                """.formatted(
                        files.relativize(overlay), paths, PodImages.TAG, nodes));
        kubectl("apply", "--kustomize=" + files);
        awaitRollout();
    }

    void awaitRollout() {
        kubectl("rollout", "status", "statefulset/rowlock", TIMEOUT);
    }

    String field(String resource, String path) {
        return kubectl("get", resource, "--ignore-not-found", "--output=jsonpath={" + path + "}");
    }

    /** Runs an action that ends the pod's container, and waits until another container is ready in its place. */
    void replace(String pod, Runnable action) {
        String before = container(pod);
        action.run();
        await(pod + " is ready again", () -> {
            String ready = field("pod/" + pod, ".status.containerStatuses[?(@.ready==true)].containerID");
            return !ready.isEmpty() && !ready.equals(before);
        });
    }

    private String container(String pod) {
        return field("pod/" + pod, ".status.containerStatuses[0].containerID");
    }

    /** Sends SIGKILL. {@code kubectl delete --force} would still send SIGTERM first. */
    void kill(String pod) {
        String id = container(pod).replace("containerd://", "");
        cluster.run(List.of("ctr", "tasks", "kill", "--signal=KILL", id));
    }

    /** Prints a line for each change of a node's pod: its name, a colon, and its exit code if the container has ended. */
    RunningCommand watchExitCodes() {
        return RunningCommand.start(cluster.inside(command(
                "kubectl",
                "get",
                "pods",
                "--watch",
                "--selector=app.kubernetes.io/component=node",
                "--output=jsonpath={.metadata.name}:{.status.containerStatuses[0].state.terminated.exitCode}{'\\n'}")));
    }

    void awaitLog(String pod, String text) {
        await(pod + " logs " + text, () -> kubectl("logs", pod).contains(text));
    }

    String sql(String query) {
        return kubectl("exec", "rowlock-db-0", "--", "psql", "--username=rowlock", "-At", "--command=" + query);
    }

    /** Waits until no replica is outside the ISR, and no reassignment is in progress. */
    void awaitFullIsr() {
        await(
                "all replicas are in the ISR",
                () -> sql("SELECT (SELECT count(*) FROM rowlock.v_under_replicated)"
                                + " + (SELECT count(*) FROM rowlock.v_reassignments)")
                        .equals("0"));
    }

    static void await(String description, Callable<Boolean> condition) {
        Wait.await(description)
                .atMost(Machine.PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(condition);
    }

    /** Prints the pods and events for the test's report, and frees the CPU for the next test. */
    @Override
    public void close() {
        System.out.println(kubectl("get", "pods,events", "--output=wide"));
        kubectl("delete", "statefulsets,deployments,replicasets,jobs", "--all", "--cascade=orphan");
        kubectl("delete", "pods", "--all", "--grace-period=1", TIMEOUT);
    }
}
