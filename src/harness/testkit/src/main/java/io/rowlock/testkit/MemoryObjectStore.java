package io.rowlock.testkit;

import io.rowlock.ports.objects.ObjectStore;
import java.io.ByteArrayOutputStream;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A bucket in memory. Thread-safe. */
public final class MemoryObjectStore implements ObjectStore {

    private final NavigableMap<String, byte[]> objects = new TreeMap<>();

    @Override
    public synchronized void put(String key, List<byte[]> parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        parts.forEach(content::writeBytes);
        objects.put(key, content.toByteArray());
    }

    @Override
    public synchronized byte[] get(String key, long position, int length) throws NoSuchFileException {
        byte[] content = objects.get(key);
        if (content == null) {
            throw new NoSuchFileException(key);
        }
        return Arrays.copyOfRange(
                content, (int) Math.min(position, content.length), (int) Math.min(position + length, content.length));
    }

    @Override
    public synchronized SortedMap<String, Long> sizes(String prefix, String after) {
        return objects.tailMap(after, false).keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .limit(KEYS_MAX)
                .collect(Collectors.toMap(
                        key -> key,
                        key -> (long) Objects.requireNonNull(objects.get(key)).length,
                        Long::sum,
                        TreeMap::new));
    }

    @Override
    public synchronized void delete(List<String> keys) {
        keys.forEach(objects::remove);
    }

    @Override
    public String location() {
        return "memory:";
    }

    /** All keys, in order. */
    public synchronized List<String> keys() {
        return List.copyOf(objects.keySet());
    }

    /** Changes one byte of an object. A negative position counts from its end. */
    public synchronized void damage(String key, int position) {
        byte[] content = Objects.requireNonNull(objects.get(key), key);
        content[Math.floorMod(position, content.length)] ^= 1;
    }
}
