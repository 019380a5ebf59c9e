package io.rowlock.client;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import java.nio.file.Path;
import java.util.Map;

/**
 * A broker that a contract runs against. It has no time-based retention, because some tests write records dated 1970.
 */
interface TestServer extends AutoCloseable {

    String bootstrap();

    /** Restarts the broker with its data, at the same address. */
    void restart();

    @Override
    void close();

    /** Starts an embedded Rowlock broker. */
    static TestServer embedded(Path data) {
        return new TestServer() {
            private EmbeddedBroker broker = start(FreePorts.take());

            private EmbeddedBroker start(int port) {
                return EmbeddedBroker.builder()
                        .dataDirectory(data)
                        .port(port)
                        .setting("log.retention.ms", "-1")
                        .setting("group.consumer.min.heartbeat.interval.ms", "200")
                        .setting("group.consumer.heartbeat.interval.ms", "200")
                        .start();
            }

            @Override
            public String bootstrap() {
                return broker.bootstrapServers();
            }

            @Override
            public void restart() {
                int port = broker.port();
                broker.close();
                broker = start(port);
            }

            @Override
            public void close() {
                broker.close();
            }
        };
    }

    /** Starts Apache Kafka. */
    static TestServer kafka() {
        Map<String, String> settings = Map.of(
                "group.initial.rebalance.delay.ms",
                "0",
                "log.retention.ms",
                "-1",
                "group.consumer.min.heartbeat.interval.ms",
                "200",
                "group.consumer.heartbeat.interval.ms",
                "200",
                "share.coordinator.state.topic.num.partitions",
                "1",
                "share.coordinator.state.topic.replication.factor",
                "1",
                "share.coordinator.state.topic.min.isr",
                "1",
                "transaction.state.log.num.partitions",
                "1");
        return process(TestServers.kafka("contract", settings));
    }

    /** Starts a broker process. A restart kills it. */
    static TestServer process(ServerProcess broker) {
        broker.start();
        return new TestServer() {
            @Override
            public String bootstrap() {
                return broker.bootstrap();
            }

            @Override
            public void restart() {
                broker.kill();
                broker.start();
            }

            @Override
            public void close() {
                broker.close();
            }
        };
    }
}
