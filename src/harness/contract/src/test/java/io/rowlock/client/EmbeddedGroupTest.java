package io.rowlock.client;

import java.nio.file.Path;

/** The contract with a broker in this process. */
class EmbeddedGroupTest extends GroupContract {

    @Override
    TestServer start(Path home) {
        return TestServer.embedded(home);
    }
}
