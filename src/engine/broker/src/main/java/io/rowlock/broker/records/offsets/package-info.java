/** ListOffsets and DeleteRecords: offset lookups, and changes of the log start offset. */
@NullMarked
package io.rowlock.broker.records.offsets;

import org.jspecify.annotations.NullMarked;
