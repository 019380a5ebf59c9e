package io.rowlock.connector;

import io.rowlock.embedded.EmbeddedBroker;
import java.util.Map;

/** Ours, which otherwise reaches the broker within this process, over TCP. */
class RowlockSocketPassingOnTest extends PropagationContract {

    RowlockSocketPassingOnTest() {
        super(new RowlockDialect());
    }

    @Override
    Map<String, String> config(EmbeddedBroker broker, String... attributes) {
        Map<String, String> config = super.config(broker, attributes);
        config.put("mp.messaging.connector.rowlock.in-process", "false");
        return config;
    }
}
