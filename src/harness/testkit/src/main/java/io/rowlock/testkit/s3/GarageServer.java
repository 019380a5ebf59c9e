package io.rowlock.testkit.s3;

import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Garage as a cluster of one node. It has no discovery, no admin port and no trace export, because none is configured. */
public final class GarageServer extends S3Server {

    private static final String CONFIG = """
            metadata_dir = "meta"
            data_dir = "data"
            db_engine = "sqlite"
            replication_factor = 1
            rpc_bind_addr = "%1$s:%2$d"
            rpc_public_addr = "%1$s:%2$d"
            rpc_secret = "%3$s"

            [s3_api]
            api_bind_addr = "%1$s:%4$d"
            s3_region = "%5$s"
            """;

    private final String garage;

    private GarageServer(Path directory, String garage) throws IOException {
        super(directory, FreePorts.take());
        this.garage = garage;
    }

    /**
     * Returns once the bucket accepts writes. Skips the test if Garage is not installed.
     *
     * @param directory for the server's data and log
     */
    public static GarageServer start(Path directory) throws IOException {
        GarageServer server = new GarageServer(directory, find("garage", "garage"));
        Files.writeString(
                directory.resolve("garage.toml"),
                CONFIG.formatted(HOST, FreePorts.take(), "ab".repeat(32), server.port, REGION));
        server.launch(server.command("server"), Map.of(), server::createBucket);
        return server;
    }

    private boolean createBucket() throws IOException {
        byte[] publicKey = Files.readAllBytes(directory.resolve("meta/node_key.pub"));
        run("layout", "assign", "--zone=test", "--capacity=1G", HexFormat.of().formatHex(publicKey));
        run("layout", "apply", "--version=1");
        run("key", "import", "--yes", ACCESS_KEY, SECRET_KEY);
        run("bucket", "create", BUCKET);
        run("bucket", "allow", "--read", "--write", "--key=" + ACCESS_KEY, BUCKET);
        return true;
    }

    private void run(String... arguments) throws IOException {
        Process ended = Wait.result(start(command(arguments), Map.of()).onExit());
        if (ended.exitValue() != 0) {
            throw new IOException(command(arguments) + " exited with code " + ended.exitValue());
        }
    }

    private List<String> command(String... arguments) {
        return Stream.concat(Stream.of(garage, "--config=garage.toml"), Stream.of(arguments))
                .toList();
    }
}
