package io.rowlock.broker.outbox.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.SinkChanges;
import io.rowlock.broker.outbox.source.SinkRecord;
import io.rowlock.protocol.record.Murmur2;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the headers with which a producer schedules or cancels a record. */
final class IntakeRecords implements RecordMapper {
    private static final String DUE = "rowlock-due";
    private static final String ID = "rowlock-schedule-id";
    private static final String CANCEL = "rowlock-cancel";
    private static final Set<String> NAMES = Set.of(DUE, ID, CANCEL);

    /** With the intake's name before it, an id stays within the 500 bytes of {@code rowlock.schedule}. */
    private static final int VALUE_BYTES_MAX = 250;

    private static final Instant DUE_MAX = Instant.parse("9999-12-31T23:59:59.999Z");

    /** As milliseconds, such a number is a time before September 2001, and would be due at once. */
    private static final Pattern SECONDS_OR_DELAY = Pattern.compile("0*[1-9][0-9]{0,11}");

    private final int intakePartitions;
    private final boolean keepsPartitions;

    /** @param keepsPartitions whether a partition of the intake stands for the same one of the target */
    IntakeRecords(int intakePartitions, boolean keepsPartitions) {
        this.intakePartitions = intakePartitions;
        this.keepsPartitions = keepsPartitions;
    }

    @Override
    public long add(SinkRecord record, SinkChanges changes) {
        try {
            changes.commands().add(command(record));
        } catch (IllegalArgumentException e) {
            changes.parked()
                    .add(SinkChanges.Parked.of(record, SinkChanges.Reason.INVALID, String.valueOf(e.getMessage())));
        }
        return 0;
    }

    private SinkChanges.Command command(SinkRecord record) {
        Map<String, String> request = new HashMap<>();
        List<OutboxRow.Header> others = new ArrayList<>();
        for (OutboxRow.Header header : record.headers()) {
            if (!NAMES.contains(header.key())) {
                others.add(header);
            } else if (request.put(header.key(), text(header)) != null) {
                throw new IllegalArgumentException("The header " + header.key() + " is repeated: send it once");
            }
        }
        String due = request.get(DUE);
        if ((due != null) == request.containsKey(CANCEL)) {
            throw new IllegalArgumentException(
                    "The record needs either the header " + DUE + " or the header " + CANCEL);
        }
        SinkRecord rest = new SinkRecord(
                record.partition(), record.offset(), record.timestamp(), record.key(), record.value(), others);
        return due == null
                ? new SinkChanges.Command(rest, request.get(CANCEL), null, null)
                : new SinkChanges.Command(rest, request.get(ID), millis(due), targetPartition(record));
    }

    /** A key that the Java client's partitioner has placed is partitioned on delivery, so that it follows added partitions. */
    private @Nullable Integer targetPartition(SinkRecord record) {
        byte[] key = record.key();
        boolean isOtherPartitioner =
                key != null && (Murmur2.hash(key) & Integer.MAX_VALUE) % intakePartitions != record.partition();
        return keepsPartitions && isOtherPartitioner ? record.partition() : null;
    }

    private static String text(OutboxRow.Header header) {
        byte[] value = header.value();
        String text = value == null || value.length > VALUE_BYTES_MAX ? "" : new String(value, UTF_8);
        if (text.isEmpty() || text.indexOf('\0') >= 0 || !Arrays.equals(value, text.getBytes(UTF_8))) {
            throw new IllegalArgumentException("The header " + header.key() + " is invalid: send 1 to "
                    + VALUE_BYTES_MAX + " bytes of UTF-8 text");
        }
        return text;
    }

    /** Rounds up, so that the record is never early. */
    private static long millis(String text) {
        String invalid = "The header " + DUE + " is '" + text
                + "': send milliseconds since 1970, or a time such as 2030-01-31T12:00:00Z, up to the year 9999";
        if (SECONDS_OR_DELAY.matcher(text).matches()) {
            throw new IllegalArgumentException(invalid + ". This number looks like seconds, or like a delay");
        }
        Instant due;
        try {
            due = text.chars().allMatch(c -> c >= '0' && c <= '9')
                    ? Instant.ofEpochMilli(Long.parseLong(text))
                    : OffsetDateTime.parse(text).toInstant();
        } catch (NumberFormatException | DateTimeException e) {
            throw new IllegalArgumentException(invalid, e);
        }
        if (due.isBefore(Instant.EPOCH) || due.isAfter(DUE_MAX)) {
            throw new IllegalArgumentException(invalid);
        }
        return due.plusNanos(999_999).toEpochMilli();
    }
}
