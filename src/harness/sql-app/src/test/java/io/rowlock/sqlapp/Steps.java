package io.rowlock.sqlapp;

import io.quarkus.narayana.jta.QuarkusTransaction;
import io.rowlock.connector.IncomingKafkaRecordMetadata;
import io.rowlock.connector.Record;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** The methods of channels with {@code records-per-transaction}. A record's key names its scenario. */
@Singleton
class Steps {

    /** It is mutable, so that a repeat with the same object would show. */
    public static class Step {
        public String action = "";
        public String text = "";
    }

    /** A step {@code wait} waits for the latch of its scenario, so that a backlog builds up. */
    static final Map<String, CountDownLatch> GATES = new ConcurrentHashMap<>();

    private final Emitter<Record<String, String>> notes;
    private final byte[] result = new byte[3];

    Steps(@Channel("grouped-notes") Emitter<Record<String, String>> notes) {
        this.notes = notes;
    }

    @Incoming("grouped")
    @Outgoing("grouped-out")
    @Transactional(dontRollbackOn = UnsupportedOperationException.class)
    String grouped(Step step, IncomingKafkaRecordMetadata<String, Step> record)
            throws IOException, InterruptedException {
        return run(step, Objects.requireNonNull(record.getKey()));
    }

    @Incoming("contended")
    @Transactional
    void contended(Record<String, Step> record) throws IOException, InterruptedException {
        run(Objects.requireNonNull(record.value()), Objects.requireNonNull(record.key()));
    }

    @Incoming("stalled")
    @Transactional
    void stalled(Step step) throws IOException, InterruptedException {
        run(step, "stalled");
    }

    @Incoming("grouped-inbox")
    @Transactional
    void fromInbox(Step step) throws IOException, InterruptedException {
        run(step, "inbox");
    }

    @Incoming("emitting")
    @Transactional
    void emitting(List<Step> steps) throws IOException, InterruptedException {
        for (Step step : steps) {
            notes.send(Record.of("emitting", run(step, "emitting")));
        }
    }

    /** Overwrites its payload, and returns the same array for each record. */
    @Incoming("arrays")
    @Outgoing("arrays-out")
    @Transactional
    byte[] arrays(byte[] value) throws InterruptedException {
        String text = new String(value, StandardCharsets.US_ASCII);
        System.arraycopy(value, 0, result, 0, result.length);
        Arrays.fill(value, (byte) '?');
        if (text.equals("000")) {
            GATES.computeIfAbsent("arrays", any -> new CountDownLatch(1)).await();
        } else if (text.endsWith("9")) {
            throw new IllegalArgumentException(text);
        }
        return result;
    }

    private String run(Step step, String scenario) throws IOException, InterruptedException {
        step.text += "!";
        Entry entry = new Entry();
        entry.channel = scenario;
        entry.text = step.text;
        entry.persist();
        switch (step.action) {
            case "wait" ->
                GATES.computeIfAbsent(scenario, any -> new CountDownLatch(1)).await();
            case "unchecked" -> throw new IllegalArgumentException(step.text);
            case "checked" -> throw new IOException(step.text);
            case "tolerated" -> throw new UnsupportedOperationException(step.text);
            case "marked" -> QuarkusTransaction.setRollbackOnly();
            case "too long" -> entry.text = "x".repeat(300);
            case "too large" -> {
                return "x".repeat(2 << 20);
            }
            case "emit" -> notes.send(Record.of(scenario, "before " + step.text));
            case "count" -> {
                return count(scenario);
            }
            case "count twice" -> {
                QuarkusTransaction.requiringNew().run(() -> count(scenario));
                count(scenario);
            }
            default -> {}
        }
        return step.text;
    }

    /** Adds 1 with a bulk update, which the entity does not see. Returns the value before. */
    private static String count(String scenario) {
        Entry counter = Entry.find("channel", "counter " + scenario).singleResult();
        Entry.update("text = ?1 WHERE id = ?2", Integer.toString(Integer.parseInt(counter.text) + 1), counter.id);
        return counter.text;
    }
}
