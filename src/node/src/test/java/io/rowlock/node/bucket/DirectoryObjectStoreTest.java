package io.rowlock.node.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.ports.objects.DirectoryObjectStore;
import io.rowlock.ports.objects.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoryObjectStoreTest extends ObjectStoreContract {

    @TempDir
    Path directory;

    private int opened;

    @Override
    ObjectStore open() {
        String url = directory.resolve("my bucket " + ++opened).toUri().toString();
        return ObjectStores.open(
                new BucketSettings(url, null, null, null, null, Duration.ofMinutes(5), Duration.ofDays(1)));
    }

    private Path root() {
        return directory.resolve("my bucket 1");
    }

    private static void assertEveryCallFails(ObjectStore unmounted) {
        List<ThrowingCallable> calls = List.of(
                () -> unmounted.get("a/key", 0, 1),
                () -> unmounted.list("a/", ""),
                () -> unmounted.put("a/other", parts("x")),
                () -> unmounted.delete(List.of("a/key")));
        for (ThrowingCallable call : calls) {
            assertThatThrownBy(call)
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessageContainingAll(unmounted.location(), "Mount its volume");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnmountedVolumeIsNoEmptyBucket(boolean rootIsMountPoint) throws IOException {
        store.put("a/key", parts("x"));
        Path volume = Files.move(root(), directory.resolve("unmounted"));
        if (rootIsMountPoint) {
            Files.createDirectory(root());
        }

        assertEveryCallFails(store);
        ObjectStore restarted = new DirectoryObjectStore(root(), true);
        assertEveryCallFails(restarted);

        assertThat(Files.deleteIfExists(root())).isEqualTo(rootIsMountPoint);
        Files.move(volume, root());
        assertThat(store.list("", "")).containsExactly("a/key");
        assertThat(restarted.list("", "")).containsExactly("a/key");
    }

    @Test
    void readingDoesNotCreateTheDirectory() throws IOException {
        assertThat(store.list("", "")).isEmpty();
        assertThatThrownBy(() -> store.get("key", 0, 1)).isExactlyInstanceOf(IOException.class);
        assertThat(root()).doesNotExist();
    }

    @Test
    void aFileInPlaceOfTheDirectoryIsAFailure() throws IOException {
        Files.createFile(root());

        assertThatThrownBy(() -> store.list("", "")).hasMessageContaining("NotDirectory");
        assertThatThrownBy(() -> store.get("key", 0, 1)).isExactlyInstanceOf(IOException.class);
    }

    @Test
    void emptyDirectoriesAreDeleted() throws IOException {
        store.put("a/b/c/key", parts("x"));
        store.delete(List.of("a/b/c/key"));

        try (Stream<Path> left = Files.walk(root())) {
            assertThat(left).containsExactly(root(), root().resolve("_uploads"));
        }
        assertThat(store.list("", "")).isEmpty();
    }

    @Test
    void onlyOldTemporaryFilesAreDeleted() throws IOException {
        Path uploads = Files.createDirectories(root().resolve("_uploads"));
        Path inProgress = Files.createFile(uploads.resolve("1.tmp"));
        Files.setLastModifiedTime(
                Files.createFile(uploads.resolve("2.tmp")),
                FileTime.from(Instant.now().minus(Duration.ofHours(2))));

        store.put("key", parts("x"));

        try (Stream<Path> left = Files.list(uploads)) {
            assertThat(left).containsExactly(inProgress);
        }
        assertThat(store.list("", "")).containsExactly("key");
    }

    @Test
    void aDirectorySortsAsItsKeysDo() throws IOException {
        List<String> keys = List.of("a-b/key", "a.b", "a/key", "a0");
        for (String key : keys) {
            store.put(key, parts("x"));
        }
        Files.createFile(Files.createDirectory(root().resolve("lost+found")).resolve("file"));

        assertThat(store.list("", "")).isEqualTo(keys);
        assertThat(store.list("", "a.b")).containsExactly("a/key", "a0");
    }

    @Test
    void onlyTheOwnerCanReadAnObject() throws IOException {
        store.put("key", parts("x"));

        assertThat(Files.getPosixFilePermissions(root().resolve("key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "../key", "/key", "a//key", "a/./key", "_uploads/key"})
    void anInvalidKeyIsRejected(String key) {
        assertThatThrownBy(() -> store.put(key, parts("x"))).isInstanceOf(IllegalArgumentException.class);
        assertThat(directory).isEmptyDirectory();
    }
}
