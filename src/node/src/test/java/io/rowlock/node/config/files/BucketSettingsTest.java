package io.rowlock.node.config.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.node.bucket.BucketSettings;
import io.rowlock.node.bucket.BucketUrl;
import io.rowlock.node.bucket.ObjectStores;
import io.rowlock.ports.settings.InvalidConfigException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings below {@code rowlock.object-storage}. No test here sends a request. */
class BucketSettingsTest {

    private static final String PREFIX = "rowlock.object-storage.";
    private static final String URL = PREFIX + "url=s3://logs/prod";
    private static final String SWITCH = "rowlock.broker.remote.log.storage.system.enable";

    @TempDir
    Path root;

    private WorkingDirectory node;

    @BeforeEach
    void createDirectory() {
        node = new WorkingDirectory(root);
    }

    private BucketSettings bucket(String... lines) {
        return Objects.requireNonNull(node.read(lines).settings().bucket());
    }

    @Test
    void aNodeHasNoBucketByDefault() {
        NodeConfigReader.Result result = node.read(PREFIX + "region=eu-west-1");

        assertThat(result.settings().bucket()).isNull();
        assertThat(result.unused()).singleElement().asString().startsWith(PREFIX + "region would be ignored");
    }

    @Test
    void theUrlIsEnough() {
        assertThat(bucket(URL))
                .isEqualTo(new BucketSettings(
                        "s3://logs/prod", null, null, null, null, Duration.ofMinutes(5), Duration.ofDays(7)));
    }

    @Test
    void variablesSetEverythingAndTheSecretIsTakenAsWritten() {
        node.environment.putAll(Map.of(
                "ROWLOCK_OBJECT_STORAGE_URL", "s3://logs/",
                "ROWLOCK_OBJECT_STORAGE_ENDPOINT", "HTTPS://s3.example.com:9000/",
                "ROWLOCK_OBJECT_STORAGE_REGION", "garage",
                "ROWLOCK_OBJECT_STORAGE_ACCESS_KEY", "AKIA1\n",
                "ROWLOCK_OBJECT_STORAGE_SECRET_KEY", "a$$b/c+d",
                "ROWLOCK_OBJECT_STORAGE_BACKUP_INTERVAL", "1s",
                "ROWLOCK_OBJECT_STORAGE_BACKUP_RETENTION", "7d"));

        NodeConfigReader.Result result = node.read();

        assertThat(result.settings().bucket())
                .isEqualTo(new BucketSettings(
                        "s3://logs",
                        "https://s3.example.com:9000",
                        "garage",
                        "AKIA1",
                        "a$$b/c+d",
                        Duration.ofSeconds(1),
                        Duration.ofDays(7)));
        assertThat(result.warnings()).isEmpty();
        assertThat(result.settings().toString()).doesNotContain("AKIA1", "c+d");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            S3://my.logs/a/b_c/        | s3://my.logs/a/b_c
            "s3://logs/a" # production | s3://logs/a
            file:///mnt/backup/        | file:///mnt/backup
            file:/mnt/x/../backup      | file:///mnt/backup
            file:///mnt/my backup+1    | file:///mnt/my%20backup+1
            file:///mnt/100%25         | file:///mnt/100%25
            """)
    void theUrlIsNormalizedToTheStoresLocation(String written, String normalized) {
        BucketSettings bucket = bucket(PREFIX + "url=" + written);

        assertThat(bucket.url()).isEqualTo(normalized);
        assertThat(ObjectStores.open(bucket).location()).isEqualTo(normalized);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            url=logs                          | s3://bucket/prefix or file:///directory
            url=s3://                         | 3 to 63 lowercase letters
            url=s3://Logs                     | 3 to 63 lowercase letters
            url=s3://logs/a//b                | single slashes
            url=s3://logs/../b                | single slashes
            url=s3://id:hidden@logs           | leave out credentials
            url=https://s3.example.com/logs   | set rowlock.object-storage.endpoint
            url=/mnt/backup                   | file:///mnt/backup/rowlock
            url=file://mnt/backup             | absolute path
            url=file:backup                   | absolute path
            url=file:///                      | absolute path
            url=file:///mnt/100%              | %25
            endpoint=s3.example.com:9000      | such as https://
            endpoint=http://host:99999        | such as https://
            endpoint=http://id:hidden@host    | leave out credentials
            region=EU (Ireland)               | such as eu-west-1
            access-key=hidden                 | secret-key is not set
            secret-key=hidden                 | access-key is not set
            access-key=hidden key             | without blanks
            backup-interval=999ms             | from 1s
            backup-interval=5                 | a time such as
            backup-retention=0s               | from 1s
            bucket=logs                       | Unknown setting
            """)
    void anInvalidValueStopsTheStart(String line, String advice) {
        assertThatThrownBy(() -> node.read(line.startsWith("url=") ? "" : URL, PREFIX + line))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll(PREFIX, advice)
                .hasMessageNotContaining("hidden");
    }

    @Test
    void theUrlHasALengthLimit() {
        String longest = "s3://logs/" + "a/".repeat(394) + "bc";

        assertThat(bucket(PREFIX + "url=" + longest).url()).hasSize(BucketUrl.LENGTH_MAX);
        assertThatThrownBy(() -> bucket(PREFIX + "url=" + longest + "d")).hasMessageContaining("longer than 800");
    }

    @Test
    void theDirectoryMustBeOutsideTheDataDirectory() {
        String data = "rowlock.data-dir=" + root.resolve("data");
        String url = PREFIX + "url=" + root.toUri();

        assertThat(bucket(data, url + "data-backup").url()).endsWith("/data-backup");
        assertThatThrownBy(() -> bucket(data, url + "data")).hasMessageContaining("outside the data directory");
        assertThatThrownBy(() -> bucket(data, url + "x/../data/b")).hasMessageContaining("outside the data directory");
    }

    @Test
    void theBucketEnablesTieredStorage() {
        assertThat(isTieringEnabled(node.read(SWITCH + "=false"))).isFalse();
        assertThat(isTieringEnabled(node.read(URL))).isTrue();
        assertThat(node.read(URL, SWITCH + "=true").warnings()).isEmpty();
        assertThat(node.read(URL, SWITCH + "=false").unused())
                .singleElement()
                .asString()
                .contains("would be ignored");
        assertThatThrownBy(() -> node.read(SWITCH + "=true")).hasMessageContaining("set " + PREFIX + "url");
    }

    private static boolean isTieringEnabled(NodeConfigReader.Result result) {
        return result.settings().broker().hasBucket();
    }
}
