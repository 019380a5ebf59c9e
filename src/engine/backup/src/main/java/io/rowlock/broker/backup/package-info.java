/** Connects the backup and the restore of topics to a broker. */
@NullMarked
package io.rowlock.broker.backup;

import org.jspecify.annotations.NullMarked;
