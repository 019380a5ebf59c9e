/** S3 servers that tests run as processes on loopback. */
@NullMarked
package io.rowlock.testkit.s3;

import org.jspecify.annotations.NullMarked;
