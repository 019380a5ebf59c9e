package io.rowlock.client;

import io.rowlock.protocol.record.CompressionType;
import java.time.Duration;

/**
 * How a producer delivers.
 *
 * @param acks when a record counts as delivered
 * @param compression of batches
 * @param batchBytesMax how much of one partition goes together at most, before compression. A topic that takes less finds its
 *     batches cut in halves until they fit
 * @param recordBytesMax the largest record that is tried
 * @param bufferBytes what records that are not delivered may take together; further ones wait for room
 * @param deliveryTimeout how long a record may take, waiting and retries included
 */
public record ProducerConfig(
        Acks acks,
        CompressionType compression,
        int batchBytesMax,
        int recordBytesMax,
        long bufferBytes,
        Duration deliveryTimeout) {

    /** Below what a topic takes by default, with room for what surrounds the records. */
    private static final int BATCH_BYTES = 1_000_000;

    private static final int RECORD_BYTES = 1024 * 1024;
    private static final long BUFFER_BYTES = 32L * 1024 * 1024;

    public ProducerConfig {
        if (batchBytesMax < 1 || recordBytesMax < 1 || bufferBytes < recordBytesMax) {
            throw new IllegalArgumentException(
                    "batchBytesMax and recordBytesMax must be positive, and bufferBytes at least" + " recordBytesMax: "
                            + batchBytesMax + ", " + recordBytesMax + ", " + bufferBytes);
        }
        if (deliveryTimeout.isNegative() || deliveryTimeout.isZero()) {
            throw new IllegalArgumentException("a delivery must be given time, not " + deliveryTimeout);
        }
    }

    /** Delivered by all replicas in sync, not compressed, within two minutes. */
    public static ProducerConfig defaults() {
        return new ProducerConfig(
                Acks.ALL, CompressionType.NONE, BATCH_BYTES, RECORD_BYTES, BUFFER_BYTES, Duration.ofMinutes(2));
    }

    public ProducerConfig withAcks(Acks when) {
        return new ProducerConfig(when, compression, batchBytesMax, recordBytesMax, bufferBytes, deliveryTimeout);
    }

    public ProducerConfig withCompression(CompressionType type) {
        return new ProducerConfig(acks, type, batchBytesMax, recordBytesMax, bufferBytes, deliveryTimeout);
    }

    public ProducerConfig withBatchBytesMax(int bytes) {
        return new ProducerConfig(acks, compression, bytes, recordBytesMax, bufferBytes, deliveryTimeout);
    }

    public ProducerConfig withRecordBytesMax(int bytes) {
        return new ProducerConfig(acks, compression, batchBytesMax, bytes, bufferBytes, deliveryTimeout);
    }

    public ProducerConfig withBufferBytes(long bytes) {
        return new ProducerConfig(acks, compression, batchBytesMax, recordBytesMax, bytes, deliveryTimeout);
    }

    public ProducerConfig withDeliveryTimeout(Duration timeout) {
        return new ProducerConfig(acks, compression, batchBytesMax, recordBytesMax, bufferBytes, timeout);
    }

    /** Whether brokers are to recognize what they have already. */
    public boolean isIdempotent() {
        return acks == Acks.ALL;
    }
}
