/** The cost of the backup in a bucket, and the speed of tiered storage. */
@NullMarked
package io.rowlock.bench.bucket;

import org.jspecify.annotations.NullMarked;
