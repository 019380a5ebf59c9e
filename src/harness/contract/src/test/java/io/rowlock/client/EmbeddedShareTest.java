package io.rowlock.client;

import java.nio.file.Path;

/** Runs the contract against the embedded broker. */
class EmbeddedShareTest extends ShareContract {

    @Override
    TestServer start(Path home) {
        return TestServer.embedded(home);
    }
}
