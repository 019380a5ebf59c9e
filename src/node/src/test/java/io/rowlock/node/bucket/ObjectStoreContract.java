package io.rowlock.node.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.ports.objects.ObjectStore;
import io.rowlock.testkit.MemoryObjectStore;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the backup relies on in every {@link ObjectStore}. */
abstract class ObjectStoreContract {

    static final int HUGE = 1 << 30;

    ObjectStore store;

    /** Opens an empty store that shares no object with another one. */
    abstract ObjectStore open() throws IOException;

    @BeforeEach
    void openStore() throws IOException {
        store = open();
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    static List<byte[]> parts(String... texts) {
        return Stream.of(texts).map(text -> text.getBytes(UTF_8)).toList();
    }

    private String text(String key, long position, int length) throws IOException {
        return new String(store.get(key, position, length), UTF_8);
    }

    private void putAll(List<String> keys) throws Exception {
        inParallel(keys.stream()
                .<Callable<String>>map(key -> () -> {
                    store.put(key, parts(key));
                    return key;
                })
                .toList());
    }

    private static <T> void inParallel(List<Callable<T>> tasks) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            for (Future<T> task : threads.invokeAll(tasks)) {
                task.get();
            }
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void anObjectIsTheConcatenationOfItsParts() throws IOException {
        store.put("a/b.c-d/Key", parts("01", "", "234", "56789"));

        assertThat(text("a/b.c-d/Key", 0, 10)).isEqualTo("0123456789");
        assertThat(text("a/b.c-d/Key", 1, 5)).isEqualTo("12345");
        assertThat(text("a/b.c-d/Key", 9, 1)).isEqualTo("9");
        assertThat(text("a/b.c-d/Key", 3, 0)).isEmpty();
    }

    @Test
    void aRangeEndsWithTheObject() throws IOException {
        store.put("key", parts("0123456789"));

        assertThat(text("key", 0, HUGE)).isEqualTo("0123456789");
        assertThat(text("key", 7, Integer.MAX_VALUE)).isEqualTo("789");
        assertThat(text("key", 10, 1)).isEmpty();
        assertThat(text("key", 11, 5)).isEmpty();
    }

    @Test
    void anObjectCanBeEmpty() throws IOException {
        store.put("empty", List.of());

        assertThat(store.get("empty", 0, HUGE)).isEmpty();
        assertThat(store.list("", "")).containsExactly("empty");
    }

    @Test
    void aLargeObjectKeepsItsBytes() throws IOException {
        byte[] content = new byte[(9 << 20) + 13];
        new Random(1).nextBytes(content);
        int middle = (4 << 20) + 1;

        store.put(
                "large", List.of(Arrays.copyOf(content, middle), Arrays.copyOfRange(content, middle, content.length)));

        assertThat(Arrays.mismatch(store.get("large", 0, HUGE), content)).isEqualTo(-1);
        assertThat(store.get("large", middle - 50, 100))
                .isEqualTo(Arrays.copyOfRange(content, middle - 50, middle + 50));
    }

    @Test
    void aWriteCanBeRepeated() throws IOException {
        store.put("a/key", parts("same"));
        store.put("a/key", parts("same"));

        assertThat(text("a/key", 0, HUGE)).isEqualTo("same");
        assertThat(store.list("", "")).containsExactly("a/key");
    }

    @Test
    void aMissingObjectIsReportedAsSuch() throws IOException {
        store.put("a/key", parts("x"));

        assertThatThrownBy(() -> store.get("a/other", 0, 1)).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> store.get("b/key", 5, 0)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void aListingIsInOrderAndStartsAfterAnyKey() throws Exception {
        assertThat(store.list("", "")).isEmpty();
        List<String> keys =
                List.of("c-A/m/1", "c-a/m/1", "c-a/m/2", "c-a/p/t-1/0", "c-a/p/t-10/0", "c-a/p/t-2/0", "c-b/m/1");
        putAll(keys);

        assertThat(store.list("", "")).isEqualTo(keys);
        assertThat(store.list("", "c-")).isEqualTo(keys);
        for (int i = 0; i < keys.size(); i++) {
            assertThat(store.list("", keys.get(i))).isEqualTo(keys.subList(i + 1, keys.size()));
        }
        assertThat(store.list("", "c-a/~")).containsExactly("c-b/m/1");
        assertThat(store.list("", "c-a/n/missing")).isEqualTo(keys.subList(3, 7));
        assertThat(store.list("c-a/m/", "")).containsExactly("c-a/m/1", "c-a/m/2");
        assertThat(store.list("c-a/m/", "c-A/z")).containsExactly("c-a/m/1", "c-a/m/2");
        assertThat(store.list("c-a/m/", "c-a/m/15")).containsExactly("c-a/m/2");
        assertThat(store.list("c-a/m/", "c-b")).isEmpty();
        assertThat(store.list("c-a/p/", "c-a/p/t-1/0")).containsExactly("c-a/p/t-10/0", "c-a/p/t-2/0");
        assertThat(store.list("c-a/p/t-1/", "")).containsExactly("c-a/p/t-1/0");
        assertThat(store.list("c-z/", "")).isEmpty();
    }

    @Test
    void listingsAndDeletesTakeAFullPage() throws Exception {
        int page = ObjectStore.KEYS_MAX;
        List<String> keys = IntStream.rangeClosed(0, page)
                .mapToObj(i -> String.format(Locale.ROOT, "p/%d/%04d", i / 300, i))
                .toList();
        putAll(keys);

        assertThat(store.list("p/", "")).isEqualTo(keys.subList(0, page));
        assertThat(store.list("p/", keys.get(0))).isEqualTo(keys.subList(1, page + 1));
        assertThat(store.list("p/", keys.get(1))).hasSize(page - 1);
        assertThat(store.list("p/", keys.get(page - 1))).containsExactly(keys.get(page));

        store.delete(keys.subList(0, page));
        assertThat(store.list("", "")).containsExactly(keys.get(page));
    }

    @Test
    void aDeleteIgnoresMissingKeys() throws Exception {
        putAll(List.of("a/1", "a/2", "b/1"));

        store.delete(List.of());
        store.delete(List.of("a/1", "a/missing", "b/1", "c/missing"));

        assertThat(store.list("", "")).containsExactly("a/2");
        assertThatThrownBy(() -> store.get("a/1", 0, 1)).isInstanceOf(NoSuchFileException.class);
    }

    /** The directory of the keys is empty again and again, so an adapter may remove it during a write. */
    @Test
    void aDeleteDoesNotDisturbOtherKeys() throws Exception {
        List<Callable<String>> writers = new ArrayList<>();
        for (String name : List.of("one", "two", "three")) {
            writers.add(() -> {
                for (int i = 0; i < 30; i++) {
                    String key = "shared/directory/" + name + i;
                    store.put(key, parts(key));
                    assertThat(store.list("shared/", "")).contains(key);
                    assertThat(text(key, 0, HUGE)).isEqualTo(key);
                    store.delete(List.of(key));
                }
                return name;
            });
        }
        inParallel(writers);

        assertThat(store.list("", "")).isEmpty();
    }

    @Test
    void aCopyOutlivesItsSource() throws IOException {
        try (ObjectStore sameKind = open();
                ObjectStore memory = new MemoryObjectStore()) {
            for (ObjectStore source : List.of(sameKind, memory)) {
                source.put("from/key", parts("content"));

                store.copyFrom(source, "from/key", "to/key", 7);
                source.delete(List.of("from/key"));

                assertThat(text("to/key", 0, HUGE)).isEqualTo("content");
                store.delete(List.of("to/key"));
            }
        }
    }

    @Test
    void aCopyOfAMissingObjectFails() throws IOException {
        try (ObjectStore source = open()) {
            source.put("other", parts("x"));

            assertThatThrownBy(() -> store.copyFrom(source, "missing", "key", 1))
                    .isInstanceOf(NoSuchFileException.class);
            assertThat(store.list("", "")).isEmpty();
        }
    }

    @Test
    void aListingHasTheSizes() throws IOException {
        store.put("a/key", parts("ab", "c"));

        assertThat(store.sizes("a/", "")).isEqualTo(Map.of("a/key", 3L));
    }
}
