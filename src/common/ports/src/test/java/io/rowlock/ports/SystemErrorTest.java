package io.rowlock.ports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystemException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemErrorTest {

    @ParameterizedTest
    @CsvSource({
        "NO_SPACE, No space left on device",
        "NO_SPACE, Disc quota exceeded",
        "NO_SPACE, There is not enough space on the disk",
        "TOO_MANY_OPEN_FILES, Too many open files in system",
        "TOO_MANY_OPEN_FILES, No file descriptors available",
        "CONNECTION_REFUSED, 'Connection refused: no further information'"
    })
    void knowsTheMessagesOfEachSystem(SystemError error, String message) {
        assertThat(SystemError.values())
                .filteredOn(each -> each.matches(new IOException(message)))
                .containsExactly(error);
    }

    @Test
    void ignoresFileNames() {
        assertThat(SystemError.NO_SPACE.matches(new FileSystemException("/Disk quota exceeded", null, "I/O error")))
                .isFalse();
    }
}
