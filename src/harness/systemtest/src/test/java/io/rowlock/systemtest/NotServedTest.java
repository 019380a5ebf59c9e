package io.rowlock.systemtest;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.process.ServerProcess;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that unsupported features are not advertised, so that a stock client fails immediately instead of waiting. */
@ExtendWith(SharedBroker.class)
class NotServedTest {
    NotServedTest() {
        assumeTrue(Target.current() == Target.ROWLOCK);
    }

    /** KIP-848. */
    @Test
    void groupsOfWhichTheBrokerAssignsThePartitions(ServerProcess server) {
        Map<String, Object> config = Map.of("group.id", Clients.uniqueName("group"), "group.protocol", "consumer");
        try (Consumer<byte[], byte[]> consumer = Clients.consumer(server, config)) {
            consumer.subscribe(List.of(Clients.topic(server, "not-served", 1, Map.of())));
            assertThatThrownBy(() -> consumer.poll(Clients.PATIENCE)).isInstanceOf(UnsupportedVersionException.class);
        }
    }
}
