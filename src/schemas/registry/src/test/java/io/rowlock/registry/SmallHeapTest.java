package io.rowlock.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fuzzes the REST API, the three parsers, the checks and the decoders in a JVM with half the heap of a small node.
 *
 * <p>{@code -Drowlock.schema.pairs=1000} makes the run longer.
 */
@SafetyTier
class SmallHeapTest {

    @Test
    void damagedInputIsRejectedOrWorks(@TempDir Path directory) throws IOException, InterruptedException {
        run(directory, Integer.getInteger("rowlock.schema.pairs", 50), false);
    }

    @Test
    @LongTier
    void theDensestInputFitsIntoTheHeap(@TempDir Path directory) throws IOException, InterruptedException {
        run(directory, 200, true);
    }

    private static void run(Path directory, int damaged, boolean dense) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        HostileRequests.class.getName(),
                        System.getProperty("rowlock.schema.seed", "29"),
                        Integer.toString(damaged),
                        Boolean.toString(dense))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue())
                    .as(new String(Files.readAllBytes(output), StandardCharsets.UTF_8))
                    .isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
