package io.rowlock.bench.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Adds 2 ms to each sync of a server and its children, as on a cloud disk. Preloads a library to do so (Linux). */
public final class SlowSync {
    private final Path library = CCompiler.build("slow-sync", "-shared", "-fPIC", "-ldl");

    /** Returns the value for {@code LD_PRELOAD}. */
    public String library() {
        return library.toString();
    }

    /** Fails if a process runs without the library. The dynamic linker only warns when it cannot load one. */
    public void checkLoaded(long pid) {
        try {
            if (!Files.readString(Path.of("/proc/" + pid + "/maps"))
                    .contains(library.getFileName().toString())) {
                throw new IllegalStateException("process " + pid + " did not load " + library
                        + ". Set java.io.tmpdir to a directory that all users can execute files in");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the libraries of process " + pid, e);
        }
    }
}
