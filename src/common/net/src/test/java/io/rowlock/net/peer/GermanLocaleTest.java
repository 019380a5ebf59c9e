package io.rowlock.net.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.TooManyOpenFilesException;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Real errors of the operating system, in a JVM whose C library speaks German. */
@Timeout(300)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs glibc")
class GermanLocaleTest {

    private static final Path CATALOG = Path.of("/usr/share/locale/de/LC_MESSAGES/libc.mo");
    private static final Path UTF8_LOCALE = Path.of("/usr/lib/locale/C.utf8");

    /** Provokes the errors, and prints how each was classified. */
    static final class Provoker {
        private Provoker() {}

        public static void main(String[] args) throws IOException, InterruptedException {
            TcpPeerNetwork network = new TcpPeerNetwork(Vertx.vertx(), new SystemClock(), 1_000, "test");
            try (Socket notListening = new Socket()) {
                notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                network.connect("127.0.0.1", notListening.getLocalPort(), Duration.ofMinutes(1))
                        .toCompletableFuture()
                        .get();
            } catch (ExecutionException e) {
                boolean refused = e.getCause() instanceof PeerUnreachableException peer && peer.refused();
                System.out.println("refused=" + refused + " " + e);
            }
            Disk disk = new RealDisk();
            try (DiskFile full = disk.openOrCreate(Path.of("/dev/full"))) {
                full.write(0, ByteBuffer.allocate(1));
            } catch (IOException e) {
                System.out.println(e);
            }
            // A class in a directory cannot be loaded without a free file descriptor.
            System.out.println("next: " + TooManyOpenFilesException.class.getName());
            List<DiskFile> open = new ArrayList<>();
            try {
                while (open.size() < 1_000) {
                    open.add(disk.openForRead(CATALOG));
                }
            } catch (IOException e) {
                System.out.println(e);
            }
            Runtime.getRuntime().halt(0);
        }
    }

    @Test
    void errorsAreRecognized(@TempDir Path locales) throws Exception {
        assumeTrue(
                (Files.exists(CATALOG) && Files.exists(UTF8_LOCALE)) || "true".equals(System.getenv("CI")),
                "needs Debian's libc-l10n");
        // glibc chooses the catalog by the locale's name, so no German locale has to be compiled.
        Files.createSymbolicLink(locales.resolve("de_DE.UTF-8"), UTF8_LOCALE);
        ProcessBuilder builder = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        "ulimit -n 500; exec \"$@\"",
                        "sh",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Provoker.class.getName())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("LC_") || name.equals("LANGUAGE"));
        builder.environment().put("LOCPATH", locales.toString());
        builder.environment().put("LANG", "de_DE.UTF-8");
        Process process = builder.start();
        try {
            assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
                    .containsPattern("refused=true .*Verbindungsaufbau abgelehnt")
                    .containsPattern("DiskFullException: .*kein Speicherplatz")
                    .containsPattern("TooManyOpenFilesException: .*Zu viele offene Dateien");
        } finally {
            process.destroyForcibly();
        }
    }
}
