package io.rowlock.node.bucket;

import io.rowlock.testkit.s3.S3Server;
import io.rowlock.testkit.s3.SeaweedServer;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.nio.file.Path;

@SafetyTier
class SeaweedObjectStoreTest extends S3ServerContract {

    @Override
    S3Server start(Path directory) throws IOException {
        return SeaweedServer.start(directory);
    }
}
