package io.rowlock.client;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.systemtest.process.KafkaProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import java.nio.file.Path;
import java.util.Map;

/** A broker that a contract runs against. It deletes nothing for its age: some tests write records of 1970. */
interface TestServer extends AutoCloseable {

    String bootstrap();

    /** Ends it and starts it again, with its data, at the same address. */
    void restart();

    @Override
    void close();

    /** Rowlock in this process. */
    static TestServer embedded(Path data) {
        return new TestServer() {
            private EmbeddedBroker broker = start(FreePorts.take());

            private EmbeddedBroker start(int port) {
                return EmbeddedBroker.builder()
                        .dataDirectory(data)
                        .port(port)
                        .setting("log.retention.ms", "-1")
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

    /** Apache Kafka, which is killed where it is to restart. */
    static TestServer kafka() {
        Map<String, String> settings = Map.of("group.initial.rebalance.delay.ms", "0", "log.retention.ms", "-1");
        KafkaProcess kafka = TestServers.kafka("contract", settings);
        kafka.start();
        return new TestServer() {
            @Override
            public String bootstrap() {
                return kafka.bootstrap();
            }

            @Override
            public void restart() {
                kafka.kill();
                kafka.start();
            }

            @Override
            public void close() {
                kafka.close();
            }
        };
    }
}
