package io.rowlock.broker.share.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.broker.share.records.DeadLetter;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordReader;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DeadLetterBatchTest {
    private static final int MAX_BYTES = 2_000;
    private static final DeadLetter LETTER = new DeadLetter(7, 5, false);

    private static final List<RecordReader.Header> HEADERS = List.of(
            new RecordReader.Header(Unpooled.wrappedBuffer(new byte[] {'h'}), Unpooled.wrappedBuffer(new byte[200])));

    private final DeadLetterBatch batch =
            new DeadLetterBatch("group", new PartitionKey(new UUID(1, 1), "topic", 0), MAX_BYTES, 0);

    @Test
    void aBatchStaysWithinTheLimitOfItsTopic() {
        int added = 0;
        while (batch.add(LETTER, 9, null, Unpooled.wrappedBuffer(new byte[100]), HEADERS)) {
            added++;
        }

        assertThat(batch.omitsContent()).isFalse();
        ByteBuf bytes = batch.build();
        assertThat(new RecordBatch(bytes).count()).isEqualTo(added).isGreaterThan(1);
        assertThat(bytes.readableBytes()).isLessThanOrEqualTo(MAX_BYTES);
    }

    @Test
    void aRecordThatNeverFitsGetsOnlyHeaders() throws InvalidRecordsException {
        ByteBuf large = Unpooled.wrappedBuffer(new byte[MAX_BYTES]);
        assertThat(batch.add(LETTER, 9, null, large, HEADERS)).isTrue();
        assertThat(batch.add(LETTER, 9, null, large, HEADERS)).isFalse();
        assertThat(batch.omitsContent()).isTrue();

        try (RecordReader reader = RecordReader.open(new RecordBatch(batch.build()), MAX_BYTES)) {
            assertThat(reader.next()).isTrue();
            assertThat(reader.value()).isNull();
            assertThat(reader.headers()).hasSize(7);
        }
    }
}
