package io.rowlock.connector;

/** Runs the contract on this connector. */
class RowlockSlowReceiversTest extends SlowReceiversContract {

    RowlockSlowReceiversTest() {
        super(new RowlockDialect());
    }
}
