package io.rowlock.broker.share.api.fetch;

import io.rowlock.broker.share.records.Acknowledgement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An acknowledgement batch of either API.
 *
 * @param types one id for all offsets, or one for each
 */
record AcknowledgementBatch(long firstOffset, long lastOffset, List<Byte> types) {
    private static final Acknowledgement.Type[] BY_ID = Acknowledgement.Type.values();

    /** Returns a partition's acknowledgements as runs of one type, or null if a batch is invalid. */
    static @Nullable List<Acknowledgement> parse(List<AcknowledgementBatch> batches, boolean renewAllowed) {
        int highestId = (renewAllowed ? Acknowledgement.Type.RENEW : Acknowledgement.Type.REJECT).id();
        List<Acknowledgement> parsed = new ArrayList<>();
        long previousLast = -1;
        for (AcknowledgementBatch batch : batches) {
            int size = batch.types.size();
            if (batch.firstOffset <= previousLast
                    || batch.lastOffset < batch.firstOffset
                    || (size != 1 && size - 1 != batch.lastOffset - batch.firstOffset)) {
                return null;
            }
            for (int from = 0, to = 0; from < size; from = to) {
                byte id = batch.types.get(from);
                if (id < 0 || id > highestId) {
                    return null;
                }
                while (to < size && batch.types.get(to) == id) {
                    to++;
                }
                long last = to == size ? batch.lastOffset : batch.firstOffset + to - 1;
                parsed.add(new Acknowledgement(batch.firstOffset + from, last, BY_ID[id]));
            }
            previousLast = batch.lastOffset;
        }
        return parsed;
    }
}
