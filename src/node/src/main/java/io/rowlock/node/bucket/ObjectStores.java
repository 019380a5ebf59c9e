package io.rowlock.node.bucket;

import io.rowlock.ports.objects.DirectoryObjectStore;
import io.rowlock.ports.objects.ObjectStore;

/** Chooses the adapter for a bucket's URL. Opening sends no request, so it also succeeds while the bucket is unreachable. */
public final class ObjectStores {

    private ObjectStores() {}

    /** Opens a bucket that may be new. The caller closes it. */
    public static ObjectStore open(BucketSettings settings) {
        return open(settings, false);
    }

    /** @param used whether the bucket is known to have objects, so that a missing directory is a failure */
    public static ObjectStore open(BucketSettings settings, boolean used) {
        BucketUrl url = BucketUrl.parse("The bucket's URL", settings.url());
        if (url instanceof BucketUrl.Directory directory) {
            return new DirectoryObjectStore(directory.path(), used);
        }
        return S3ObjectStore.open(settings, (BucketUrl.S3) url);
    }
}
