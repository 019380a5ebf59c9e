package io.rowlock.client;

import java.nio.file.Path;

/** Runs the contract against the embedded broker. */
class EmbeddedConsumerTest extends ConsumerContract {

    @Override
    TestServer start(Path home) {
        return TestServer.embedded(home);
    }
}
