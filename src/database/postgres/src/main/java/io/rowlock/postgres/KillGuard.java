package io.rowlock.postgres;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** A shell that cleans up if this process ends without closing the guard, as after {@code kill -9}. It waits for the end of a pipe. */
public final class KillGuard implements AutoCloseable {

    /** In a session of its own, the shell also survives a signal to the whole process group. */
    private static final String DETACH = "command -v setsid > /dev/null && exec setsid \"$@\"; exec \"$@\"";

    private final Process shell;

    private KillGuard(String script, Path file) throws IOException {
        String sh = PostgresCommand.SHELL;
        shell = PostgresCommand.builder(List.of(
                        sh,
                        "-c",
                        DETACH,
                        "sh",
                        sh,
                        "-c",
                        "read -r released && exit; " + script,
                        "sh",
                        file.toAbsolutePath().toString()))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Deletes a file. */
    public static KillGuard deleting(Path file) throws IOException {
        return new KillGuard("rm -f \"$1\"", file);
    }

    /** Stops the server that runs on the data, or is about to write its process id. The data must have no stale {@code postmaster.pid}. */
    static KillGuard stopping(PostgresHome home) throws IOException {
        return new KillGuard(
                "for try in 1 2 3 4 5; do read -r pid < \"$1\" && kill -s INT \"$pid\" && exit; sleep 1; done",
                PostmasterFile.in(home.data()));
    }

    @Override
    public void close() {
        try (OutputStream pipe = shell.getOutputStream()) {
            if (shell.isAlive()) {
                pipe.write('\n');
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot release the shell with process id " + shell.pid(), e);
        }
    }
}
