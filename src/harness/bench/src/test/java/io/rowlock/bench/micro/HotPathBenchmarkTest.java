package io.rowlock.bench.micro;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.protocol.record.BatchValidation.Valid;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class HotPathBenchmarkTest {
    private final HotPathBenchmark pieces = new HotPathBenchmark();
    private final HotPathBenchmark.Request request = new HotPathBenchmark.Request();

    @Test
    void requestBenchmarksDoTheirWork() {
        assertThat(pieces.frame(request)).isEqualTo(1);
        assertThat(pieces.frame(request)).isEqualTo(2);
        assertThat(pieces.decode(request).topicData()).hasSize(1);
        assertThat(pieces.validate(request)).isInstanceOf(Valid.class);
    }

    @Test
    void logBenchmarksDoTheirWork() throws IOException {
        HotPathBenchmark.Log log = new HotPathBenchmark.Log();
        try {
            log.startOver();
            assertThat(pieces.append(request, log).logEndOffset()).isEqualTo(15);
            assertThat(pieces.sync(request, log)).isEqualTo(30);
        } finally {
            log.remove();
        }
        HotPathBenchmark.FullLog full = new HotPathBenchmark.FullLog();
        try {
            full.startOver();
            assertThat(pieces.index(full)).isTrue();
            assertThat(pieces.fetchPlan(full)).isPositive();
        } finally {
            full.remove();
        }
    }
}
