package io.rowlock.http.api.records;

import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.records.RecordScanner;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.http.api.records.PartitionWrite.Result;
import io.rowlock.http.api.request.Call;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds records that a client has sent under a used sequence. The leader compares only the number of records, and would
 * acknowledge others as duplicates. So the check reads the acknowledged offsets, and compares what it finds there.
 *
 * @param encodesKeys whether the node has encoded the keys with a schema
 * @param encodesValues likewise for the values
 */
record RepeatCheck(Call call, boolean encodesKeys, boolean encodesValues) {

    /** The magic byte and the schema's id. */
    private static final int SCHEMA_ID_BYTES = 5;

    /** Whether {@link #apply} may be unable to compare a record of this topic. */
    boolean isPartial(String topic) {
        return encodesKeys || encodesValues || !call.may(AclOperation.READ, topic);
    }

    /** Returns the results, with a failure for each record whose offset holds another. It needs Read, or it would reveal records. */
    List<Result> apply(List<OutgoingRecord> records, List<Result> results) {
        String topic = records.get(0).topic();
        if (!call.may(AclOperation.READ, topic)) {
            return results;
        }
        Map<Integer, NavigableMap<Long, Integer>> indexes = new HashMap<>();
        for (int i = 0; i < results.size(); i++) {
            Result result = results.get(i);
            if (result.offset() != null) {
                indexes.computeIfAbsent(result.partition(), any -> new TreeMap<>())
                        .put(result.offset(), i);
            }
        }
        RecordScanner scan = call.scanner(topic, false);
        indexes.forEach((partition, byOffset) -> scan.read(partition, byOffset.firstKey(), byOffset.lastKey() + 1));
        List<Result> checked = new ArrayList<>(results);
        while (scan.isActive()) {
            scan.pollOrPause(stored -> {
                Map<Long, Integer> byOffset = indexes.get(stored.partition());
                Integer index = byOffset == null ? null : byOffset.get(stored.offset());
                if (index != null && !isSame(records.get(index), stored)) {
                    checked.set(index, conflict(topic, stored.partition(), stored.offset()));
                }
                return true;
            });
        }
        return checked;
    }

    private boolean isSame(OutgoingRecord sent, IncomingRecord stored) {
        List<RecordHeader> headers = sent.headers();
        return mayBeSame(sent.key(), stored.key(), encodesKeys)
                && mayBeSame(sent.value(), stored.value(), encodesValues)
                && headers.size() == stored.headers().size()
                && IntStream.range(0, headers.size())
                        .allMatch(i -> isSame(headers.get(i), stored.headers().get(i)));
    }

    /** A true repeat has other bytes if its subject has a new schema. */
    private static boolean mayBeSame(byte @Nullable [] sent, byte @Nullable [] stored, boolean isEncoded) {
        return Arrays.equals(sent, stored)
                || (isEncoded
                        && sent != null
                        && stored != null
                        && Math.min(sent.length, stored.length) >= SCHEMA_ID_BYTES
                        && !Arrays.equals(sent, 0, SCHEMA_ID_BYTES, stored, 0, SCHEMA_ID_BYTES));
    }

    private static boolean isSame(RecordHeader sent, RecordHeader stored) {
        return sent.name().equals(stored.name()) && Arrays.equals(sent.value(), stored.value());
    }

    static Result conflict(String topic, int partition, long offset) {
        return new Result(
                partition,
                null,
                AdminErrors.failure(
                        ErrorCode.DUPLICATE_SEQUENCE_NUMBER,
                        "This sequence has already written another record, at offset " + offset + " of " + topic + "-"
                                + partition + ". Send new records with a higher sequence."));
    }
}
