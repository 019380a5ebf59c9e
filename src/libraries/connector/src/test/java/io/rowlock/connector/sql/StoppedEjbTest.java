package io.rowlock.connector.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.positions.SqlFailures;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The exceptions have the simple names of those in WildFly and Open Liberty. */
class StoppedEjbTest {

    private static final class ComponentIsStoppedException extends RuntimeException {}

    private static final class EJBComponentUnavailableException extends RuntimeException {}

    private static final class EJBStoppedException extends RuntimeException {}

    @Test
    void aRecordIsNotAtFaultIfItsEjbHasStopped() {
        assertThat(List.of(
                        new ComponentIsStoppedException(),
                        new EJBComponentUnavailableException(),
                        new EJBStoppedException()))
                .allMatch(stopped -> SqlFailures.isTransient(new IllegalStateException(stopped)));
        assertThat(SqlFailures.isTransient(new IllegalStateException("EJBStoppedException")))
                .isFalse();
    }
}
