package io.rowlock.client;

import java.nio.file.Path;

/** The contract with a broker in this process. */
class EmbeddedConsumerTest extends ConsumerContract {

    @Override
    TestServer start(Path home) {
        return TestServer.embedded(home);
    }
}
