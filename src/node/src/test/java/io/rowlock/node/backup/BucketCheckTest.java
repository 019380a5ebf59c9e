package io.rowlock.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.ports.SystemClock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class BucketCheckTest {

    private final SampleBackup sample = new SampleBackup();
    private final StringWriter out = new StringWriter();

    private boolean check() throws IOException, InterruptedException {
        out.getBuffer().setLength(0);
        return new BucketCheck(sample.store, new SystemClock(), new PrintWriter(out)).run(null);
    }

    @Test
    void namesEachDamagedChunkWithItsPartitionAndOffsets() throws Exception {
        sample.write(1, true);
        assertThat(check()).isTrue();
        assertThat(out.toString()).contains("Intact chunks and pages: 22", "No damage.");

        sample.store.damage(sample.ordersChunk(2), 0);
        sample.store.delete(List.of(sample.ordersChunk(19)));

        assertThat(check()).isFalse();
        assertThat(out.toString())
                .containsPattern("orders-0, offsets 2 to 2: .* fails its checksum")
                .containsPattern("orders-0, offsets 19 to 19: .* is missing")
                .contains("Damaged or missing objects: 2");
    }

    @Test
    void findsAChangeAtEitherEndOfEveryObject() throws Exception {
        sample.write(1, true);
        for (String key : sample.store.keys()) {
            for (int position : List.of(0, -1)) {
                sample.store.damage(key, position);
                assertThat(check()).as(key).isFalse();
                assertThat(out.toString()).contains(key, "Damaged or missing objects: 1");
                sample.store.damage(key, position);
            }
        }
    }
}
