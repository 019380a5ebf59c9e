package io.rowlock.client;

import java.nio.file.Path;

/** Runs the contract against the embedded broker. */
class EmbeddedConsumerProtocolTest extends ConsumerProtocolContract {

    @Override
    TestServer start(Path home) {
        return TestServer.embedded(home);
    }
}
