package io.rowlock.systemtest.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** Finds the process that opened a TCP connection on 127.0.0.1. Supports Linux, with IPv4 and IPv6. */
public final class SocketOwners {
    /** Java's sockets are in the first table, unless the kernel has no IPv6. */
    private static final List<Path> TABLES = Stream.of("/proc/net/tcp6", "/proc/net/tcp")
            .map(Path::of)
            .filter(Files::exists)
            .toList();

    private SocketOwners() {}

    /**
     * Returns a test of whether a process id has the connection between two ports. Connections to other ports may have the same local port.
     * The search takes milliseconds, so use one result for all candidates.
     */
    public static LongPredicate of(int localPort, int remotePort) {
        Optional<String> socket = inode(localPort, remotePort).map(inode -> "socket:[" + inode + "]");
        return pid -> socket.isPresent() && hasSocket(pid, socket.get());
    }

    /** Columns of /proc/net/tcp: number, local address, remote address, state, ..., the tenth is the inode. */
    private static Optional<String> inode(int localPort, int remotePort) {
        String local = String.format(":%04X", localPort);
        String remote = String.format(":%04X", remotePort);
        for (Path table : TABLES) {
            try (Stream<String> lines = Files.lines(table)) {
                Optional<String> inode = lines.filter(line -> line.contains(local))
                        .map(line -> line.strip().split("\\s+", -1))
                        .filter(columns -> columns.length > 9
                                && columns[1].endsWith(local)
                                && columns[2].endsWith(remote)
                                && !columns[9].equals("0"))
                        .map(columns -> columns[9])
                        .findFirst();
                if (inode.isPresent()) {
                    return inode;
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + table, e);
            }
        }
        return Optional.empty();
    }

    private static boolean hasSocket(long pid, String name) {
        try (Stream<Path> open = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            return open.anyMatch(file -> leadsTo(file, name));
        } catch (IOException | UncheckedIOException ended) {
            return false;
        }
    }

    private static boolean leadsTo(Path file, String name) {
        try {
            return Files.readSymbolicLink(file).toString().equals(name);
        } catch (IOException closed) {
            return false;
        }
    }
}
