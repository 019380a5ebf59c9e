package io.rowlock.connector.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.positions.GroupLimit;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class GroupLimitTest {

    private final Exception badRecord = new IllegalArgumentException("no such account");

    private long nanos;
    private final GroupLimit limit = new GroupLimit("payments", 64, () -> nanos);

    @Test
    void aFailedCommitHalvesTheLimitAndEachCommitRaisesIt() {
        limit.onFailedCommit(64);
        limit.onCommit(32);
        assertThat(limit.records()).isEqualTo(33);

        for (int i = 0; i < 100; i++) {
            limit.onCommit(1);
        }
        assertThat(limit.records()).isEqualTo(64);
    }

    @Test
    void recordsRunSinglyAfterAConflictAndForLongerAfterAStall() {
        limit.onFailure(10, new SQLException("deadlock", "40P01"), false);
        assertThat(limit.records()).isOne();
        nanos += GroupLimit.AFTER_CONFLICT.toNanos();
        assertThat(limit.records()).isEqualTo(64);

        limit.onFailure(2, new SQLException("idle in transaction", "25P03"), true);
        nanos += GroupLimit.AFTER_CONFLICT.toNanos();
        assertThat(limit.records()).isOne();
        nanos += GroupLimit.AFTER_STALL.toNanos();
        assertThat(limit.records()).isEqualTo(64);
    }

    @Test
    void badRecordsEndTheGroupsOnlyIfEachSecondRecordFails() {
        for (int i = 0; i < GroupLimit.EARLY_FAILURES_MAX; i++) {
            limit.onFailure(2, badRecord, false);
            limit.onCommit(20);
        }
        assertThat(limit.records()).isEqualTo(64);

        for (int i = 0; i < GroupLimit.EARLY_FAILURES_MAX; i++) {
            limit.onFailure(2, badRecord, false);
            limit.onCommit(1);
        }
        assertThat(limit.records()).isOne();
    }
}
