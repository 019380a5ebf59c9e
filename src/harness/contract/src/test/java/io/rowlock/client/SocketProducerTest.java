package io.rowlock.client;

/** The same over TCP. */
class SocketProducerTest extends EmbeddedProducerTest {

    @Override
    boolean inProcess() {
        return false;
    }
}
