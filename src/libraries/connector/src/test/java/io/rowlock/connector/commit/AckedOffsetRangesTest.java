package io.rowlock.connector.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.client.OffsetAndMetadata;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AckedOffsetRangesTest {

    private static final RecordOrigin ORIGIN = new RecordOrigin(Integer.MIN_VALUE, 3, 1_800_000_000_000L);

    private static AckedOffsetRanges read(long offset, String text) {
        return AckedOffsetRanges.decode(new OffsetAndMetadata(offset, -1, text));
    }

    @Test
    void encodesAckedOffsets() {
        AckedOffsetRanges done = read(1_000, AckedOffsetRanges.encode(List.of(1_000L, 1_003L), 1_006, ORIGIN));
        assertThat(LongStream.range(990, 1_020)
                        .filter(offset -> done.contains(offset, ORIGIN))
                        .toArray())
                .containsExactly(1_001, 1_002, 1_004, 1_005);
    }

    /** A broker refuses longer texts, and what does not fit counts as not done. */
    @Test
    void truncatesMetadataThatWouldBeTooLong() {
        List<Long> open =
                LongStream.range(0, 5_000).map(each -> each * 2).boxed().toList();
        String text = AckedOffsetRanges.encode(open, 10_000, ORIGIN);
        assertThat(text).hasSizeBetween(4_000, 4_096);
        AckedOffsetRanges done = read(0, text);
        long[] told = LongStream.range(0, 20_000)
                .filter(offset -> done.contains(offset, ORIGIN))
                .toArray();
        assertThat(told).hasSizeGreaterThan(500);
        assertThat(told)
                .isEqualTo(LongStream.range(0, told.length)
                        .map(each -> each * 2 + 1)
                        .toArray());
    }

    @Test
    void ignoresMetadataOfOtherClients() {
        for (String text : List.of(
                "", "somebody's note", "rowlock:", "rowlock:z z,1", "rowlock:a,0", "rowlock:5:", "rowlock:5:1,2")) {
            assertThat(LongStream.range(0, 100).filter(offset -> read(5, text).contains(offset, ORIGIN)))
                    .as(text)
                    .isEmpty();
        }
    }

    /** MirrorMaker translates the offset, and a restore lowers it to the end of the log. Both keep the metadata. */
    @Test
    void aChangedOffsetHasNoAcks() {
        AckedOffsetRanges done = read(405, AckedOffsetRanges.encode(List.of(550L), 1_000, ORIGIN));
        assertThat(LongStream.range(0, 2_000).filter(offset -> done.contains(offset, ORIGIN)))
                .isEmpty();
    }

    @Test
    void otherRecordsAtTheSameOffsetsAreNotAcked() {
        AckedOffsetRanges done = read(550, AckedOffsetRanges.encode(List.of(550L), 1_000, ORIGIN));
        assertThat(done.contains(600, new RecordOrigin(ORIGIN.topicHash(), 2, 5)))
                .isTrue();
        assertThat(done.contains(600, new RecordOrigin(7, 2, 5)))
                .as("in a copy")
                .isFalse();
        assertThat(done.contains(600, new RecordOrigin(ORIGIN.topicHash(), 4, 5)))
                .as("of a later leader")
                .isFalse();
        assertThat(done.contains(600, new RecordOrigin(ORIGIN.topicHash(), 2, ORIGIN.timestampMillis() + 1)))
                .as("written later")
                .isFalse();
    }
}
