package io.rowlock.connector.sql;

import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Collects the outbox records of one JTA transaction, and writes each topic's with one statement. A transaction that starts meanwhile
 * does not see it. Confined to that transaction's thread.
 */
public final class OutboxBuffer implements AutoCloseable {

    private static final long BYTES_MAX = 1 << 20;

    /** What a record takes beside its key and its value. */
    private static final int RECORD_BYTES = 256;

    private record Run(JdbcDatabase database, List<OutgoingRecord> records, CompletableFuture<Void> written) {}

    private final Map<String, Run> topics = new LinkedHashMap<>();
    private long bytes;
    private boolean isOpen = true;

    private OutboxBuffer() {}

    public static OutboxBuffer open(SqlRuntime runtime) {
        OutboxBuffer buffer = new OutboxBuffer();
        runtime.setResource(OutboxBuffer.class, buffer);
        return buffer;
    }

    /** Returns the current transaction's buffer, or null if it writes each record at once. */
    public static @Nullable OutboxBuffer of(SqlRuntime runtime) {
        OutboxBuffer buffer = runtime.resource(OutboxBuffer.class);
        return buffer != null && buffer.isOpen ? buffer : null;
    }

    /** Call it before {@link #add}. It writes the records if they are many, or if another channel has some for this topic. */
    public void makeRoom(JdbcDatabase database, String topic) throws SQLException {
        Run earlier = topics.get(topic);
        if (bytes >= BYTES_MAX || (earlier != null && !earlier.database().equals(database))) {
            flush();
        }
    }

    /** Completes when the record is written. The record must have no timestamp. */
    public CompletionStage<Void> add(JdbcDatabase database, OutgoingRecord record) {
        Run run = topics.computeIfAbsent(
                record.topic(), topic -> new Run(database, new ArrayList<>(), new CompletableFuture<>()));
        // The sender may use its arrays again.
        run.records()
                .add(new OutgoingRecord(
                        record.topic(),
                        record.partition(),
                        null,
                        copy(record.key()),
                        copy(record.value()),
                        record.headers().stream()
                                .map(header -> new RecordHeader(header.name(), copy(header.value())))
                                .toList()));
        bytes += RECORD_BYTES + length(record.key()) + length(record.value());
        return run.written();
    }

    private static byte @Nullable [] copy(byte @Nullable [] bytes) {
        return bytes == null ? null : bytes.clone();
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    public void flush() throws SQLException {
        for (Run run : topics.values()) {
            run.database().inCurrentTransaction(session -> Outbox.writeAll(session, run.records()));
            run.written().complete(null);
        }
        topics.clear();
        bytes = 0;
    }

    /** Drops the records that are not written. Their transaction must then roll back. */
    @Override
    public void close() {
        isOpen = false;
        topics.values()
                .forEach(run -> run.written()
                        .completeExceptionally(new IllegalStateException("The transaction has rolled back")));
    }
}
