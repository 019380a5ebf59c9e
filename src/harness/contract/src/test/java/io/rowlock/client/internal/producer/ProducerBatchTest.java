package io.rowlock.client.internal.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.protocol.record.CompressionType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;

/** Checks that Kafka's own classes decode a batch to the original records. */
class ProducerBatchTest {

    private static final ProducerIdAndEpoch PRODUCER = new ProducerIdAndEpoch(4711, (short) 3);
    private static final int SEQUENCE = 17;

    @Provide
    Arbitrary<List<OutgoingRecord>> records() {
        Arbitrary<byte[]> bytes = Arbitraries.bytes().array(byte[].class).ofMaxSize(300);
        Arbitrary<RecordHeader> header = Combinators.combine(
                        Arbitraries.strings().ofMaxLength(20), bytes.injectNull(0.2))
                .as(RecordHeader::new);
        return Combinators.combine(
                        Arbitraries.longs().between(0, 4_000_000_000_000L),
                        bytes.injectNull(0.3),
                        bytes.injectNull(0.1),
                        header.list().ofMaxSize(3))
                .as((timestamp, key, value, headers) ->
                        new OutgoingRecord("topic", null, timestamp, key, value, headers))
                .list()
                .ofMinSize(1)
                .ofMaxSize(20);
    }

    @Property(seed = "1", tries = 200)
    void kafkaDecodesTheOriginalRecords(
            @ForAll("records") List<OutgoingRecord> records, @ForAll CompressionType compression) {
        List<PendingRecord> pending =
                records.stream().map(record -> new PendingRecord(record, 0, 0)).toList();
        ByteBuf encoded = new ProducerBatch(pending, PRODUCER, SEQUENCE).encode(compression);

        List<RecordBatch> batches = new ArrayList<>();
        MemoryRecords.readableRecords(encoded.nioBuffer()).batches().forEach(batches::add);
        assertThat(batches).hasSize(1);
        RecordBatch batch = batches.get(0);
        batch.ensureValid();
        assertThat(batch.producerId()).isEqualTo(PRODUCER.id());
        assertThat(batch.producerEpoch()).isEqualTo(PRODUCER.epoch());
        assertThat(batch.baseSequence()).isEqualTo(SEQUENCE);
        int index = 0;
        for (Record read : batch) {
            check(read, records.get(index++));
        }
        assertThat(index).isEqualTo(records.size());
        if (compression == CompressionType.NONE) {
            int announced = pending.stream().mapToInt(PendingRecord::bytes).sum();
            assertThat(encoded.readableBytes() - io.rowlock.protocol.record.RecordBatch.HEADER_BYTES)
                    .isLessThanOrEqualTo(announced);
        }
    }

    private static void check(Record read, OutgoingRecord sent) {
        assertThat(read.timestamp()).isEqualTo(sent.timestampMillis());
        assertThat(read.hasKey() ? Utils.toArray(read.key()) : null).isEqualTo(sent.key());
        assertThat(read.hasValue() ? Utils.toArray(read.value()) : null).isEqualTo(sent.value());
        assertThat(read.headers()).hasSize(sent.headers().size());
        for (int i = 0; i < sent.headers().size(); i++) {
            Header header = read.headers()[i];
            RecordHeader original = sent.headers().get(i);
            assertThat(header.key().getBytes(StandardCharsets.UTF_8))
                    .isEqualTo(original.name().getBytes(StandardCharsets.UTF_8));
            assertThat(header.value()).isEqualTo(original.value());
        }
    }
}
