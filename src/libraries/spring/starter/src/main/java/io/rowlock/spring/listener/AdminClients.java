package io.rowlock.spring.listener;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;

/** The admin clients of the listeners' background checks, one for each cluster and user. Thread-safe. */
final class AdminClients implements AutoCloseable {

    /** By the settings that select a cluster and a user. */
    private final Map<Map<String, Object>, Admin> admins = new ConcurrentHashMap<>();

    Admin of(Map<String, Object> consumerSettings) {
        Map<String, Object> settings = TopicIds.adminSettings(consumerSettings);
        Map<String, Object> key = new HashMap<>(settings);
        key.keySet().retainAll(AdminClientConfig.configNames());
        return admins.computeIfAbsent(key, any -> Admin.create(settings));
    }

    @Override
    public void close() {
        admins.values().forEach(admin -> admin.close(Duration.ZERO));
    }
}
