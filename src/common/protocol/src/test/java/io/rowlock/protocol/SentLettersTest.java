package io.rowlock.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SentLettersTest {

    @Test
    void storedRangesHaveExactlyTheAddedOffsets() {
        Random random = new Random(1);
        BitSet expected = new BitSet();
        SentLetters sent = new SentLetters(0, "");
        for (int step = 0; step < 200; step++) {
            int start = random.nextInt(200);
            int end = start + random.nextInt(5);
            expected.set(start, end);
            sent.add(start, end);

            sent = new SentLetters(sent.offset(), sent.metadata());
            for (int offset = 0; offset < 210; offset++) {
                assertThat(sent.firstUnsent(offset)).isEqualTo(expected.nextClearBit(offset));
            }
        }
    }

    @Test
    void fourHundredScatteredRangesFitTheDefaultMetadata() {
        Random random = new Random(1);
        SentLetters sent = new SentLetters(0, "");
        long position = 0;
        for (int range = 0; range < 400; range++) {
            long start = position + 1 + random.nextInt(100_000);
            position = start + 1 + random.nextInt(100_000);
            sent.add(start, position);
        }

        assertThat(sent.metadata()).hasSizeLessThan(4096);
    }

    @Test
    void foreignMetadataHasNoRangesAndDamagedMetadataIsRejected() {
        assertThat(new SentLetters(3, "by an operator").firstUnsent(0)).isEqualTo(3);
        assertThatIllegalArgumentException().isThrownBy(() -> new SentLetters(3, "sent:AAAA"));
    }
}
