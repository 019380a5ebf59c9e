package io.rowlock.connector;

import io.rowlock.client.RecordHeader;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The headers of a record: an immutable list with the lookups of Kafka's {@code Headers}.
 *
 * @param <H> always {@link RecordHeader}
 */
public final class Headers<H extends RecordHeader> extends AbstractList<H> implements RandomAccess {

    private final List<H> all;

    Headers(List<H> all) {
        this.all = List.copyOf(all);
    }

    /** Returns the last header with this name, or null if there is none. */
    public @Nullable H lastHeader(String name) {
        List<H> named = headers(name);
        return named.isEmpty() ? null : named.get(named.size() - 1);
    }

    /** Returns the headers with this name, in order. */
    public List<H> headers(String name) {
        return all.stream().filter(header -> header.name().equals(name)).toList();
    }

    @Override
    public H get(int index) {
        return all.get(index);
    }

    @Override
    public int size() {
        return all.size();
    }
}
