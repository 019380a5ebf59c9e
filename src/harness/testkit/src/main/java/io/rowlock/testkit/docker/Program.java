package io.rowlock.testkit.docker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The exit code and output of a local program. */
record Program(int exitCode, String out, String err) {

    private static final Duration LIMIT = Duration.ofMinutes(8);

    /** Runs it to its end, without input. */
    static Program run(List<String> command) {
        try {
            Path out = Files.createTempFile("rowlock-docker", ".out");
            Path err = Files.createTempFile("rowlock-docker", ".err");
            try {
                int exitCode = end(start(command, out, err), command);
                return new Program(exitCode, Files.readString(out).strip(), Files.readString(err));
            } finally {
                Files.delete(out);
                Files.delete(err);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run " + command, e);
        }
    }

    /** Starts it without input, and returns at once. */
    static Process start(List<String> command, Path out, Path err) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        process.getOutputStream().close();
        return process;
    }

    /** The exit code, once it has one. */
    static int end(Process process, List<String> command) {
        try {
            if (process.waitFor(LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
                return process.exitValue();
            }
            throw new IllegalStateException("still running after " + LIMIT + ": " + command);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for " + command, e);
        } finally {
            process.destroyForcibly();
        }
    }

    /** The program's output, if it succeeded. */
    static String output(List<String> command) {
        Program ended = run(command);
        if (ended.exitCode != 0) {
            throw new IllegalStateException(
                    String.join(" ", command) + "\nexit code " + ended.exitCode + "\n" + ended.out + "\n" + ended.err);
        }
        return ended.out;
    }
}
