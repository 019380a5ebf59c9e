package io.rowlock.node.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.internal.OutOfDirectMemoryError;
import io.rowlock.net.BoundedLog;
import io.rowlock.ports.SystemClock;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case is a JVM of its own. */
@SafetyTier
class OutOfMemoryExitTest {

    private static final int SURVIVED = 42;

    @ParameterizedTest
    @CsvSource({
        "ignored, -XX:+UseSerialGC, 1, out of heap memory",
        "ignored, -XX:+UseG1GC, 1, out of heap memory",
        "uncaught, -XX:+UseSerialGC, 1, out of heap memory",
        "logged, -XX:+UseSerialGC, 1, out of heap memory",
        "direct, -XX:+UseSerialGC, 1, out of direct memory",
        "netty, -XX:+UseSerialGC, 1, out of direct memory",
        "harmless, -XX:SoftRefLRUPolicyMSPerMB=0, 42, exceeds VM limit"
    })
    void exitsOnlyIfMemoryIsExhausted(String failure, String option, int code, String message, @TempDir Path directory)
            throws Exception {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx16m",
                        option,
                        "-cp",
                        classPath(),
                        Failing.class.getName(),
                        failure)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(Files.readString(output, UTF_8)).contains(message);
            assertThat(process.exitValue()).isEqualTo(code);
        } finally {
            process.destroyForcibly();
        }
    }

    /** The whole class path of the tests would need more heap than the process has. */
    private static String classPath() throws URISyntaxException {
        List<String> entries = new ArrayList<>();
        for (Class<?> type : List.of(
                Failing.class,
                OutOfMemoryExit.class,
                BoundedLog.class,
                SystemClock.class,
                PooledByteBufAllocator.class,
                OutOfDirectMemoryError.class)) {
            entries.add(Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        }
        return String.join(File.pathSeparator, entries);
    }

    /** A process that fails as its argument says. */
    static final class Failing {

        @SuppressWarnings("JdkObsolete") // An array would fail to grow while much of the heap is free.
        private static final List<Object> KEPT = new LinkedList<>();

        private Failing() {}

        public static void main(String... arguments) throws InterruptedException {
            OutOfMemoryExit.install();
            switch (arguments[0]) {
                case "ignored" -> fillHeapAndWait();
                case "uncaught" -> {
                    Thread thread = new Thread(() -> KEPT.add(new byte[32 << 20]));
                    thread.start();
                    thread.join();
                }
                case "logged" -> log(() -> new byte[32 << 20]);
                case "direct" -> log(() -> ByteBuffer.allocateDirect(32 << 20));
                case "netty" -> log(() -> PooledByteBufAllocator.DEFAULT.directBuffer(32 << 20));
                default -> {
                    log(() -> new byte[Integer.MAX_VALUE]);
                    System.gc();
                    System.gc();
                }
            }
            System.exit(SURVIVED);
        }

        /** Logs at a disabled level and beyond the log's limit, as for a failed connection during a flood. */
        private static void log(Supplier<Object> allocation) {
            try {
                KEPT.add(allocation.get());
            } catch (OutOfMemoryError e) {
                new BoundedLog(System.getLogger("test"), new SystemClock(), 0, Duration.ofHours(1))
                        .log(System.Logger.Level.DEBUG, () -> "A request failed", new CompletionException(e));
            }
        }

        private static void fillHeapAndWait() {
            LockSupport.parkNanos(1);
            while (true) {
                try {
                    KEPT.add(new byte[1024]);
                } catch (OutOfMemoryError e) {
                    LockSupport.parkNanos(100_000_000);
                }
            }
        }
    }
}
