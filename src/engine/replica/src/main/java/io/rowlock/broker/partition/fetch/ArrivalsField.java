package io.rowlock.broker.partition.fetch;

import io.rowlock.log.retention.ArrivalTimes;
import io.rowlock.protocol.RawTaggedField;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import java.util.Objects;

/** The tagged field in which a leader sends the arrival times of fetched records to a follower. Release 1.2.0 ignores it. */
public final class ArrivalsField {

    /** Far above the tags that Kafka assigns. */
    private static final int TAG = 10_000;

    private ArrivalsField() {}

    /** Adds nothing for a partition without late records. */
    public static void write(PartitionData data, ArrivalTimes times, long fetchOffset) {
        if (!times.isEmpty()) {
            data.unknownTaggedFields()
                    .add(new RawTaggedField(
                            TAG, times.truncateFromStart(fetchOffset).encode()));
        }
    }

    /** Throws if the field is damaged, so that the follower fetches the records again. */
    public static ArrivalTimes read(PartitionData data) {
        for (RawTaggedField field : data.unknownTaggedFields()) {
            if (field.tag() == TAG) {
                return Objects.requireNonNull(
                        ArrivalTimes.decode(field.data()), "the fetched arrival times are damaged");
            }
        }
        return ArrivalTimes.NONE;
    }
}
