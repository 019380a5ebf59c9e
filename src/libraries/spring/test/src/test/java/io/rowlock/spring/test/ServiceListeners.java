package io.rowlock.spring.test;

import io.rowlock.spring.OutboxTemplate;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Listeners of one group that call a transactional service. Each listener's id is also its topic. */
class ServiceListeners {
    static final Set<String> SERVED = ConcurrentHashMap.newKeySet();

    static final Set<String> ROLLED_BACK = ConcurrentHashMap.newKeySet();
    static volatile @Nullable String rejection;

    private final Service service;
    private final Consumer<String> writer;

    ServiceListeners(Service service) {
        this.service = service;
        this.writer = service::write;
    }

    /** The start cannot see where a call through the JDK's interface leads. */
    @KafkaListener(id = "writes", topics = "writes", groupId = "services")
    public void writes(String value) {
        try {
            writer.accept(value);
        } catch (Error e) {
            rejection = e.getMessage();
            throw e;
        }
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
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    if (status == STATUS_ROLLED_BACK) {
                        ROLLED_BACK.add(value);
                    }
                }
            });
            SERVED.add(value);
        }

        @Transactional(readOnly = true)
        public void read(String value) {
            SERVED.add(value);
        }
    }
}
