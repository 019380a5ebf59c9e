package io.rowlock.node.bucket;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings below {@code rowlock.object-storage}.
 *
 * @param url as {@link BucketUrl#parse} accepts it
 * @param endpoint the URL of an S3 server; null for AWS
 * @param region null for the default
 * @param accessKey null, together with {@code secretKey}, for AWS's standard credential chain
 * @param interval between two manifests
 * @param retention how long a manifest stays in the bucket
 */
public record BucketSettings(
        String url,
        @Nullable String endpoint,
        @Nullable String region,
        @Nullable String accessKey,
        @Nullable String secretKey,
        Duration interval,
        Duration retention) {

    /**
     * Returns the settings for another bucket or prefix, with the same server and keys.
     *
     * @throws io.rowlock.ports.settings.InvalidConfigException if the URL is invalid
     */
    public BucketSettings withUrl(String other) {
        String checked = BucketUrl.parse("The bucket's URL", other).toString();
        return new BucketSettings(checked, endpoint, region, accessKey, secretKey, interval, retention);
    }

    /** @param other null for the same region */
    public BucketSettings withRegion(@Nullable String other) {
        return other == null
                ? this
                : new BucketSettings(url, endpoint, other, accessKey, secretKey, interval, retention);
    }

    /** Leaves out the keys. */
    @Override
    public String toString() {
        return endpoint == null ? url : url + " at " + endpoint;
    }
}
