package io.rowlock.broker.erasure;

import io.rowlock.broker.backup.format.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * What this node knows of the bucket.
 *
 * @param location empty without a bucket
 * @param manifest the published one, or null if this node has not read it
 * @param collectedBelow this node's collector has deleted the unlisted objects of earlier generations
 */
public record BucketProgress(String location, @Nullable Manifest manifest, long collectedBelow) {

    public static final BucketProgress NO_BUCKET = new BucketProgress("", null, Long.MAX_VALUE);
}
