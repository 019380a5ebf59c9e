/** Removes the remains of deleted records from the disks and the bucket, and stores up to when that is done. */
@NullMarked
package io.rowlock.broker.erasure;

import org.jspecify.annotations.NullMarked;
