package io.rowlock.bench.machine;

import io.rowlock.systemtest.process.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Callable;

/** Limits the disk throughput of servers for some time, as a cloud volume does. Preloads a library to do so (Linux). */
public final class LimitedDisk {
    /** The throughput that the cheapest volumes of the large clouds have. */
    public static final int MEGABYTES_PER_SECOND = 125;

    private final Path library = CCompiler.build("limited-disk", "-shared", "-fPIC", "-ldl");
    private final Path limit = Files.write(Files.createTempFile("limited-disk", ""), new byte[1]);

    public LimitedDisk() throws IOException {
        limit.toFile().deleteOnExit();
    }

    /** Call it before the server starts. */
    public void applyTo(ServerProcess server) {
        server.setEnvironment("LD_PRELOAD", library.toString());
        server.setEnvironment("LIMITED_DISK", limit.toString());
    }

    /** Runs {@code work} while the limit applies. */
    public <T> T during(Callable<T> work) throws Exception {
        set(MEGABYTES_PER_SECOND);
        try {
            return work.call();
        } finally {
            set(0);
        }
    }

    /** Does not truncate the file, because the servers have mapped it. */
    private void set(int megabytesPerSecond) throws IOException {
        Files.write(limit, new byte[] {(byte) megabytesPerSecond}, StandardOpenOption.WRITE);
    }
}
