package io.rowlock.http.api.records;

import io.rowlock.admin.records.RecordScanner;
import java.util.Map;
import java.util.Set;

/** The records that a search checks, in one direction. */
interface SearchScan {

    /** Passes the next records to the visitor. Returns false if the caller should pause before the next poll. */
    boolean poll(RecordScanner.Visitor visitor);

    /** Whether records are left, and can be read. */
    boolean isActive();

    /** Returns the offset at which each partition continues. */
    Map<Integer, Long> positions();

    /** Returns the partitions that were not read to their end, because no leader responded. */
    Set<Integer> unavailable();

    /** Reads each partition from its start to its end offset. */
    record Forward(RecordScanner scan) implements SearchScan {

        static Forward from(RecordScanner scan, Map<Integer, Selection.Start> starts) {
            starts.forEach((partition, start) ->
                    scan.read(partition, start.offset(), start.range().end()));
            return new Forward(scan);
        }

        @Override
        public boolean poll(RecordScanner.Visitor visitor) {
            return scan.poll(visitor);
        }

        @Override
        public boolean isActive() {
            return scan.isActive();
        }

        @Override
        public Map<Integer, Long> positions() {
            return scan.positions();
        }

        @Override
        public Set<Integer> unavailable() {
            return scan.isActive() ? scan.failing() : scan.unfinished();
        }
    }
}
