package io.rowlock.broker.backup.state;

import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.objects.ObjectStore;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the requests to a bucket. Thread-safe. */
public final class MeteredStore implements ObjectStore {

    private interface Request<T> {
        T send() throws IOException;
    }

    private record Counters(String operation, AtomicLong requests, AtomicLong failures, AtomicLong bytes) {
        Counters(String operation) {
            this(operation, new AtomicLong(), new AtomicLong(), new AtomicLong());
        }

        <T> T count(Request<T> request) throws IOException {
            requests.incrementAndGet();
            try {
                return request.send();
            } catch (IOException | RuntimeException e) {
                failures.incrementAndGet();
                throw e;
            }
        }
    }

    private final ObjectStore store;
    private final Counters puts = new Counters("put");
    private final Counters gets = new Counters("get");
    private final Counters lists = new Counters("list");
    private final Counters deletes = new Counters("delete");

    MeteredStore(ObjectStore store) {
        this.store = store;
    }

    @Override
    public void put(String key, List<byte[]> parts) throws IOException {
        puts.count(() -> {
            store.put(key, parts);
            return puts.bytes()
                    .addAndGet(parts.stream().mapToLong(part -> part.length).sum());
        });
    }

    @Override
    public byte[] get(String key, long position, int length) throws IOException {
        byte[] bytes = gets.count(() -> store.get(key, position, length));
        gets.bytes().addAndGet(bytes.length);
        return bytes;
    }

    @Override
    public SortedMap<String, Long> sizes(String prefix, String after) throws IOException {
        return lists.count(() -> store.sizes(prefix, after));
    }

    @Override
    public void delete(List<String> keys) throws IOException {
        deletes.count(() -> {
            store.delete(keys);
            return true;
        });
    }

    @Override
    public void copyFrom(ObjectStore source, String sourceKey, String key, int length) throws IOException {
        puts.count(() -> {
            store.copyFrom(source instanceof MeteredStore metered ? metered.store : source, sourceKey, key, length);
            return true;
        });
    }

    @Override
    public String location() {
        return store.location();
    }

    public void read(MetricSink sink) {
        List<Counters> all = List.of(puts, gets, lists, deletes);
        all.forEach(each ->
                sink.value(BrokerMetrics.BUCKET_REQUESTS, each.requests().get(), each.operation()));
        all.forEach(each ->
                sink.value(BrokerMetrics.BUCKET_FAILURES, each.failures().get(), each.operation()));
        List.of(puts, gets)
                .forEach(each ->
                        sink.value(BrokerMetrics.BUCKET_BYTES, each.bytes().get(), each.operation()));
    }
}
