package io.rowlock.deployment;

import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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

    /** Installs or upgrades the chart, and waits for the nodes. The CPU request lets 4 nodes fit on 2 CPUs. */
    void helm(int nodes) {
        cluster.run(command(
                "helm",
                "upgrade",
                "--install",
                "rowlock",
                ProjectLayout.root().resolve("kubernetes/chart").toString(),
                "--set=image.tag=" + PodImages.TAG + ",resources.requests.cpu=200m,nodes=" + nodes));
        awaitRollout();
    }

    /** Applies a user's overlay on top of one of the project's, and waits for the nodes. */
    void apply(Path overlay, int nodes) throws IOException {
        Files.writeString(
                files.resolve("kustomization.yaml"), """
                resources: [%s]
                images: [{name: rowlock, newTag: %s}]
                replicas: [{name: rowlock, count: %d}]
                patches:
                  - target: {kind: StatefulSet, name: rowlock}
                    patch: |
                      - {op: replace, path: /spec/template/spec/containers/0/resources/requests/cpu, value: 200m}
                """.formatted(files.relativize(overlay), PodImages.TAG, nodes));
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

    /** Returns the plan that Kafka's tool proposes for one topic. */
    String proposePlan(String topic, String nodeIds) throws IOException {
        Path topics = Files.writeString(
                files.resolve("topics.json"), "{\"version\": 1, \"topics\": [{\"topic\": \"" + topic + "\"}]}");
        String output = reassignTool("--generate", "--topics-to-move-json-file=" + topics, "--broker-list=" + nodeIds);
        return output.substring(output.lastIndexOf('\n') + 1);
    }

    /** Runs a reassignment to its end. */
    void reassign(String plan) throws IOException {
        reassignTool("--execute", "--reassignment-json-file=" + Files.writeString(files.resolve("plan.json"), plan));
        awaitFullIsr();
    }

    private String reassignTool(String... arguments) {
        Stream<String> tool = Stream.of(
                ServerProcess.java(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                ProjectLayout.kafkaClassPath(),
                "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
                "--bootstrap-server=" + bootstrap());
        return cluster.run(Stream.concat(tool, Stream.of(arguments)).toList());
    }

    private static void await(String description, Callable<Boolean> condition) {
        Wait.await(description)
                .atMost(Machine.PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(condition);
    }

    /** Prints the pods and events for the test's report, and frees the CPU for the next test. */
    @Override
    public void close() {
        System.out.println(kubectl("get", "pods,events", "--output=wide"));
        kubectl("delete", "statefulsets", "--all", "--cascade=orphan");
        kubectl("delete", "pods", "--all", "--grace-period=1", TIMEOUT);
    }
}
