package io.rowlock.spring.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.spring.OutboxTemplate;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.transaction.annotation.Transactional;

/**
 * Listeners that book each value in the table {@code booked} and send it to the topic {@code receipts}. A value can ask for a failure
 * after that work. Each listener's id is also its topic and its group.
 */
class Listeners {
    static final Map<String, Integer> ATTEMPTS = new ConcurrentHashMap<>();
    static final List<Header> HEADERS = List.of(
            new RecordHeader("ä :", new byte[] {0, -1}), new RecordHeader("", new byte[0]), new RecordHeader("", null));

    private static final String BYTES =
            "value.deserializer=org.apache.kafka.common.serialization.ByteArrayDeserializer";

    private final JdbcTemplate jdbc;
    private final OutboxTemplate<String, String> outbox;

    Listeners(JdbcTemplate jdbc, OutboxTemplate<String, String> outbox) {
        this.jdbc = jdbc;
        this.outbox = outbox;
    }

    @KafkaListener(id = "retry", topics = "retry")
    @KafkaListener(id = "reset", topics = "reset")
    @KafkaListener(
            id = "recreated",
            topics = "recreated",
            properties = "allow.auto.create.topics=false",
            autoStartup = "false")
    @KafkaListener(
            id = "replaced",
            topics = "replaced",
            properties = "allow.auto.create.topics=false",
            autoStartup = "false")
    @KafkaListener(id = "promoted", topics = "promoted", autoStartup = "false")
    @KafkaListener(id = "switched", topics = "switched", autoStartup = "false")
    @KafkaListener(id = "overtaken", topics = "overtaken")
    @KafkaListener(id = "dead", topics = "dead", containerFactory = "deadLetters")
    @KafkaListener(id = "careless", topics = "careless", containerFactory = "careless")
    @KafkaListener(
            id = "grouped",
            topics = "grouped",
            containerFactory = "deadLetters",
            autoStartup = "false",
            properties = "rowlock.records-per-transaction=16")
    @KafkaListener(
            id = "rewound",
            topics = "rewound",
            containerFactory = "deadLetters",
            autoStartup = "false",
            properties = "rowlock.records-per-transaction=16")
    @KafkaListener(id = "redriven", topics = "redriven", containerFactory = "deadLetters", autoStartup = "false")
    @KafkaListener(id = "outage", topics = "outage", containerFactory = "deadLetters")
    @Transactional
    public void one(String value) throws IOException {
        if (!book(value)) {
            throw new IOException("Failure for " + value);
        }
    }

    @KafkaListener(id = "rewound-batch", topics = "rewound-batch", batch = "true", autoStartup = "false")
    @KafkaListener(id = "batch", topics = "batch", batch = "true")
    @KafkaListener(
            id = "split",
            topics = "split",
            batch = "true",
            containerFactory = "deadLetters",
            autoStartup = "false")
    @Transactional
    public void many(List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            if (!book(values.get(i))) {
                throw new BatchListenerFailedException("Failure for " + values.get(i), i);
            }
        }
    }

    @KafkaListener(id = "changed", topics = "changed", batch = "true", autoStartup = "false", properties = BYTES)
    @KafkaListener(
            id = "changed-split",
            topics = "changed-split",
            batch = "true",
            containerFactory = "deadLetters",
            autoStartup = "false",
            properties = BYTES)
    @Transactional
    public void changePayloads(List<byte[]> payloads) {
        List<String> values =
                payloads.stream().map(each -> new String(each, UTF_8)).toList();
        payloads.forEach(each -> Arrays.fill(each, (byte) '?'));
        many(values);
    }

    /** Its exception does not name the bad record. */
    @KafkaListener(
            id = "wide",
            topics = {"left", "right"},
            batch = "true",
            containerFactory = "deadLetters",
            autoStartup = "false")
    @Transactional
    public void manyPartitions(ConsumerRecords<String, String> records) throws IOException {
        for (ConsumerRecord<String, String> record : records) {
            one(record.value());
        }
    }

    @KafkaListener(
            id = "inbox",
            groupId = "switched",
            topics = "switched",
            concurrency = "2",
            autoStartup = "false",
            properties = {"rowlock.inbox=true", "rowlock.inbox.max-attempts=3", "rowlock.inbox.backoff.ms=10"})
    @Transactional
    public void fromInbox(ConsumerRecord<String, String> record) throws IOException {
        assertThat(record.headers()).containsSequence(HEADERS);
        one(record.value());
    }

    @KafkaListener(id = "traced", topics = "traced")
    @Transactional
    public void sendAndSchedule(String value) {
        outbox.send("traces", "sent");
        outbox.schedule(value, Instant.now(), "traces", null, "scheduled");
    }

    @KafkaListener(id = "plain", topics = "plain")
    public void withoutTransaction(String value) {
        ATTEMPTS.merge(value, 1, Integer::sum);
    }

    @KafkaListener(id = "off", topics = "off", properties = "rowlock.exactly-once=false")
    @Transactional
    public void switchedOff(String value) {
        book(value);
    }

    boolean book(String value) {
        int attempt = ATTEMPTS.merge(value, 1, Integer::sum);
        jdbc.update("INSERT INTO booked (value) VALUES (?)", value);
        outbox.send("receipts", "key", value);
        if (value.endsWith("disconnects") && attempt == 1) {
            jdbc.execute("SELECT pg_terminate_backend(pg_backend_pid())");
        }
        if (value.endsWith("hides an error")) {
            assertThatThrownBy(() -> jdbc.execute("SELECT 1 / 0")).isInstanceOf(DataAccessException.class);
        }
        int failures = value.endsWith("fails twice") ? 2 : value.endsWith("fails once") ? 1 : 0;
        return !value.endsWith("always fails") && attempt > failures;
    }

    @KafkaListener(id = "handlers", topics = "handlers")
    @Transactional
    static class Handlers {
        private final Listeners listeners;

        Handlers(Listeners listeners) {
            this.listeners = listeners;
        }

        @KafkaHandler
        public void text(String value) {
            listeners.book(value);
        }
    }
}
