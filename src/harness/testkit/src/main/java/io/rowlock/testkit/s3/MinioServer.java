package io.rowlock.testkit.s3;

import io.rowlock.testkit.port.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** MinIO without its console, its update check and its reports. The caller creates the bucket, and so chooses its features. */
public final class MinioServer extends S3Server {
    private MinioServer(Path directory) throws IOException {
        super(directory, FreePorts.take());
    }

    /** Returns once the server listens. Skips the test if MinIO is not installed. */
    public static MinioServer start(Path directory) throws IOException {
        String minio = find("minio", "minio-server");
        MinioServer server = new MinioServer(directory);
        server.launch(
                List.of(minio, "server", "--address", HOST + ":" + server.port, "data"),
                Map.of(
                        "MINIO_ROOT_USER",
                        ACCESS_KEY,
                        "MINIO_ROOT_PASSWORD",
                        SECRET_KEY,
                        "MINIO_BROWSER",
                        "off",
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_CALLHOME_ENABLE",
                        "off"),
                () -> true);
        return server;
    }
}
