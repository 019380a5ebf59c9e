package io.rowlock.connector.commit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.client.TopicPartition;
import io.rowlock.connector.CheckpointStore;
import io.rowlock.ports.Disk;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.WorkerPool;
import io.smallrye.mutiny.Uni;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code checkpoint.state-store=file}: one file for each partition, in a directory that all group members
 * share. A file holds the offset (8 bytes), a byte that is 1 if there is a state, and the state. A partition that has only a file of SmallRye's connector
 * keeps that file, so that it can pass between the connectors during a rolling update.
 */
public final class FileCheckpointStore implements CheckpointStore {

    static final String DIRECTORY = "checkpoint.file.state-dir";

    @FunctionalInterface
    private interface DiskTask<T> {
        T run() throws IOException;
    }

    /** The ids have their own files, because release 1.0.0 and SmallRye read the checkpoints during a rolling update. */
    private static final String TOPIC_IDS = "topic-ids";

    private static final int HEADER_BYTES = Long.BYTES + 1;

    private static final System.Logger LOG = System.getLogger(FileCheckpointStore.class.getName());

    /** Daemon threads: those of Mutiny's default pool would delay the JVM's exit by a minute. */
    private static final WorkerPool WORKERS = WorkerPool.unbounded(
            "rowlock-checkpoint", failure -> LOG.log(System.Logger.Level.ERROR, "A checkpoint task failed", failure));

    private final Disk disk = RealDisk.shared();
    private final Path directory;
    private final Path root;
    private final String smallRyePrefix;
    private final SmallRyeCheckpoints smallRye;

    /** @throws IllegalArgumentException without {@link #DIRECTORY} */
    public FileCheckpointStore(String group, Map<String, String> attributes, Class<?> stateType) {
        String parent = attributes.get(DIRECTORY);
        if (parent == null) {
            throw new IllegalArgumentException("checkpoint.state-store=file needs " + DIRECTORY);
        }
        // A group id may contain characters that a file name cannot.
        directory = Path.of(parent, URLEncoder.encode(group, UTF_8));
        root = Path.of(parent);
        smallRyePrefix = group + ":";
        smallRye = new SmallRyeCheckpoints(stateType);
    }

    /** Returns the files of SmallRye's connector that are in use. It lists them, because not every file system accepts their names. */
    private Map<TopicPartition, Path> movedFiles(Set<TopicPartition> partitions) throws IOException {
        Map<TopicPartition, Path> moved = new HashMap<>();
        Set<String> names = null;
        for (TopicPartition each : partitions) {
            if (!disk.exists(file(each)) && disk.exists(root)) {
                names = names == null ? Set.copyOf(disk.list(root)) : names;
                String name = smallRyePrefix + each.topic() + ":" + each.partition();
                if (names.contains(name)) {
                    moved.put(each, root.resolve(name));
                }
            }
        }
        return moved;
    }

    private Path file(TopicPartition partition) {
        return directory.resolve(partition.topic() + "-" + partition.partition());
    }

    @Override
    public Uni<Map<TopicPartition, Checkpoint>> load(Set<TopicPartition> partitions) {
        return onWorker(() -> {
            Map<TopicPartition, Checkpoint> found = new HashMap<>();
            for (TopicPartition each : partitions) {
                Path file = file(each);
                if (disk.exists(file)) {
                    found.put(each, read(disk.readAll(file)));
                }
            }
            for (Map.Entry<TopicPartition, Path> each : movedFiles(partitions).entrySet()) {
                found.put(each.getKey(), smallRye.read(each.getValue(), disk.readAll(each.getValue())));
            }
            for (Map.Entry<TopicPartition, Checkpoint> each : found.entrySet()) {
                each.setValue(
                        new Checkpoint(each.getValue().offset(), each.getValue().state(), topicId(each.getKey())));
            }
            return found;
        });
    }

    private Path topicIdFile(TopicPartition partition) {
        return directory.resolve(TOPIC_IDS).resolve(file(partition).getFileName());
    }

    private @Nullable UUID topicId(TopicPartition partition) throws IOException {
        Path file = topicIdFile(partition);
        return disk.exists(file) ? UUID.fromString(new String(disk.readAll(file), UTF_8)) : null;
    }

    private static Checkpoint read(byte[] content) {
        ByteBuffer buffer = ByteBuffer.wrap(content);
        long offset = buffer.getLong();
        byte[] state = buffer.get() == 0 ? null : new byte[buffer.remaining()];
        if (state != null) {
            buffer.get(state);
        }
        return new Checkpoint(offset, state);
    }

    @Override
    public Uni<Void> save(Map<TopicPartition, Checkpoint> checkpoints) {
        return onWorker(() -> {
                    disk.createDirectories(directory);
                    Map<TopicPartition, Path> moved = movedFiles(checkpoints.keySet());
                    for (Map.Entry<TopicPartition, Checkpoint> each : checkpoints.entrySet()) {
                        Path kept = moved.get(each.getKey());
                        if (kept == null) {
                            disk.replace(file(each.getKey()), content(each.getValue()));
                        } else {
                            disk.replace(kept, smallRye.write(each.getValue()));
                        }
                        UUID topicId = each.getValue().topicId();
                        if (topicId != null && !topicId.equals(topicId(each.getKey()))) {
                            disk.createDirectories(directory.resolve(TOPIC_IDS));
                            disk.replace(
                                    topicIdFile(each.getKey()),
                                    topicId.toString().getBytes(UTF_8));
                        }
                    }
                    return checkpoints;
                })
                .replaceWithVoid();
    }

    private static byte[] content(Checkpoint checkpoint) {
        byte @Nullable [] state = checkpoint.state();
        ByteBuffer buffer = ByteBuffer.allocate(HEADER_BYTES + (state == null ? 0 : state.length));
        buffer.putLong(checkpoint.offset()).put((byte) (state == null ? 0 : 1));
        return state == null ? buffer.array() : buffer.put(state).array();
    }

    private static <T> Uni<T> onWorker(DiskTask<T> task) {
        return Uni.createFrom()
                .item(() -> {
                    try {
                        return task.run();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .runSubscriptionOn(WORKERS);
    }
}
