package io.rowlock.net.peer;

/** Nothing but memory. */
class InProcessConnectionTest extends ConnectionContract {

    InProcessConnectionTest() {
        super(true);
    }
}
