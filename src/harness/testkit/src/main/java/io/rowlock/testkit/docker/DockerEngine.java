package io.rowlock.testkit.docker;

import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A private Docker engine for tests. Its images are not visible elsewhere, and it does not change the machine's
 * network. It needs root and Debian's package {@code docker.io}. Used by one thread.
 */
public final class DockerEngine implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Path run;
    private final Process daemon;

    private DockerEngine(Path run, Process daemon) {
        this.run = run;
        this.daemon = daemon;
    }

    /** @param data keeps its images for the next one that is started there; containers and volumes are gone then */
    public static DockerEngine start(Path data) throws NoDockerException {
        if (!isInstalled("dockerd") || !isInstalled("docker")) {
            throw new NoDockerException("no Docker engine is installed (Debian: apt-get install docker.io)");
        }
        if (!"root".equals(System.getProperty("user.name"))) {
            throw new NoDockerException("only root can start a Docker engine");
        }
        DockerEngine engine;
        try {
            engine = launch(data);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start a Docker engine", e);
        }
        if (!engine.settles()) {
            String said = engine.said();
            engine.close();
            throw new NoDockerException("a Docker engine cannot run here: " + said);
        }
        try {
            engine.remove(engine.docker("ps", "--all", "--quiet"), "rm", "--force");
            engine.remove(engine.docker("volume", "ls", "--quiet"), "volume", "rm");
        } catch (RuntimeException e) {
            // A daemon that stays would keep the next one from using its data.
            engine.close();
            throw e;
        }
        return engine;
    }

    private static boolean isInstalled(String program) {
        return Program.run(List.of("sh", "-c", "command -v \"$1\"", "has", program))
                        .exitCode()
                == 0;
    }

    private static DockerEngine launch(Path data) throws IOException {
        // The names of sockets may not be long.
        Path run = Files.createTempDirectory("rowlock-docker");
        List<String> command = List.of(
                "dockerd",
                "--bridge=none",
                "--iptables=false",
                "--ip6tables=false",
                "--data-root=" + data,
                "--exec-root=" + run.resolve("exec"),
                "--pidfile=" + run.resolve("pid"),
                "--host=" + address(run));
        return new DockerEngine(run, Program.start(command, run.resolve("out"), run.resolve("err")));
    }

    /** Whether the engine responds. Waits until that is certain either way. */
    private boolean settles() {
        try {
            Wait.await("the Docker engine responds or exits")
                    .atMost(START_LIMIT)
                    .pollInterval(PAUSE)
                    .until(() ->
                            !daemon.isAlive() || Program.run(command("version")).exitCode() == 0);
            return daemon.isAlive();
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }

    private String said() {
        try {
            List<String> lines = Files.readAllLines(run.resolve("err"));
            return lines.isEmpty() ? "" : lines.get(lines.size() - 1);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read what the Docker engine said", e);
        }
    }

    private void remove(String all, String... command) {
        if (!all.isEmpty()) {
            docker(Stream.concat(Stream.of(command), all.lines()).toArray(String[]::new));
        }
    }

    private static String address(Path run) {
        return "unix://" + run.resolve("socket");
    }

    /** As {@code DOCKER_HOST} has it. */
    public String address() {
        return address(run);
    }

    private List<String> command(String... arguments) {
        // Debian's engine lacks the builder that newer clients use by default.
        List<String> command = new ArrayList<>(List.of("env", "DOCKER_BUILDKIT=0", "docker", "--host=" + address()));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Runs a {@code docker} command that must succeed, and returns its output without the line ending. */
    public String docker(String... arguments) {
        return Program.output(command(arguments));
    }

    /**
     * Makes sure that there is an image, and that it runs: where images cannot be unpacked or containers are forbidden,
     * as inside others, an engine still responds.
     *
     * @param program prints the archive of the image's file system, with {@code arguments}; not called where the image
     *     is there
     * @param changes further image settings, as in a Dockerfile
     */
    public void provide(String image, Path program, List<String> arguments, List<String> changes)
            throws NoDockerException {
        if (docker("images", "--quiet", image).isEmpty()) {
            List<String> line =
                    new ArrayList<>(List.of("bash", "-o", "pipefail", "-c", "\"${@:2:$1}\" | \"${@:2+$1}\""));
            line.addAll(List.of("provide", Integer.toString(1 + arguments.size()), program.toString()));
            line.addAll(arguments);
            line.addAll(command("import"));
            changes.forEach(change -> line.add("--change=" + change));
            line.addAll(List.of("-", image));
            Program imported = Program.run(line);
            if (imported.exitCode() != 0) {
                throw new NoDockerException("no image can be made here: " + imported.err());
            }
        }
        Program tried = Program.run(command("run", "--rm", "--network=none", "--entrypoint=true", image));
        if (tried.exitCode() != 0) {
            throw new NoDockerException("no container can run here: " + tried.err());
        }
    }

    @Override
    public void close() {
        daemon.destroy();
        Program.end(daemon, List.of("dockerd"));
        // A container in the machine's own network leaves this mounted. Should it stay so, the directory cannot be
        // removed.
        var unused =
                Program.run(List.of("umount", run.resolve("exec/netns/default").toString()));
        try (Stream<Path> all = Files.walk(run)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + run, e);
        }
    }
}
