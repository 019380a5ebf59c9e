package io.rowlock.node.command.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.records.RecordScanner;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Deletes the keys of a topic that its published table lacks, as after the drop of a partition. */
record StaleKeys(Publications publications, AdminSession session) {

    /** Call it when the outbox has none of the rows that have left the table. */
    void delete(String table, String topic) throws SQLException {
        RecordScanner scanner = new RecordScanner(session, session, topic, false);
        Offsets.allRanges(session, scanner.partitions())
                .forEach((id, range) -> scanner.read(id.partition(), range.start(), range.end()));
        while (scanner.isActive()) {
            Set<String> keys = new HashSet<>();
            scanner.pollOrPause(record -> {
                String key = text(record.key());
                if (key != null && record.value() != null) {
                    keys.add(key);
                } else if (key != null) {
                    keys.remove(key);
                }
                return true;
            });
            if (!keys.isEmpty()) {
                publications.prune(table, List.copyOf(keys));
            }
        }
        if (!scanner.unfinished().isEmpty()) {
            throw CommandException.failed("Cannot read the partitions " + scanner.unfinished() + " of the topic "
                    + topic + ". Run rowlock doctor, and then this command again.");
        }
        publications.setStaleKeys(table, false);
    }

    /** Null for a key that no table has written, because PostgreSQL has no such text. */
    private static @Nullable String text(byte @Nullable [] key) {
        String text = key == null ? null : new String(key, UTF_8);
        return text != null && text.indexOf('\0') < 0 && Arrays.equals(key, text.getBytes(UTF_8)) ? text : null;
    }
}
