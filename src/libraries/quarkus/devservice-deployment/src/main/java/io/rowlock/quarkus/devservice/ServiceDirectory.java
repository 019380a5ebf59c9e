package io.rowlock.quarkus.devservice;

import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.jspecify.annotations.Nullable;

/**
 * The files through which applications share a broker. Each member holds a lock on its own file, which the operating system releases
 * even after {@code kill -9}. {@code broker.properties} names the member that runs the broker. Call all methods except {@link
 * #temporaryData} within {@link #exclusively}.
 */
final class ServiceDirectory {

    /** Identifies this JVM in the names of its members. */
    private static final String PROCESS = ProcessHandle.current().pid() + "-"
            + ProcessHandle.current()
                    .info()
                    .startInstant()
                    .map(Instant::toEpochMilli)
                    .orElse(0L) + "-";

    private static final String MEMBER_SUFFIX = ".member";
    private static final String OUTBOX_SUFFIX = ".outbox";

    /** The shared broker, and the member that runs it or ran it last. */
    record Broker(String owner, int port, int registryPort, Path data) {}

    /** An action on the directory. */
    interface Action {
        void run() throws IOException;
    }

    private final Path directory;
    private final Path brokerFile;

    /** Creates the directory if necessary, and restricts it to the current user. */
    ServiceDirectory(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory).toRealPath();
        this.brokerFile = this.directory.resolve("broker.properties");
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        }
    }

    static String newMemberName() {
        return PROCESS + UUID.randomUUID() + MEMBER_SUFFIX;
    }

    Path temporaryData() {
        return directory.resolve("data");
    }

    /** Runs an action while no other process or thread uses the directory. */
    void exclusively(Action action) throws IOException {
        // A file lock excludes only other processes. An interned string is a monitor that all class loaders share.
        synchronized (("rowlock " + directory).intern()) {
            try (FileChannel file = open("lock");
                    FileLock ignored = file.lock()) {
                action.run();
            }
        }
    }

    private FileChannel open(String name) throws IOException {
        return FileChannel.open(directory.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Adds a member. Closing the result removes it. */
    Closeable register(String member) throws IOException {
        FileChannel file = open(member);
        try {
            file.lock();
        } catch (IOException e) {
            file.close();
            throw e;
        }
        return () -> {
            file.close();
            Files.deleteIfExists(directory.resolve(member));
        };
    }

    boolean isAlive(String member) throws IOException {
        if (!Files.exists(directory.resolve(member))) {
            return false;
        }
        // Closing any channel of a file would release this process's lock on it.
        if (member.startsWith(PROCESS)) {
            return true;
        }
        try (FileChannel file = open(member)) {
            return file.tryLock() == null;
        }
    }

    /** Deletes the files of dead members. If no member is left, also deletes the broker's file and its temporary data. */
    void deleteUnused() throws IOException {
        for (Path file : outboxFiles()) {
            String name = file.getFileName().toString();
            if (!isAlive(name.substring(0, name.indexOf(MEMBER_SUFFIX) + MEMBER_SUFFIX.length()))) {
                Files.delete(file);
            }
        }
        boolean isUsed = false;
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(each -> each.toString().endsWith(MEMBER_SUFFIX))
                    .toList()) {
                if (isAlive(file.getFileName().toString())) {
                    isUsed = true;
                } else {
                    Files.deleteIfExists(file);
                }
            }
        }
        if (isUsed) {
            return;
        }
        Files.deleteIfExists(brokerFile);
        if (Files.exists(temporaryData())) {
            PathUtils.deleteDirectory(temporaryData());
        }
    }

    @Nullable
    Broker read() throws IOException {
        if (!Files.exists(brokerFile)) {
            return null;
        }
        Properties properties = load(brokerFile);
        return new Broker(
                properties.getProperty("owner"),
                Integer.parseInt(properties.getProperty("port")),
                Integer.parseInt(properties.getProperty("registry-port", "0")),
                Path.of(properties.getProperty("data")));
    }

    void write(Broker broker) throws IOException {
        Properties properties = new Properties();
        properties.setProperty("owner", broker.owner());
        properties.setProperty("port", Integer.toString(broker.port()));
        properties.setProperty("registry-port", Integer.toString(broker.registryPort()));
        properties.setProperty("data", broker.data().toString());
        store(properties, brokerFile);
    }

    /** Stores the connection settings of a member's database, until the member is gone. */
    void writeOutbox(String member, Properties source) throws IOException {
        UUID id = UUID.nameUUIDFromBytes(source.getProperty("url", "").getBytes(StandardCharsets.UTF_8));
        store(source, directory.resolve(member + "." + id + OUTBOX_SUFFIX));
    }

    List<Properties> readOutboxes() throws IOException {
        List<Properties> sources = new ArrayList<>();
        for (Path file : outboxFiles()) {
            sources.add(load(file));
        }
        return sources;
    }

    private List<Path> outboxFiles() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(each -> each.toString().endsWith(OUTBOX_SUFFIX)).toList();
        }
    }

    private static Properties load(Path file) throws IOException {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        }
        return properties;
    }

    private void store(Properties properties, Path file) throws IOException {
        Path next = directory.resolve("next");
        try (Writer writer = Files.newBufferedWriter(next)) {
            properties.store(writer, null);
        }
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
