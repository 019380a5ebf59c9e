package io.rowlock.testkit.s3;

import io.rowlock.testkit.port.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** SeaweedFS: its master, volume server, filer and S3 gateway in one process, without telemetry. */
public final class SeaweedServer extends S3Server {

    /** The key is no administrator, because a write of one would create a missing bucket. */
    private static final String IDENTITIES = """
            {"identities": [{
              "name": "node",
              "credentials": [{"accessKey": "%s", "secretKey": "%s"}],
              "actions": ["Read", "Write", "List"]
            }]}
            """;

    private final List<Path> sockets = new ArrayList<>();

    private SeaweedServer(Path directory) throws IOException {
        super(directory, FreePorts.take());
    }

    /**
     * Returns once the bucket accepts writes. Skips the test if SeaweedFS is not installed.
     *
     * @param directory for the server's data and log
     */
    public static SeaweedServer start(Path directory) throws IOException {
        String weed = find("weed", "seaweedfs");
        SeaweedServer server = new SeaweedServer(directory);
        server.launch(weed);
        return server;
    }

    private void launch(String weed) throws IOException {
        Files.writeString(directory.resolve("s3.json"), IDENTITIES.formatted(ACCESS_KEY, SECRET_KEY));
        int master = FreePorts.take();
        int filer = FreePorts.take();
        List<String> command = List.of(
                weed,
                "-logtostderr=true",
                "server",
                "-dir=" + directory,
                "-ip=" + HOST,
                "-ip.bind=" + HOST,
                "-master.telemetry=false",
                "-master.port=" + master,
                grpcOption("master"),
                "-master.peers=none",
                "-master.volumeSizeLimitMB=1024",
                "-volume.port=" + FreePorts.take(),
                grpcOption("volume"),
                "-volume.max=32",
                "-volume.minFreeSpace=0",
                "-filer",
                "-filer.port=" + filer,
                grpcOption("filer"),
                "-filer.localSocket=filer.sock",
                "-s3",
                "-s3.config=s3.json",
                "-s3.ip.bind=" + HOST,
                "-s3.port=" + port,
                grpcOption("s3"),
                "-s3.port.iceberg=0",
                "-s3.localSocket=s3.sock");
        launch(
                command,
                Map.of("WEED_MASTER_VOLUME_GROWTH_COPY_1", "1"),
                () -> succeeds("GET", master, "/dir/assign?collection=" + BUCKET)
                        && succeeds("POST", filer, "/buckets/" + BUCKET + "/"));
    }

    /** SeaweedFS also listens on a Unix socket for each gRPC port. No option moves those files. */
    private String grpcOption(String service) {
        int grpcPort = FreePorts.take();
        sockets.add(Path.of("/tmp", "seaweedfs-" + service + "-grpc-" + grpcPort + ".sock"));
        return "-" + service + ".port.grpc=" + grpcPort;
    }

    @Override
    public void close() {
        super.close();
        try {
            for (Path socket : sockets) {
                Files.deleteIfExists(socket);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean succeeds(String method, int port, String path) throws IOException {
        HttpURLConnection request = (HttpURLConnection)
                URI.create("http://" + HOST + ":" + port + path).toURL().openConnection(Proxy.NO_PROXY);
        try {
            request.setRequestMethod(method);
            request.setReadTimeout(60_000);
            return request.getResponseCode() / 100 == 2;
        } finally {
            request.disconnect();
        }
    }
}
