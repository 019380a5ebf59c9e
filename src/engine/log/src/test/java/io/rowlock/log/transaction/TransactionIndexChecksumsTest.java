package io.rowlock.log.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.log.index.IndexFile;
import io.rowlock.testkit.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionIndexChecksumsTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 128, 300})
    void checksumsThatGrowInStepsVerifyEachPage(int step) throws IOException {
        TransactionIndexEntries entries = TransactionIndexEntries.EMPTY;
        TransactionIndexChecksums checksums = TransactionIndexChecksums.EMPTY;
        for (long i = 1; i <= 700; i++) {
            entries = entries.append(new AbortedTransaction(7, 2 * i, 2 * i + 1, 2 * i + 2));
            checksums = i % step == 0 ? checksums.extendedTo(entries) : checksums;
        }
        TransactionIndexChecksums stored = TransactionIndexChecksums.decode(
                checksums.extendedTo(entries).encode().array());
        SimDisk disk = new SimDisk(1);
        Path file = Path.of("/0.txnindex");
        disk.replace(file, entries.encode(0).array());

        assertThat(stored.matches(entries)).isTrue();
        assertThat(checksums.matches(entries)).isEqualTo(step == 1);
        try (IndexFile.Transactions index = new IndexFile.Transactions(disk, file, stored)) {
            assertThat(index.entriesBelow(Long.MAX_VALUE).commonPrefix(entries)).isEqualTo(700);
        }
    }
}
