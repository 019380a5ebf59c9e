package io.rowlock.bench.client;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** Produces with Kafka's producer at its defaults, in this JVM, so that the client stays warm between runs. */
public final class StockProducer implements AutoCloseable {
    private final Producer<byte[], byte[]> producer;
    private final String topic;
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();

    /** Connects, and fetches the topic's metadata. */
    public StockProducer(String bootstrap, String topic) {
        this.producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new ByteArraySerializer(), new ByteArraySerializer());
        this.topic = topic;
        producer.partitionsFor(topic);
    }

    /** Sends records without keys as fast as possible, and returns the seconds until the last acknowledgement. */
    public double send(int records, int recordBytes) {
        return send(records, recordBytes, number -> null);
    }

    /** Sends a record for each {@code step}-th key from {@code first} on, and below {@code end}. */
    public void sendKeys(int first, int end, int step, int recordBytes) {
        send(
                (end - first + step - 1) / step,
                recordBytes,
                number -> ByteBuffer.allocate(Integer.BYTES)
                        .putInt(first + number * step)
                        .array());
    }

    private double send(int records, int recordBytes, IntFunction<byte @Nullable []> keys) {
        byte[] value = new byte[recordBytes];
        new Random(1).nextBytes(value);
        Callback callback = (metadata, e) -> {
            if (e != null) {
                failure.set(e);
            }
        };
        long begin = System.nanoTime();
        for (int i = 0; i < records && failure.get() == null; i++) {
            Future<RecordMetadata> unused = producer.send(new ProducerRecord<>(topic, keys.apply(i), value), callback);
        }
        producer.flush();
        if (failure.get() != null) {
            throw new IllegalStateException("the broker rejected a record of " + topic, failure.get());
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    @Override
    public void close() {
        producer.close();
    }
}
