package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.subscription.Cancellable;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Collects a consumer's records. */
final class Received {

    private final Queue<IncomingRecord> records = new ConcurrentLinkedQueue<>();
    private final Cancellable subscription;
    private volatile @Nullable Throwable failure;
    private volatile boolean complete;

    Received(Consumer consumer) {
        this.subscription =
                consumer.records().subscribe().with(records::add, why -> failure = why, () -> complete = true);
    }

    List<IncomingRecord> all() {
        return List.copyOf(records);
    }

    /** Waits for at least this many records. */
    List<IncomingRecord> await(int count) {
        Wait.await(count + " records are received")
                .atMost(SteadyStream.PATIENCE)
                .until(
                        () -> {
                            assertThat(failure).isNull();
                            return records.size();
                        },
                        received -> received >= count);
        return all();
    }

    Throwable awaitFailure() {
        Wait.until("the records end with a failure", () -> failure != null);
        return Objects.requireNonNull(failure);
    }

    void awaitEnd() {
        Wait.until("the records end", () -> complete);
    }

    void cancel() {
        subscription.cancel();
    }

    /** Returns the numbers of a {@link SteadyStream} that were received from a partition, in order. */
    List<Integer> numbersOf(int partition) {
        return records.stream()
                .filter(record -> record.partition() == partition)
                .map(record ->
                        ByteBuffer.wrap(Objects.requireNonNull(record.value())).getInt())
                .toList();
    }
}
