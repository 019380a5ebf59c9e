package io.rowlock.connector;

import io.rowlock.client.RecordHeader;
import java.util.AbstractList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A record's headers in their order, with the lookups of Kafka's class of this name. Immutable. */
public final class Headers extends AbstractList<RecordHeader> {
    /** These two make the compiler keep the released methods, which return a list. */
    interface OfRecord {
        List<RecordHeader> headers();
    }

    interface OfMetadata {
        List<RecordHeader> getHeaders();
    }

    private final List<RecordHeader> all;

    Headers(List<RecordHeader> all) {
        this.all = List.copyOf(all);
    }

    /** Returns the last header with this name, or null. */
    public @Nullable RecordHeader lastHeader(String key) {
        List<RecordHeader> named = headers(key);
        return named.isEmpty() ? null : named.get(named.size() - 1);
    }

    /** Returns all headers with this name. */
    public List<RecordHeader> headers(String key) {
        return all.stream().filter(header -> header.name().equals(key)).toList();
    }

    @Override
    public RecordHeader get(int index) {
        return all.get(index);
    }

    @Override
    public int size() {
        return all.size();
    }
}
