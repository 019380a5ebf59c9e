package io.rowlock.node.backup;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.DamagedObjectException;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.loss.Loss;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the sections of one manifest, and notes which objects it has used. Not thread-safe. */
final class SectionReader {

    final Map<String, ObjectId> objects = new HashMap<>();

    /** By section. */
    final Map<String, Loss> losses = new TreeMap<>();

    private final Bucket bucket;
    private final Manifest manifest;

    SectionReader(Bucket bucket, Manifest manifest) {
        this.bucket = bucket;
        this.manifest = manifest;
    }

    /** Returns null if there is no such section, or if damage is ignored and no manifest has an intact version. */
    byte @Nullable [] read(String name, boolean ignoreDamage) throws IOException {
        try {
            return read(name, manifest);
        } catch (DamagedObjectException e) {
            if (!ignoreDamage) {
                throw e;
            }
            return readEarlier(name, ", because " + e.getMessage() + ".");
        }
    }

    private byte @Nullable [] readEarlier(String name, String cause) throws IOException {
        List<ManifestId> earlier = bucket.manifests(0).stream()
                .filter(id -> id.number() < manifest.id().number())
                .sorted(Comparator.reverseOrder())
                .toList();
        int damaged = 0;
        for (ManifestId id : earlier) {
            try {
                byte[] content = read(name, bucket.readManifest(id));
                if (content != null) {
                    losses.put(
                            name,
                            new Loss(
                                    Backup.ORIGIN,
                                    "",
                                    "The restored " + name + " are those of "
                                            + Instant.ofEpochMilli(id.startedAtMillis()) + cause));
                    return content;
                }
            } catch (DamagedObjectException e) {
                damaged++;
            }
        }
        losses.put(
                name,
                new Loss(
                        Backup.ORIGIN,
                        "",
                        "The " + name + " are not restored" + cause + " Earlier backups with the same damage: "
                                + damaged));
        return null;
    }

    private byte @Nullable [] read(String name, Manifest from) throws IOException {
        ObjectId object = from.sections().get(name);
        if (object == null) {
            return null;
        }
        byte[] content = bucket.readSection(name, object);
        objects.put(name, object);
        return content;
    }
}
