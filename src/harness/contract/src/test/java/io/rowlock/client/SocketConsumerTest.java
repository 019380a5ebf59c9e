package io.rowlock.client;

/** The same over TCP. */
class SocketConsumerTest extends EmbeddedConsumerTest {

    @Override
    boolean inProcess() {
        return false;
    }
}
