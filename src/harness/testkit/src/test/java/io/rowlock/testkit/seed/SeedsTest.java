package io.rowlock.testkit.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SeedsTest {
    private final Seeds seeds = Seeds.of("seeds-test.first", "seeds-test.count", 60);
    private final List<Long> passed = new ArrayList<>();

    @Test
    void runsEachSeedOnce() throws InterruptedException {
        seeds.run(seed -> seed, passed::add);

        assertThat(passed)
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.range(0, 60).boxed().toList());
    }

    @Test
    void listsEveryFailingSeed() {
        assertThatThrownBy(() -> seeds.run(SeedsTest::failEveryFifth, passed::add))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("12 of 60 seeds from 0 on failed: [4, 9, 14, 19, 24, 29, 34, 39, 44, 49, 54, 59]")
                .hasMessageContaining("-Dseeds-test.count=1 -Dseeds-test.first=4")
                .hasMessageContaining("seed 59: java.io.IOException: broken disk");
        assertThat(passed).hasSize(48);
    }

    private static long failEveryFifth(long seed) throws IOException {
        if (seed % 10 == 4) {
            throw new AssertionError("lost record");
        }
        if (seed % 10 == 9) {
            throw new IOException("broken disk");
        }
        return seed;
    }
}
