package io.rowlock.http.api.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.http.api.records.PartitionWrite.Result;
import io.rowlock.http.api.request.Call;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the checksums of the latest records that this node has written and that a {@link RepeatCheck} cannot compare. A user is
 * compared only with its own writes, so a result reveals no record. Thread-safe.
 */
final class RecentWrites {

    private static final int RECORDS_MAX = 50_000;

    private record Place(String user, long producerId, int sequence, int partition, long offset) {}

    /** Oldest first. Guarded by itself. */
    private final Map<Place, Long> checksums = new LinkedHashMap<>();

    /** Returns the results, with a failure for each record whose offset an earlier request has acknowledged for another. */
    List<Result> check(
            Call call, ProducerToken token, int sequence, List<OutgoingRecord> records, List<Result> results) {
        String user = call.caller().principal().toString();
        List<Result> checked = new ArrayList<>(results);
        for (int i = 0; i < results.size(); i++) {
            int partition = results.get(i).partition();
            Long offset = results.get(i).offset();
            if (offset != null
                    && !remember(
                            new Place(user, token.producerId(), sequence, partition, offset),
                            checksum(records.get(i)))) {
                checked.set(i, RepeatCheck.conflict(call.name("topic"), partition, offset));
            }
        }
        return checked;
    }

    /** Returns false if the place has another record. */
    private boolean remember(Place place, long checksum) {
        synchronized (checksums) {
            Long earlier = checksums.putIfAbsent(place, checksum);
            if (checksums.size() > RECORDS_MAX) {
                checksums.remove(checksums.keySet().iterator().next());
            }
            return earlier == null || earlier == checksum;
        }
    }

    /** Covers the record as the client has sent it, before any encoding with a schema. */
    private static long checksum(OutgoingRecord record) {
        CRC32C checksum = new CRC32C();
        add(checksum, record.key());
        add(checksum, record.value());
        for (RecordHeader header : record.headers()) {
            add(checksum, header.name().getBytes(UTF_8));
            add(checksum, header.value());
        }
        return checksum.getValue();
    }

    private static void add(CRC32C checksum, byte @Nullable [] bytes) {
        checksum.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes == null ? -1 : bytes.length));
        if (bytes != null) {
            checksum.update(bytes);
        }
    }
}
