package io.rowlock.connector;

/** Ours. */
class RowlockSlowReceiversTest extends SlowReceiversContract {

    RowlockSlowReceiversTest() {
        super(new RowlockDialect());
    }
}
