package io.rowlock.systemtest.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the process that opened a TCP connection on 127.0.0.1. Supports Linux, with IPv4 and IPv6. */
final class SocketOwners {
    private SocketOwners() {}

    /** Whether it is that process which has connected from one port to the other: connections to others may have the same local port. */
    static boolean has(long pid, int localPort, int remotePort) {
        return inode(localPort, remotePort)
                .map(inode -> hasSocket(pid, "socket:[" + inode + "]"))
                .orElse(false);
    }

    /** Columns of /proc/net/tcp: number, local address, remote address, state, ..., the tenth is the inode. */
    private static Optional<String> inode(int localPort, int remotePort) {
        String local = String.format(":%04X", localPort);
        String remote = String.format(":%04X", remotePort);
        for (String table : List.of("/proc/net/tcp", "/proc/net/tcp6")) {
            try (Stream<String> lines = Files.lines(Path.of(table))) {
                Optional<String> inode = lines.map(line -> line.strip().split("\\s+", -1))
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
        } catch (IOException ended) {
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
