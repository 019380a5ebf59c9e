package io.rowlock.node.bucket;

import io.rowlock.testkit.s3.MinioServer;
import io.rowlock.testkit.s3.S3Server;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import software.amazon.awssdk.services.s3.S3Client;

/** The contract on a bucket with versioning, and with Object Lock in compliance mode. */
@SafetyTier
class LockedMinioObjectStoreTest extends S3ServerContract {
    @Override
    S3Server start(Path directory) throws IOException {
        S3Server server = MinioServer.start(directory);
        BucketSettings access = settings(server.url(), server.endpoint(), S3Server.ACCESS_KEY, S3Server.SECRET_KEY);
        try (S3Client s3 = S3Clients.create(access, new CredentialChain(access))) {
            Wait.await("MinIO serves")
                    .ignoreExceptions()
                    .until(() -> s3.listBuckets().buckets().isEmpty());
            s3.createBucket(bucket -> bucket.bucket(S3Server.BUCKET).objectLockEnabledForBucket(true));
            s3.putObjectLockConfiguration(request -> request.bucket(S3Server.BUCKET)
                    .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                            .rule(rule -> rule.defaultRetention(
                                    retention -> retention.mode("COMPLIANCE").days(1)))));
        }
        return server;
    }
}
