package io.rowlock.bench.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the cost of new page cache steady in a virtual machine. Such a machine returns free blocks of 2 MiB to its
 * host, and the next write to them costs several times as much. A child process therefore touches memory, and frees all
 * but one page of each MiB. The rest stays with the machine, and the kernel allocates these small blocks first.
 */
public final class WarmMemory implements AutoCloseable {
    private final @Nullable Process holder;

    private WarmMemory(@Nullable Process holder) {
        this.holder = holder;
    }

    /** Warms {@code mebibytes}, but at most half of the available memory. Without a C compiler, it only warns. */
    public static WarmMemory of(long mebibytes) throws IOException {
        if (!CCompiler.isInstalled()) {
            System.err.println("cc is not installed, so memory stays cold. Write costs may vary in a virtual machine.");
            return new WarmMemory(null);
        }
        String size = Long.toString(Math.min(mebibytes, availableMebibytes() / 2));
        Process holder = new ProcessBuilder(CCompiler.build("warm-memory").toString(), size)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (holder.getInputStream().read() < 0) {
            throw new IOException("cannot warm " + size + " MiB of memory");
        }
        return new WarmMemory(holder);
    }

    private static long availableMebibytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/meminfo")).stream()
                .filter(line -> line.startsWith("MemAvailable:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1_024)
                .sum();
    }

    @Override
    public void close() {
        if (holder != null) {
            holder.destroy();
        }
    }
}
