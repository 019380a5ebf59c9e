package io.rowlock.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A started program. Closing it kills the program and its descendants. */
final class Command implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private final String line;
    private final Path log;
    private final Process process;

    Command(Path directory, Map<String, String> environment, List<String> command) throws IOException {
        line = String.join(" ", command);
        log = Files.createTempFile("rowlock-command", ".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        process = builder.start();
    }

    /** Runs a program to its end, and returns its output. Throws an exception that includes the output if it fails. */
    static String run(Path directory, List<String> command) throws IOException, InterruptedException {
        try (Command started = new Command(directory, Map.of(), command)) {
            return started.awaitSuccess();
        }
    }

    /** Returns the program's output when it has ended. */
    String awaitSuccess() throws IOException, InterruptedException {
        process.getOutputStream().close();
        boolean ended = process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        if (ended && process.exitValue() == 0) {
            return output();
        }
        String failure = ended ? "exited with code " + process.exitValue() : "timed out after " + TIMEOUT;
        throw new IllegalStateException(line + " " + failure + ":\n" + output());
    }

    /** Returns the output so far. */
    String output() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Signals the program and its descendants, as Ctrl-C does, and waits until all have ended. */
    void stop() {
        List<ProcessHandle> processes = processes();
        processes.forEach(ProcessHandle::destroy);
        Wait.until(line + " has stopped", () -> processes.stream().noneMatch(ProcessHandle::isAlive));
    }

    /** Ends only the program itself, as kill -9 does. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    private List<ProcessHandle> processes() {
        return process.isAlive()
                ? Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                        .toList()
                : List.of();
    }

    @Override
    public void close() throws IOException {
        processes().forEach(ProcessHandle::destroyForcibly);
        Files.delete(log);
    }
}
