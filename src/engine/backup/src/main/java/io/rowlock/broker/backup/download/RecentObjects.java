package io.rowlock.broker.backup.download;

import io.rowlock.broker.backup.format.Extent;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The decoded content of the last objects that were read. Concurrent readers of one object share a request. Thread-safe. */
final class RecentObjects<T> {

    private static final int OBJECTS_MAX = 256;

    interface Download<T> {
        T run() throws IOException;
    }

    private static final class Entry<T> {
        private @Nullable T content;

        synchronized T get(Download<T> download) throws IOException {
            if (content == null) {
                content = download.run();
            }
            return content;
        }
    }

    private final Map<Extent, Entry<T>> entries = new LinkedHashMap<>();

    /** Blocks unless the content is known. */
    T get(Extent object, Download<T> download) throws IOException {
        return entryOf(object).get(download);
    }

    private synchronized Entry<T> entryOf(Extent object) {
        Entry<T> entry = entries.computeIfAbsent(object, absent -> new Entry<>());
        if (entries.size() > OBJECTS_MAX) {
            entries.remove(entries.keySet().iterator().next());
        }
        return entry;
    }
}
