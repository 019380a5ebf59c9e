package io.rowlock.postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The directory that holds an embedded PostgreSQL: its programs, its data, its log, its port and its password. */
final class PostgresHome {

    private static final String NAME = "postgresql";
    private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");
    private static final int PORT_MAX = 65_535;

    private final Path root;

    private PostgresHome(Path root) {
        this.root = root;
    }

    /** Below a node's data directory; creates it, closed to other users, if there is none. */
    static PostgresHome in(Path dataDirectory) throws IOException {
        Path root = rootIn(dataDirectory);
        if (!Files.isDirectory(root)) {
            Files.createDirectories(root);
            FileTree.setMode(root, "rwx------");
        }
        // PostgreSQL's command line is recognised by this path, so it must not depend on how it was written.
        Path real = root.toRealPath();
        if (!survivesAsText(real)) {
            throw new EmbeddedPostgresException(
                    "The path " + real + " has characters that this locale cannot encode: start"
                            + " the node with LC_ALL=C.UTF-8, or set another rowlock.data-dir.");
        }
        FileTree.grantOwnerAccess(real);
        return new PostgresHome(real);
    }

    static Path rootIn(Path dataDirectory) {
        return dataDirectory.toAbsolutePath().resolve(NAME);
    }

    /** Like {@link #in}, but changes nothing. */
    static PostgresHome existingIn(Path dataDirectory) throws IOException {
        return new PostgresHome(dataDirectory.resolve(NAME).toRealPath());
    }

    /** Programs receive the path as text, in the locale's encoding. */
    private static boolean survivesAsText(Path path) {
        try {
            return Path.of(path.toString()).equals(path);
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /** Also true if the files cannot be read: the start then repairs their permissions, or reports the error. */
    static boolean isInitializedIn(Path dataDirectory) {
        try {
            return Initdb.hasDatabase(new PostgresHome(dataDirectory.resolve(NAME)).data());
        } catch (IOException | UncheckedIOException unreadable) {
            return true;
        }
    }

    Path root() {
        return root;
    }

    Path data() {
        return root.resolve("data");
    }

    Path log() {
        return root.resolve("log");
    }

    /** Where the server writes before its own log is open. */
    Path startLog() {
        return log().resolve("start.log");
    }

    Path passwordFile() {
        return root.resolve("password");
    }

    /** The port of the last start if it is still free, else any free one, remembered for the next start. */
    int port() throws IOException {
        Path file = root.resolve("port");
        String text = Files.isReadable(file) ? SmallFiles.read(file).strip() : "";
        if (PORT.matcher(text).matches()) {
            int remembered = Integer.parseInt(text);
            if (remembered <= PORT_MAX && isFree(remembered)) {
                return remembered;
            }
        }
        int port;
        try (ServerSocket any = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = any.getLocalPort();
        }
        SmallFiles.write(file, Integer.toString(port));
        return port;
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
