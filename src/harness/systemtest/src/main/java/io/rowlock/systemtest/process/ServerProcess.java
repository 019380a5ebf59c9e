package io.rowlock.systemtest.process;

import io.rowlock.testkit.tier.Tier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A broker as a child process. It can be started, probed until it serves, stopped or killed, and restarted with the
 * same data and ports. Its output goes to two files that outlive the process. Used by one thread at a time.
 */
public abstract class ServerProcess implements Brokers, AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofMinutes(8);
    /** A benchmark needs the exact time of a start. The safety tier needs the CPU time of the probes more. */
    private static final Duration START_POLL_INTERVAL = Duration.ofMillis(Tier.isSafety() ? 150 : 20);

    private static final Duration STOP_LIMIT = Duration.ofMinutes(3);
    /** Covers a large tree, and the retries while a killed server's children still write into it. */
    private static final Duration DELETE_LIMIT = Duration.ofMinutes(10);

    private static final int TAIL_CHARS = 12_000;

    private final Path home;
    private final Map<String, String> environment = new HashMap<>();
    private @Nullable Process process;

    /** @param home a directory for this server alone, which holds its data and output */
    protected ServerProcess(Path home) {
        this.home = home;
        try {
            Files.createDirectories(home);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create " + home, e);
        }
    }

    /** The command line that runs the server in the foreground. */
    protected abstract List<String> command();

    /** Prepares fresh data for the first start. Does nothing by default. */
    protected void prepare() {}

    /** Stops any processes that the server leaves behind. Does nothing by default. */
    protected void endLeftovers() {}

    /** The port for clients, on 127.0.0.1. */
    public abstract int clientPort();

    /** The directory under which the server stores its partitions. */
    public abstract Path dataDirectory();

    @Override
    public final String bootstrap() {
        return "127.0.0.1:" + clientPort();
    }

    /** Starts the process and returns when it serves; fails with the server's output if it ends or stays silent. */
    public final void start() {
        launch();
        awaitServing();
    }

    /** Sets an environment variable, from the next start on. */
    public final void setEnvironment(String name, String value) {
        environment.put(name, value);
    }

    /** Starts the process and returns at once. */
    public final void launch() {
        if (isAlive()) {
            throw new IllegalStateException("already running");
        }
        prepare();
        try {
            ProcessBuilder builder = new ProcessBuilder(command());
            // Also without Maven, AWS's SDK must not query the machine's metadata service.
            builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
            builder.environment().putAll(environment);
            process = builder.directory(home.toFile())
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            home.resolve("stdout.log").toFile()))
                    .redirectError(ProcessBuilder.Redirect.appendTo(
                            home.resolve("stderr.log").toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + command(), e);
        }
    }

    /** Returns when a launched process serves; fails with its output if it ends or stays silent. */
    public final void awaitServing() {
        try {
            Wait.await("the server serves or ends")
                    .atMost(START_LIMIT)
                    .pollInterval(START_POLL_INTERVAL)
                    .until(() -> !isAlive() || ApiVersionsProbe.isServed(clientPort()));
        } catch (ConditionTimeoutException e) {
            throw new IllegalStateException("does not serve after " + START_LIMIT + "\n" + output(), e);
        }
        if (!isAlive()) {
            throw new IllegalStateException(
                    "ended with exit code " + running().exitValue() + " instead of serving\n" + output());
        }
    }

    /** SIGTERM, and the exit code that followed. */
    public final int stop() {
        terminate();
        return awaitExit(STOP_LIMIT);
    }

    /** SIGTERM, without waiting for what follows. */
    public final void terminate() {
        running().destroy();
    }

    /** SIGKILL; returns when the process is gone. Its own children, if any, live on as they would after a crash. */
    public final void kill() {
        running().destroyForcibly();
        awaitExit(STOP_LIMIT);
    }

    /** Sends SIGSTOP: the process stops running but does not close its connections. */
    public final void pause() {
        Signals.send("STOP", List.of(pid()));
    }

    /** SIGCONT, after {@link #pause}. */
    public final void resume() {
        Signals.send("CONT", List.of(pid()));
    }

    /** Waits until the process ended by itself, and gives its exit code. */
    public final int awaitExit(Duration limit) {
        try {
            if (!running().waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("still running after " + limit + "\n" + output());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the end of a server", e);
        }
        return running().exitValue();
    }

    public final boolean isAlive() {
        return process != null && process.isAlive();
    }

    public final long pid() {
        return running().pid();
    }

    private Process running() {
        if (process == null) {
            throw new IllegalStateException("was never started");
        }
        return process;
    }

    /** The directory of one partition. */
    public final Path partitionDirectory(String topic, int partition) {
        Path directory = dataDirectory().resolve(topic + "-" + partition);
        if (!Files.isDirectory(directory)) {
            throw new IllegalStateException("there is no " + directory);
        }
        return directory;
    }

    /** Everything written to standard output, over all starts. */
    public final String standardOutput() {
        return read("stdout.log");
    }

    /** Everything written to standard error, over all starts. */
    public final String standardError() {
        return read("stderr.log");
    }

    /** The last of both outputs, for a failure message. */
    public final String output() {
        return "--- " + home + " stdout ---\n" + tail(standardOutput()) + "\n--- stderr ---\n" + tail(standardError());
    }

    private String read(String file) {
        Path path = home.resolve(file);
        try {
            return Files.exists(path) ? Files.readString(path, StandardCharsets.UTF_8) : "";
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + path, e);
        }
    }

    private static String tail(String text) {
        return text.substring(Math.max(0, text.length() - TAIL_CHARS));
    }

    /**
     * Ends the process, if it runs, and removes its data unless the data belongs to another server; the output stays.
     */
    @Override
    public final void close() {
        if (isAlive()) {
            kill();
        }
        if (dataDirectory().startsWith(home)) {
            endLeftovers();
            deleteTree(dataDirectory());
        }
    }

    /** Removes a directory and all below it; a directory that is not there is fine. */
    public static void deleteTree(Path directory) {
        Wait.await(directory + " is removed")
                .atMost(DELETE_LIMIT)
                .ignoreExceptionsMatching(e -> e instanceof IOException || e instanceof UncheckedIOException)
                .until(() -> {
                    if (Files.exists(directory)) {
                        try (Stream<Path> all = Files.walk(directory)) {
                            for (Path path :
                                    all.sorted(Comparator.reverseOrder()).toList()) {
                                Files.deleteIfExists(path);
                            }
                        }
                    }
                    return !Files.exists(directory);
                });
    }

    /** Copies a directory and all below it, with owners and permissions, to one that does not exist yet; its parents are made. */
    public static void copyTree(Path from, Path to) {
        try {
            Files.createDirectories(Objects.requireNonNull(to.getParent()));
            int code = new ProcessBuilder("cp", "-a", from.toString(), to.toString())
                    .inheritIO()
                    .start()
                    .waitFor();
            if (code != 0) {
                throw new IllegalStateException("cp ended with " + code);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while files are copied", e);
        }
    }

    /** The path of the java launcher that runs this JVM. */
    public static String java() {
        return java(Path.of(System.getProperty("java.home")));
    }

    /** The path of the launcher of the Java in {@code javaHome}. */
    public static String java(Path javaHome) {
        return javaHome.resolve("bin/java").toString();
    }

    /** The directory given at construction. */
    protected final Path home() {
        return home;
    }
}
