/** The node's part of the backup in a bucket: the sections besides the records, the restore and the check. */
@NullMarked
package io.rowlock.node.backup;

import org.jspecify.annotations.NullMarked;
