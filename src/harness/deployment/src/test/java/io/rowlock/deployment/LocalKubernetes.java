package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A Kubernetes cluster with a real kubelet, run by the script {@code src/test/kubernetes/cluster}. It stops when this JVM exits. The
 * logs of its daemons and pods stay in {@code target/kubernetes/logs}.
 */
final class LocalKubernetes implements AutoCloseable {
    static final Path SCRIPTS = ProjectLayout.root().resolve("src/harness/deployment/src/test/kubernetes");

    private static final Path HOME = ProjectLayout.root().resolve("src/harness/deployment/target/kubernetes");
    private static final String PROGRAMS =
            "helm kubectl kubelet kube-apiserver kube-controller-manager kube-scheduler kube-proxy etcd coredns"
                    + " containerd ctr runc /usr/lib/cni/bridge iptables ip unshare nsenter findmnt pgrep openssl";

    private final Process script;

    private LocalKubernetes(Process script) {
        this.script = script;
    }

    /** Skips the test if this machine cannot run the cluster. */
    static void assumeAvailable() {
        assumeTrue("root".equals(System.getProperty("user.name")), "Only root can run a kubelet");
        List<String> missing = Stream.of(PROGRAMS.split(" "))
                .filter(program -> !Machine.has(program))
                .toList();
        assumeTrue(missing.isEmpty(), "Missing programs: " + missing + ". See docs/contributing/testing.md#kubernetes");
    }

    /** Returns when the kubelet is ready, with the images of {@link PodImages}. */
    static LocalKubernetes start() throws IOException, InterruptedException {
        Files.createDirectories(HOME);
        Path images = HOME.resolve("images.tar");
        Path errors = HOME.resolve("errors.log");
        PodImages.save(images);
        LocalKubernetes cluster = new LocalKubernetes(
                new ProcessBuilder(script("run")).redirectError(errors.toFile()).start());
        boolean started = false;
        try {
            String firstLine = cluster.script.inputReader().readLine();
            assertThat(firstLine).as(Files.readString(errors)).isEqualTo("ready");
            cluster.run(List.of("ctr", "images", "import", images.toString()));
            started = true;
            return cluster;
        } finally {
            Files.delete(images);
            if (!started) {
                cluster.close();
            }
        }
    }

    private static List<String> script(String action) {
        return List.of(SCRIPTS.resolve("cluster").toString(), action, HOME.toString());
    }

    /** Wraps a command line, so that it runs in the cluster's network and uses its DNS server. */
    List<String> inside(List<String> command) {
        List<String> line = new ArrayList<>(script("enter"));
        line.addAll(command);
        return line;
    }

    /** Runs a command inside the cluster, and returns its output. Fails unless the command succeeds. */
    String run(List<String> command) {
        return attempt(command).expectSuccess().out().strip();
    }

    /** Runs a command inside the cluster, which may fail. */
    CommandResult attempt(List<String> command) {
        return CommandResult.of(inside(command), "", Machine.PATIENCE);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        script.getOutputStream().close();
        assertThat(script.waitFor())
                .as("Exit code of the cluster. See " + HOME.resolve("errors.log"))
                .isZero();
    }
}
