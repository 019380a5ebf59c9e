package io.rowlock.systemtest.year;

import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An application under a supervisor, which restarts it after an exit or a failed liveness check. For one thread. */
final class Service {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    final String name;
    final List<Subscriber> subscribers;
    private final Supplier<RunningCommand> launcher;
    private final @Nullable URI liveness;
    private final Path log;
    private @Nullable RunningCommand process;

    /** @param home receives the output of all runs */
    Service(
            String name,
            Path home,
            List<Subscriber> subscribers,
            @Nullable URI liveness,
            Supplier<RunningCommand> launcher) {
        this.name = name;
        this.log = home.resolve(name + ".log");
        this.subscribers = subscribers;
        this.liveness = liveness;
        this.launcher = launcher;
    }

    /** Does nothing if it is running. */
    void start() {
        if (process == null) {
            process = launcher.get();
        }
    }

    /** Sends SIGTERM, without waiting. */
    void terminate() {
        if (process != null && process.isAlive()) {
            ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroy);
        }
    }

    void kill() throws IOException {
        if (process != null) {
            process.kill();
        }
        awaitExit();
    }

    void awaitExit() throws IOException {
        RunningCommand stopping = process;
        process = null;
        if (stopping != null) {
            try (stopping) {
                try {
                    Wait.until(name + " exits", () -> !stopping.isAlive());
                } finally {
                    Files.writeString(log, stopping.toString(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                }
            }
        }
    }

    void stop() throws IOException {
        terminate();
        awaitExit();
    }

    void supervise() throws IOException, InterruptedException {
        if (process != null && (!process.isAlive() || health().contains("\"DOWN\""))) {
            stop();
            start();
        }
    }

    /** The response of the liveness check, or why there is none. */
    String health() throws InterruptedException {
        try {
            return liveness == null
                    ? "no check"
                    : HTTP.send(
                                    HttpRequest.newBuilder(liveness)
                                            .timeout(Wait.TIMEOUT)
                                            .build(),
                                    HttpResponse.BodyHandlers.ofString())
                            .body();
        } catch (IOException starting) {
            return starting.toString();
        }
    }

    /** The output of the current run. */
    String output() {
        return String.valueOf(process);
    }
}
