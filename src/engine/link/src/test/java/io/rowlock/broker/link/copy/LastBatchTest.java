package io.rowlock.broker.link.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.log.compaction.TrimmedRecords;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LastBatchTest {
    private static RecordBatch batch(long producerId, long timestamp, int value) {
        return new RecordBatch(new RecordBatchBuilder(CompressionType.NONE)
                .producer(producerId, (short) 0, 0)
                .add(timestamp, null, new byte[value])
                .add(timestamp + 1, null, new byte[value])
                .build());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aBatchMatchesAfterEitherClusterHasErasedRecordsFromIt(long start) throws IOException {
        RecordBatch whole = batch(7, 100, 1);
        RecordBatch erased = TrimmedRecords.removeFrom(whole, start);

        assertThat(new LastBatch(whole, false).matches(erased)).isTrue();
        assertThat(new LastBatch(erased, false).matches(whole)).isTrue();
        assertThat(List.of(batch(8, 100, 1), batch(7, 200, 1))).noneMatch(new LastBatch(erased, false)::matches);
    }

    @Test
    void wholeBatchesNeedTheSameContent() {
        assertThat(new LastBatch(batch(7, 100, 1), false).matches(batch(7, 100, 2)))
                .isFalse();
    }
}
