package io.rowlock.bench.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Slows the disk of a server and its children down, as a cloud does (Linux). */
public final class PreloadedLibrary {
    private final Path library;

    private PreloadedLibrary(String name) {
        this.library = CCompiler.build(name, "-shared", "-fPIC", "-ldl");
    }

    /** Adds 2 ms to each sync. */
    public static PreloadedLibrary slowSync() {
        return new PreloadedLibrary("slow-sync");
    }

    /** Limits each process's writes to 125 MB/s. */
    public static PreloadedLibrary limitedVolume() {
        return new PreloadedLibrary("limited-volume");
    }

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
