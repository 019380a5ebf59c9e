package io.rowlock.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a program to its end. */
final class Command {
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private Command() {}

    /** Returns the program's output. Throws an exception that includes the output if the program fails. */
    static String run(Path directory, List<String> command) throws IOException, InterruptedException {
        Path log = Files.createTempFile("rowlock-command", ".log");
        try {
            Process process = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                process.getOutputStream().close();
                boolean ended = process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                String output = new String(Files.readAllBytes(log), UTF_8);
                if (ended && process.exitValue() == 0) {
                    return output;
                }
                String failure = ended ? "exited with code " + process.exitValue() : "timed out after " + TIMEOUT;
                throw new IllegalStateException(String.join(" ", command) + " " + failure + ":\n" + output);
            } finally {
                if (process.isAlive()) {
                    process.descendants().forEach(ProcessHandle::destroyForcibly);
                    process.destroyForcibly();
                }
            }
        } finally {
            Files.delete(log);
        }
    }
}
