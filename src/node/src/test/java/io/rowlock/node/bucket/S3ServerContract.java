package io.rowlock.node.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.ports.objects.ObjectStore;
import io.rowlock.testkit.s3.S3Server;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The contract on a real S3 server, and the errors that such a server causes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class S3ServerContract extends ObjectStoreContract {

    private @Nullable S3Server server;
    private String endpoint = "";
    private int opened;

    abstract S3Server start(Path directory) throws IOException;

    /** Leaves nothing for the SDK to look up. */
    static BucketSettings settings(String url, String endpoint, String accessKey, String secretKey) {
        System.setProperty("aws.disableEc2Metadata", "true");
        return new BucketSettings(
                url, endpoint, S3Server.REGION, accessKey, secretKey, Duration.ofMinutes(5), Duration.ofDays(1));
    }

    @BeforeAll
    void startServer(@TempDir Path directory) throws IOException {
        S3Server started = start(directory);
        server = started;
        endpoint = started.endpoint();
    }

    @AfterAll
    void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    ObjectStore open() {
        return open("s3://" + S3Server.BUCKET + "/my_tests/n=" + ++opened, S3Server.ACCESS_KEY, S3Server.SECRET_KEY);
    }

    private ObjectStore open(String url, String accessKey, String secretKey) {
        return ObjectStores.open(settings(url, endpoint, accessKey, secretKey));
    }

    private static void assertEveryCallFails(ObjectStore failing, String remedy) {
        List<ThrowingCallable> calls = List.of(
                () -> failing.get("key", 0, 1),
                () -> failing.list("", ""),
                () -> failing.put("key", parts("x")),
                () -> failing.put("key", List.of(new byte[8 << 20])),
                () -> failing.delete(List.of("key")));
        try (failing) {
            assertThat(calls)
                    .allSatisfy(call -> assertThatThrownBy(call)
                            .isExactlyInstanceOf(IOException.class)
                            .hasNoCause()
                            .hasMessageContainingAll(failing.location(), remedy)
                            .hasMessageNotContainingAny(S3Server.ACCESS_KEY, S3Server.SECRET_KEY));
        }
    }

    @Test
    void aMissingBucketIsNoMissingObject() {
        assertEveryCallFails(open("s3://missing/prefix", S3Server.ACCESS_KEY, S3Server.SECRET_KEY), "exist");
    }

    @Test
    void wrongKeysAreNamedButNotRepeated() {
        String url = store.location();
        assertEveryCallFails(open(url, S3Server.ACCESS_KEY, S3Server.SECRET_KEY + "0"), "secret-key");
        assertEveryCallFails(open(url, S3Server.ACCESS_KEY + "0", S3Server.SECRET_KEY), "access-key");
    }

    @Test
    void aPrefixIsOptional() throws IOException {
        try (ObjectStore whole = open("s3://" + S3Server.BUCKET, S3Server.ACCESS_KEY, S3Server.SECRET_KEY)) {
            whole.put("cluster-a/key", parts("x"));

            assertThat(whole.list("", "cluster-")).startsWith("cluster-a/key");
            assertThat(store.list("", "")).isEmpty();
        }
    }
}
