package io.rowlock.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.s3.S3Server;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Starts a node with the buckets of docs/manage/backup-and-restore.md#set-up-a-bucket. */
@SafetyTier
class BucketSetupTest {

    private static final String PREFIX = "rowlock.object-storage.";

    @Test
    @Timeout(300)
    void aNodeServesWhileItsBucketIsUnreachable() {
        try (RowlockProcess node = TestServers.node("unreachable-bucket", unreachableBucket())) {
            node.start();
            Wait.until("the node names the setting", () -> node.output().contains("Check " + PREFIX + "endpoint"));
            node.stop();

            assertThat(node.output()).doesNotContain(S3Server.ACCESS_KEY, S3Server.SECRET_KEY, "ERROR");
        }
    }

    @Test
    @Timeout(300)
    void theRootLevelDebugPrintsNoKey() {
        Map<String, String> settings = new HashMap<>(unreachableBucket());
        settings.put("quarkus.log.level", "DEBUG");
        try (RowlockProcess node = TestServers.node("debugged-bucket", settings)) {
            node.start();
            Wait.until("the node has sent a request", () -> node.output().contains("Check " + PREFIX + "endpoint"));
            node.stop();

            assertThat(node.output())
                    .contains("DEBUG")
                    .doesNotContain(S3Server.ACCESS_KEY, S3Server.SECRET_KEY, "AWS4-HMAC");
        }
    }

    private static Map<String, String> unreachableBucket() {
        return Map.of(
                PREFIX + "url", "s3://logs/production",
                PREFIX + "endpoint", "http://127.0.0.1:" + FreePorts.take(),
                PREFIX + "region", S3Server.REGION,
                PREFIX + "access-key", S3Server.ACCESS_KEY,
                PREFIX + "secret-key", S3Server.SECRET_KEY);
    }

    @Test
    @Timeout(300)
    void aDirectoryNeedsNoSdkAndIsNotRecreatedWhenItsVolumeIsMissing() throws IOException {
        Path home = Files.createDirectories(TestServers.freshHome("directory-bucket"));
        Path bucket = home.resolve("volume/rowlock");
        Path classes = home.resolve("classes.log");
        Map<String, String> settings =
                Map.of(PREFIX + "url", bucket.toUri().toString(), PREFIX + "backup-interval", "1s");
        try (RowlockProcess node = TestServers.node("directory-node", settings, "-Xlog:class+load:file=" + classes)) {
            node.start();
            // The third manifest follows the publication of the second.
            Wait.until("the node has published a manifest", () -> manifestsIn(bucket) >= 3);
            node.stop();
            try (Stream<String> loaded = Files.lines(classes)) {
                assertThat(loaded.filter(line -> line.matches(".* (software\\.amazon|\\S+DirectoryObjectStore ).*")))
                        .singleElement()
                        .asString()
                        .contains("DirectoryObjectStore");
            }

            Files.move(home.resolve("volume"), home.resolve("unmounted"));
            node.start();
            Wait.until(
                    "the node reports the missing volume", () -> node.output().contains("Mount its volume"));
            assertThat(home.resolve("volume")).doesNotExist();
        }
    }

    private static long manifestsIn(Path bucket) throws IOException {
        if (!Files.exists(bucket)) {
            return 0;
        }
        try (Stream<Path> entries = Files.list(bucket)) {
            Path manifests = entries.map(entry -> entry.resolve("manifests"))
                    .filter(Files::isDirectory)
                    .findFirst()
                    .orElse(null);
            if (manifests == null) {
                return 0;
            }
            try (Stream<Path> files = Files.list(manifests)) {
                return files.count();
            }
        }
    }
}
