package io.rowlock.admin.redrive;

import io.rowlock.admin.CommandException;
import io.rowlock.admin.Topics;
import io.rowlock.admin.records.RecordScanner;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.Producer;
import io.rowlock.client.RecordHeader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns dead letters into the records that return them, for one redrive. */
final class Copies {

    /** How far a producer's clock may be ahead of that of the node that writes a dead letter. */
    private static final long CLOCK_SKEW_MILLIS = 1_000;

    /** The reason why a letter stays unsent. */
    static final class Unsendable extends Exception {
        private static final long serialVersionUID = 1L;

        Unsendable(String reason) {
            super(reason, null, false, false);
        }
    }

    private final RedriveCaller caller;
    private final @Nullable Destinations destinations;

    /** The number of partitions of each source topic, or 0 if it does not exist. */
    private final Map<String, Integer> sources = new HashMap<>();

    private final Map<String, RecordScanner> originals = new HashMap<>();
    private final Set<String> unreadable = new HashSet<>();
    private final Map<String, Long> createdAtMillis = new HashMap<>();

    /** @param destinations null to send each copy to its source topic */
    Copies(RedriveCaller caller, @Nullable Destinations destinations) {
        this.caller = caller;
        this.destinations = destinations;
    }

    /** The copy always has a partition. */
    OutgoingRecord of(IncomingRecord letter, @Nullable DeadLetter origin) throws Unsendable {
        if (origin == null) {
            throw new Unsendable("It has no header that names a source topic.");
        } else if (origin.topic().equals(letter.topic())) {
            throw new Unsendable("Its source topic is the dead-letter topic itself.");
        }
        int partitions = sources.computeIfAbsent(origin.topic(), this::partitionCount);
        if (partitions == 0) {
            throw new Unsendable("Its source topic does not exist.");
        }
        Integer partition = origin.partition() != null && origin.partition() < partitions ? origin.partition() : null;
        IncomingRecord content = content(letter, origin, partition);
        byte[] key = content.key();
        Destinations.Destination destination = destinations == null
                ? new Destinations.Destination(origin.topic(), null)
                : destinations.of(origin.topic(), origin.group(), key != null);
        if (destination.obstacle() != null) {
            throw new Unsendable(destination.obstacle());
        }
        if (!destination.topic().equals(origin.topic())) {
            List<RecordHeader> headers = new ArrayList<>(origin.redriveHeaders());
            content.headers().stream()
                    .filter(header -> !DeadLetter.isRedriveHeader(header))
                    .forEach(headers::add);
            return new OutgoingRecord(destination.topic(), 0, null, key, content.value(), headers);
        }
        if (partition == null) {
            partition = key == null ? letter.partition() % partitions : Producer.partitionForKey(key, partitions);
        }
        return new OutgoingRecord(origin.topic(), partition, null, key, content.value(), content.headers());
    }

    private int partitionCount(String source) {
        if (!source.matches("[\\w.-]{1,249}") || source.matches("\\.{1,2}")) {
            return 0;
        }
        return Topics.flatten(Topics.existing(caller.session(), List.of(source)))
                .size();
    }

    private IncomingRecord content(IncomingRecord letter, DeadLetter origin, @Nullable Integer partition)
            throws Unsendable {
        IncomingRecord content = letter.with(letter.value(), origin.otherHeaders());
        if (origin.format().equals(DeadLetter.SHARE_GROUP)) {
            content = original(content, origin, partition);
        }
        if (content == null) {
            throw new Unsendable("It has no copy of the original record, which no longer exists.");
        } else if (mayBeAnotherRecord(content, letter, origin)) {
            throw new Unsendable(
                    "It has no copy of the original record, and the record at that offset is newer than the dead letter."
                            + " So is its topic, which may have been re-created. If that record is the right one, produce it again yourself.");
        }
        return content;
    }

    /**
     * Without a copy or the original's timestamp, the evidence is that the record or its topic precedes the dead letter. A producer
     * can set any timestamp, so a later one alone does not show that the topic was re-created.
     */
    private boolean mayBeAnotherRecord(IncomingRecord found, IncomingRecord letter, DeadLetter origin) {
        return !hasCopy(letter)
                && origin.timestamp() == null
                && found.timestampMillis() - CLOCK_SKEW_MILLIS > letter.timestampMillis()
                && createdAtMillis.computeIfAbsent(origin.topic(), caller::createdAtMillis) > letter.timestampMillis();
    }

    private static boolean hasCopy(IncomingRecord letter) {
        return letter.key() != null || letter.value() != null;
    }

    /** A share group's dead letter can lack the original's headers, or its key and value too. */
    private @Nullable IncomingRecord original(IncomingRecord letter, DeadLetter origin, @Nullable Integer partition) {
        boolean hasCopy = hasCopy(letter);
        Long offset = origin.offset();
        if (partition == null || offset == null || (hasCopy && unreadable.contains(origin.topic()))) {
            return hasCopy ? letter : null;
        }
        try {
            return originals
                    .computeIfAbsent(origin.topic(), source -> caller.scanner(source, false))
                    .single(partition, offset)
                    .filter(found -> origin.timestamp() == null || origin.timestamp() == found.timestampMillis())
                    .filter(found -> !hasCopy
                            || (Arrays.equals(found.key(), letter.key())
                                    && Arrays.equals(found.value(), letter.value())))
                    .orElse(hasCopy ? letter : null);
        } catch (CommandException e) {
            if (!hasCopy || e.reason() != CommandException.Reason.DENIED) {
                throw e;
            }
            unreadable.add(origin.topic());
            return letter;
        }
    }
}
