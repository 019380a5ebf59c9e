package io.rowlock.connector.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.positions.SqlFailures;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;

class RegistryOutageTest {

    /** Has the name of Kafka's class. */
    private static final class SerializationException extends RuntimeException {
        SerializationException(Throwable cause) {
            super(cause);
        }
    }

    @Test
    void anUnreachableServerIsTransientOnlyForASerde() {
        Exception refused = new ConnectException("Connection refused");
        assertThat(SqlFailures.isTransient(new IllegalStateException(new SerializationException(refused))))
                .isTrue();
        assertThat(SqlFailures.isTransient(new IllegalStateException(refused))).isFalse();
        assertThat(SqlFailures.isTransient(new SerializationException(new IllegalArgumentException())))
                .isFalse();
    }
}
