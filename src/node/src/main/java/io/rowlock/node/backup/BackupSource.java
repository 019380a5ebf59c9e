package io.rowlock.node.backup;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.DamagedObjectException;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.node.backup.BackupException.Subject;
import io.rowlock.ports.objects.ObjectStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds a cluster and its backup in a bucket. Only reads. */
record BackupSource(ObjectStore store) {

    /** @param clusterId null for the only cluster that has a manifest */
    Bucket cluster(@Nullable String clusterId) throws IOException {
        Map<String, ManifestId> newest = new TreeMap<>();
        for (String found : Bucket.clusters(store)) {
            new Bucket(store, found).manifests(0).forEach(id -> newest.put(found, id));
        }
        if (newest.isEmpty()) {
            throw new BackupException(
                    Subject.BUCKET,
                    "There is no backup in " + store.location()
                            + ": name the rowlock.object-storage.url of the original cluster.");
        }
        if (clusterId == null ? newest.size() == 1 : newest.containsKey(clusterId)) {
            return new Bucket(
                    store, clusterId == null ? newest.keySet().iterator().next() : clusterId);
        }
        String choices = newest.entrySet().stream()
                .map(each ->
                        "\n  " + each.getKey() + "  manifest " + each.getValue().number() + ", begun at "
                                + Instant.ofEpochMilli(each.getValue().startedAtMillis()))
                .collect(Collectors.joining());
        String problem = clusterId == null
                ? " has the backups of several clusters."
                : " has no backup of cluster " + clusterId + ".";
        throw new BackupException(
                Subject.ARGUMENTS, store.location() + problem + " Choose one with --cluster:" + choices);
    }

    /** The newest complete backup that the options allow. Names each damaged one that it skips. */
    Backup newest(RestoreOptions options, PrintWriter out) throws IOException {
        Bucket bucket = cluster(options.clusterId());
        List<ManifestId> all = bucket.manifests(0);
        for (int i = all.size() - 1; i >= 0; i--) {
            try {
                Manifest manifest = options.allows(all.get(i)) ? bucket.readManifest(all.get(i)) : null;
                if (manifest != null && manifest.recoverableAtMillis() >= 0) {
                    return Backup.read(bucket, manifest, options.ignoreDamage());
                }
            } catch (DamagedObjectException e) {
                out.println("Skipping manifest " + all.get(i).number() + ": " + e.getMessage() + ".");
            }
        }
        ManifestId first = all.get(0);
        ManifestId last = all.get(all.size() - 1);
        throw new BackupException(
                Subject.BUCKET,
                "Cluster " + bucket.keys().clusterId() + " has no complete and readable backup"
                        + options.describeLimit()
                        + ". Its manifests go from " + first.number() + ", begun at "
                        + Instant.ofEpochMilli(first.startedAtMillis())
                        + ", to " + last.number() + ", begun at " + Instant.ofEpochMilli(last.startedAtMillis()) + "."
                        + (options.ignoreDamage()
                                ? ""
                                : " If a section is damaged, --ignore-damage restores the rest."));
    }
}
