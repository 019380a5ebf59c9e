package io.rowlock.broker.simulation;

import io.rowlock.testkit.SimDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The contents of files and objects by their names, as text that tests can search. */
final class StoredBytes {
    private StoredBytes() {}

    static Map<String, String> of(SimNode node) {
        Map<String, String> files = new TreeMap<>();
        try {
            read(node.disk(), SimBrokerProcess.DATA, files);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }

    private static void read(SimDisk disk, Path path, Map<String, String> files) throws IOException {
        try {
            for (String name : disk.list(path)) {
                read(disk, path.resolve(name), files);
            }
        } catch (FileSystemException isAFile) {
            files.put(path.toString(), new String(disk.readAll(path), StandardCharsets.ISO_8859_1));
        }
    }

    static Map<String, String> of(SimBucket bucket) {
        Map<String, String> objects = new TreeMap<>();
        try {
            for (String key : bucket.objects.keys()) {
                objects.put(key, new String(bucket.objects.get(key, 0, 1 << 30), StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return objects;
    }

    /** Removes a partition directory, as an operator does. */
    static void remove(SimNode node, String name) throws IOException {
        Path directory = SimBrokerProcess.DATA.resolve(name);
        if (node.disk().exists(directory)) {
            for (String file : node.disk().list(directory)) {
                node.disk().deleteIfExists(directory.resolve(file));
            }
            node.disk().deleteIfExists(directory);
        }
    }
}
