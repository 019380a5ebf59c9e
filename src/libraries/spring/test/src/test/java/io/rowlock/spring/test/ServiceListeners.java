package io.rowlock.spring.test;

import io.rowlock.spring.OutboxTemplate;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.transaction.annotation.Transactional;

/** Listeners of one group that call a transactional service. Each listener's id is also its topic. */
class ServiceListeners {
    static final Set<String> SERVED = ConcurrentHashMap.newKeySet();

    private final Service service;
    private final Consumer<String> writer;

    ServiceListeners(Service service) {
        this.service = service;
        this.writer = service::write;
    }

    /** The start cannot see where a call through the JDK's interface leads. */
    @KafkaListener(id = "writes", topics = "writes", groupId = "services")
    public void writes(String value) {
        writer.accept(value);
    }

    @KafkaListener(id = "reads", topics = "reads", groupId = "services")
    public void reads(String value) {
        service.read(value);
    }

    @KafkaListener(id = "accepts", topics = "accepts", groupId = "services", properties = "rowlock.exactly-once=false")
    public void accepts(String value) {
        service.write(value);
    }

    @KafkaListener(id = "joins", topics = "joins", groupId = "services")
    @Transactional
    public void joins(String value) {
        service.write(value);
    }

    static class Service {
        private final OutboxTemplate<String, String> outbox;

        Service(OutboxTemplate<String, String> outbox) {
            this.outbox = outbox;
        }

        @Transactional
        public void write(String value) {
            outbox.send("served", value);
            SERVED.add(value);
        }

        @Transactional(readOnly = true)
        public void read(String value) {
            SERVED.add(value);
        }
    }
}
