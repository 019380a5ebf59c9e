package io.rowlock.client;

/** The same over TCP. */
class SocketGroupTest extends EmbeddedGroupTest {

    @Override
    boolean inProcess() {
        return false;
    }
}
