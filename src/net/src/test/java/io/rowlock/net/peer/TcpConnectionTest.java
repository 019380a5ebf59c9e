package io.rowlock.net.peer;

/** A socket. */
class TcpConnectionTest extends ConnectionContract {

    TcpConnectionTest() {
        super(false);
    }
}
