package io.rowlock.testkit.s3;

import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** An S3 server in a process of its own, with one bucket and one key that may use it. All its ports are on loopback. */
public abstract class S3Server implements AutoCloseable {

    public static final String BUCKET = "rowlock";
    public static final String REGION = "us-east-1";

    /** In the form that Garage requires. */
    public static final String ACCESS_KEY = "GK0123456789abcdef01234567";

    public static final String SECRET_KEY = "5ec2e7".repeat(10) + "5ec2";

    static final String HOST = "127.0.0.1";

    final Path directory;
    final int port;
    private final Thread killer = new Thread(this::kill);
    private volatile @Nullable Process process;

    S3Server(Path directory, int port) throws IOException {
        this.directory = Files.createDirectories(directory.toAbsolutePath());
        this.port = port;
    }

    /** Finds a program on the path, or where {@code .ci/run} installs it. Skips the test if it is missing, and fails on CI. */
    static String find(String program, String condaPackage) {
        if (RequiredTool.isOnPath(program)) {
            return program;
        }
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        Path home = Path.of(cache, "rowlock", condaPackage);
        Path file = home.resolve("bin").resolve(program);
        RequiredTool.isThere(
                Files.isExecutable(file), program, "micromamba create -p " + home + " -c conda-forge " + condaPackage);
        return file.toString();
    }

    public long pid() {
        return Objects.requireNonNull(process).pid();
    }

    public String endpoint() {
        return "http://" + HOST + ":" + port;
    }

    /** The value of {@code rowlock.object-storage.url}. Append a slash and a name for a separate prefix. */
    public String url() {
        return "s3://" + BUCKET + "/backups";
    }

    /** The settings with which a node uses the bucket. They leave nothing for AWS's SDK to look up. */
    public Map<String, String> nodeSettings() {
        return Map.of(
                "rowlock.object-storage.url", url(),
                "rowlock.object-storage.endpoint", endpoint(),
                "rowlock.object-storage.region", REGION,
                "rowlock.object-storage.access-key", ACCESS_KEY,
                "rowlock.object-storage.secret-key", SECRET_KEY);
    }

    /** Starts the process, waits until it listens, and runs the set-up. Kills it if one of them fails. */
    void launch(List<String> command, Map<String, String> environment, Callable<Boolean> setUp) throws IOException {
        Process started = start(command, environment);
        process = started;
        Runtime.getRuntime().addShutdownHook(killer);
        try {
            Wait.until(command.get(0) + " is ready", () -> {
                if (!started.isAlive()) {
                    throw new IOException("The server exited with code " + started.exitValue());
                }
                return listens() && setUp.call();
            });
        } catch (Exception e) {
            close();
            throw new IOException("Cannot start " + command + ":\n" + log(), e);
        }
    }

    /** Passes on no variables, so that the program uses neither a proxy nor the user's own settings. */
    Process start(List<String> command, Map<String, String> environment) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile()));
        builder.environment().clear();
        builder.environment().put("HOME", directory.toString());
        builder.environment().put("TMPDIR", directory.toString());
        builder.environment().putAll(environment);
        Process started = builder.start();
        started.getOutputStream().close();
        return started;
    }

    private boolean listens() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (ConnectException notYet) {
            return false;
        }
    }

    private Path logFile() {
        return directory.resolve("server.log");
    }

    /** The server's output so far. */
    public String log() {
        try {
            return Files.readString(logFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void kill() {
        Process running = process;
        if (running != null) {
            Wait.result(running.destroyForcibly().onExit());
        }
    }

    /** Kills the server. */
    @Override
    public void close() {
        kill();
        Runtime.getRuntime().removeShutdownHook(killer);
    }
}
