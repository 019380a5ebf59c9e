package io.rowlock.bench.micro;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.bench.report.HotPathTable;
import io.rowlock.protocol.record.BatchValidation.Valid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    @Test
    void tableShowsTimeAndAllocation(@TempDir Path directory) throws IOException {
        Path csv = directory.resolve("pieces.csv");
        assertThat(HotPathTable.of(csv)).isEmpty();
        Files.write(
                csv,
                List.of(
                        "\"Benchmark\",\"Mode\",\"Threads\",\"Samples\",\"Score\",\"Score Error (99.9%)\",\"Unit\"",
                        "\"io.rowlock.bench.micro.HotPathBenchmark.append\",\"avgt\",1,10,17621.6,1200,\"ns/op\"",
                        "\"io.rowlock.bench.micro.HotPathBenchmark.append:gc.alloc.rate.norm\",\"avgt\",1,10,618.4,1.5,\"B/op\""));
        assertThat(HotPathTable.of(csv)).endsWith("| --- |\n| append | 17.62 ± 1.20 | 618 |\n");
    }
}
