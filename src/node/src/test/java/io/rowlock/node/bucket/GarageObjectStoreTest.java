package io.rowlock.node.bucket;

import io.rowlock.testkit.s3.GarageServer;
import io.rowlock.testkit.s3.S3Server;
import io.rowlock.testkit.tier.LongTier;
import java.io.IOException;
import java.nio.file.Path;

@LongTier
class GarageObjectStoreTest extends S3ServerContract {

    @Override
    S3Server start(Path directory) throws IOException {
        return GarageServer.start(directory);
    }
}
