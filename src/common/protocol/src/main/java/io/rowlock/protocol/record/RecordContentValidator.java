package io.rowlock.protocol.record;

import io.netty.buffer.ByteBuf;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.BatchValidation.Invalid;
import io.rowlock.protocol.record.BatchValidation.RecordError;
import io.rowlock.protocol.record.BatchValidation.Rewritten;
import io.rowlock.protocol.record.BatchValidation.Valid;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates the records of a produced batch against the topic's configs, by the rules of Kafka's broker. A batch is
 * accepted, rejected with its invalid records (KIP-467), or recompressed with the topic's codec. Immutable and
 * thread-safe.
 *
 * <p>The max timestamp in a header cannot always be trusted. Some clients, such as Sarama, have sent -1.
 *
 * @param maxBatchBytes the topic's {@code max.message.bytes}, which also applies to a rewritten batch
 * @param keyRequired whether every record needs a key, as in a compacted topic
 * @param compression the topic's {@code compression.type}, or null to retain the producer's codec
 * @param schemas null unless the topic validates schemas
 */
public record RecordContentValidator(
        int maxBatchBytes,
        TimestampBounds timestamps,
        boolean keyRequired,
        @Nullable Compression compression,
        @Nullable SchemaCheck schemas) {

    /** The rules of a topic that validates no schemas. */
    public RecordContentValidator(
            int maxBatchBytes, TimestampBounds timestamps, boolean keyRequired, @Nullable Compression compression) {
        this(maxBatchBytes, timestamps, keyRequired, compression, null);
    }

    /** The maximum number of invalid records to report. */
    private static final int MAX_RECORD_ERRORS = 100;

    private static final int FIRST_BUFFER_BYTES = 4 * 1024;

    /**
     * The fast path, for event loops. Walks the records of an uncompressed batch and corrects its header's max timestamp. Accepts
     * a compressed batch on its header if that is plausible and the topic has no rule that needs the records.
     *
     * @param batch whose header is valid
     * @param decompressAll whether no compressed batch is accepted on its header
     * @return false if {@link #validate} has to decide
     */
    public boolean acceptInPlace(RecordBatch batch, long nowMillis, boolean decompressAll) {
        if (batch.timestampType() == TimestampType.LOG_APPEND_TIME
                || (compression != null && batch.compressionType() != compression.type())) {
            return false;
        }
        return batch.compressionType() == CompressionType.NONE
                ? acceptUncompressed(batch, nowMillis)
                : !decompressAll && !keyRequired && schemas == null && timestamps.trustHeader(batch, nowMillis);
    }

    private boolean acceptUncompressed(RecordBatch batch, long nowMillis) {
        UncompressedRecords records = new UncompressedRecords(batch);
        LeadingSchemaIds ids = schemas == null ? null : new LeadingSchemaIds(schemas);
        long baseTimestamp = batch.baseTimestamp();
        long maxTimestamp = RecordBatch.NO_TIMESTAMP;
        for (int left = batch.count(); left > 0; left--) {
            if (!records.next() || (keyRequired && !records.hasKey()) || (ids != null && !ids.accept(records))) {
                return false;
            }
            long timestamp = baseTimestamp + records.timestampDelta();
            if (!timestamps.allow(timestamp, nowMillis)) {
                return false;
            }
            maxTimestamp = Math.max(maxTimestamp, timestamp);
        }
        if (!records.atEnd()) {
            return false;
        }
        batch.setTimestamp(TimestampType.CREATE_TIME, maxTimestamp);
        return true;
    }

    /**
     * Validates every record, and decompresses the batch if necessary. Corrects a wrong max timestamp in place. Needs
     * only the codec's memory, plus at most {@code maxBatchBytes} for a rewritten batch.
     *
     * @param records one batch with a valid header; unchanged except for the max timestamp
     * @param maxPlainBytes the limit on the decompressed size
     */
    public BatchValidation validate(ByteBuf records, long nowMillis, long maxPlainBytes) {
        RecordBatch batch = new RecordBatch(records);
        CompressionType own = batch.compressionType();
        if (own == null) {
            throw new IllegalArgumentException("unknown compression type in batch attributes " + batch.attributes());
        }
        Compression other = compression != null && own != compression.type() ? compression : null;
        try {
            Invalid mismatch = schemas == null ? null : schemas.check(batch, maxPlainBytes);
            if (mismatch != null) {
                return mismatch;
            }
            Findings findings = new Findings(batch, nowMillis);
            BatchValidation result =
                    other == null ? validateInPlace(findings, maxPlainBytes) : rewrite(findings, other, maxPlainBytes);
            if (result instanceof Valid && findings.misnumbered) {
                Compression same = compression != null && own == compression.type()
                        ? compression
                        : Compression.withDefaultLevel(own);
                return rewrite(new Findings(batch, nowMillis), same, maxPlainBytes);
            }
            return result;
        } catch (InvalidRecordsException e) {
            return new Invalid(ErrorCode.INVALID_RECORD, String.valueOf(e.getMessage()));
        }
    }

    private static BatchValidation validateInPlace(Findings findings, long maxPlainBytes)
            throws InvalidRecordsException {
        RecordBatch batch = findings.batch;
        try (RecordStream stream = new RecordStream(batch, maxPlainBytes, null)) {
            findings.collect(stream);
        }
        Invalid invalid = findings.rejection();
        if (invalid != null) {
            return invalid;
        }
        if (batch.timestampType() == TimestampType.CREATE_TIME) {
            batch.setTimestamp(TimestampType.CREATE_TIME, findings.maxTimestamp);
        }
        return Valid.VALID;
    }

    private BatchValidation rewrite(Findings findings, Compression target, long maxPlainBytes)
            throws InvalidRecordsException {
        RecordBatch batch = findings.batch;
        ByteBuf out = batch.buffer().alloc().buffer(Math.min(FIRST_BUFFER_BYTES, Math.max(1, maxBatchBytes)));
        BatchValidation result = null;
        try {
            out.writeBytes(batch.buffer(), batch.start(), RecordBatch.HEADER_BYTES);
            BoundedOutput records = new BoundedOutput(out, maxBatchBytes - RecordBatch.HEADER_BYTES);
            copy(findings, records, target, maxPlainBytes);
            long size = RecordBatch.HEADER_BYTES + records.written();
            result = findings.rejection();
            if (result == null && size > maxBatchBytes) {
                result = new Invalid(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        "with the topic's compression.type the batch takes " + size
                                + " bytes, which exceeds the limit of " + maxBatchBytes);
            }
            if (result == null) {
                result = new Rewritten(seal(out, batch, target.type(), findings.maxTimestamp));
            }
            return result;
        } finally {
            if (!(result instanceof Rewritten)) {
                out.release();
            }
        }
    }

    private static void copy(Findings findings, BoundedOutput out, Compression target, long maxPlainBytes)
            throws InvalidRecordsException {
        try (OutputStream compressed = Compressor.open(target, out);
                RecordStream stream = new RecordStream(findings.batch, maxPlainBytes, compressed)) {
            findings.collect(stream);
        } catch (IOException e) {
            throw new IllegalStateException("an in-memory stream failed", e);
        }
    }

    private static ByteBuf seal(ByteBuf out, RecordBatch source, CompressionType type, long maxTimestamp) {
        out.setShort(
                RecordBatch.ATTRIBUTES_INDEX,
                RecordBatch.attributes(type, source.timestampType(), source.isTransactional(), source.isControl()));
        out.setLong(RecordBatch.MAX_TIMESTAMP_INDEX, maxTimestamp);
        return BatchRewriter.seal(out);
    }

    /** The problems and the max timestamp found in one batch. */
    private final class Findings {
        final RecordBatch batch;
        private final long nowMillis;
        private final List<RecordError> errors = new ArrayList<>();
        private boolean anyTimestamp;
        long maxTimestamp = RecordBatch.NO_TIMESTAMP;
        /** Whether an offset delta is wrong. Some clients send such batches, and consumers must not see them. */
        boolean misnumbered;

        Findings(RecordBatch batch, long nowMillis) {
            this.batch = batch;
            this.nowMillis = nowMillis;
        }

        void collect(RecordStream stream) throws InvalidRecordsException {
            for (int index = 0; stream.next(); index++) {
                misnumbered |= stream.offsetDelta() != index;
                maxTimestamp = Math.max(maxTimestamp, stream.timestamp());
                if (keyRequired && !stream.hasKey()) {
                    add(index, "a compacted topic cannot accept a record without a key");
                    continue;
                }
                String problem = timestamps.problem(batch, stream.timestamp(), nowMillis);
                if (problem != null) {
                    anyTimestamp = true;
                    add(index, problem);
                }
            }
        }

        private void add(int index, String message) {
            if (errors.size() < MAX_RECORD_ERRORS) {
                errors.add(new RecordError(index, message));
            }
        }

        @Nullable
        Invalid rejection() {
            if (errors.isEmpty()) {
                return null;
            }
            String first = "record " + errors.get(0).batchIndex() + ": "
                    + errors.get(0).message();
            return anyTimestamp
                    ? new Invalid(
                            ErrorCode.INVALID_TIMESTAMP,
                            "the batch was rejected for invalid timestamps; " + first,
                            errors)
                    : new Invalid(ErrorCode.INVALID_RECORD, "the batch was rejected; " + first, errors);
        }
    }
}
