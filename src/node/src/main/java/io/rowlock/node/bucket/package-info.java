/** Opens the bucket that a node's settings name: a directory, or a bucket of an S3 server. */
@NullMarked
package io.rowlock.node.bucket;

import org.jspecify.annotations.NullMarked;
