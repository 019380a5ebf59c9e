package io.rowlock.broker.link.source;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.rowlock.ports.Disk;
import io.rowlock.ports.SecureBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's keys for the credentials of links and attached databases: those in its settings, and those that nodes have generated. Generated keys are only in the
 * data directories, so no backup of PostgreSQL and no bucket has them. Thread-safe.
 */
public final class LinkKeyring {

    private static final String FILE = "link-keys";
    private static final int KEY_BYTES = 32;

    /** Has one key on each line. */
    private record KeyFile(Disk disk, Path path) {}

    private final LinkKeys configured;
    private final @Nullable KeyFile file;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile List<String> generated;
    private volatile LinkKeys all;

    // Guarded by this object's lock.
    private @Nullable String own;

    private LinkKeyring(LinkKeys configured, @Nullable KeyFile file, List<String> generated) {
        this.configured = configured;
        this.file = file;
        this.generated = generated;
        this.all = configured.and(generated);
    }

    /** For a broker whose links have no credentials. */
    public static LinkKeyring none() {
        return new LinkKeyring(LinkKeys.NONE, null, List.of());
    }

    /** Blocks on the disk. */
    public static LinkKeyring open(LinkKeys configured, Disk disk, Path dataDirectory) throws IOException {
        Path path = dataDirectory.resolve(FILE);
        List<String> stored = disk.exists(path)
                ? new String(disk.readAll(path), US_ASCII).lines().toList()
                : List.of();
        return new LinkKeyring(configured, new KeyFile(disk, path), stored);
    }

    /** All keys. Only one from the settings is the current one. */
    public LinkKeys keys() {
        return all;
    }

    public boolean canGenerate() {
        return file != null;
    }

    /** Like {@link #keys}, but without a current key in the settings this process generates one. Blocks on the disk. */
    public synchronized LinkKeys forEncryption() throws IOException {
        if (!configured.currentId().isEmpty()) {
            return all;
        }
        String key = own;
        if (key == null) {
            key = HexFormat.of().formatHex(SecureBytes.next(KEY_BYTES));
            add(List.of(key));
            own = key;
        }
        return all.withCurrent(key);
    }

    /** Durably adds generated keys. Blocks on the disk. */
    public synchronized void add(List<String> keys) throws IOException {
        List<String> next =
                Stream.concat(generated.stream(), keys.stream()).distinct().toList();
        if (file != null && !next.equals(generated)) {
            file.disk().replacePrivate(file.path(), String.join("\n", next).getBytes(US_ASCII));
            generated = next;
            all = configured.and(next);
            listeners.forEach(Runnable::run);
        }
    }

    /** Calls the listener after each new key. It must not block. */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    /** Returns the generated keys with these ids, for another node. */
    public List<String> generatedKeys(Collection<String> ids) {
        return generated.stream()
                .filter(key -> ids.contains(LinkKeys.idOf(key)))
                .toList();
    }
}
