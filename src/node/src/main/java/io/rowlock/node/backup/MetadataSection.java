package io.rowlock.node.backup;

import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.security.ClusterSecrets;
import io.rowlock.node.rebuild.MetadataSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** The format of the section {@value #NAME}: a {@link MetadataSnapshot} without the cluster's secret. */
final class MetadataSection {

    static final String NAME = "metadata";

    /** The backup's state changes with each manifest, as the metadata version does. Either would cause an upload each time. */
    private static final MetadataEntries OMITTED =
            MetadataEntries.NONE.only(Set.of(ClusterSecrets.STORED.name(), BackupState.STORED.name()));

    private MetadataSection() {}

    static byte[] encode(MetadataImage image) {
        return MetadataSnapshot.encode(MetadataSnapshot.image(
                image.clusterId(),
                0,
                List.copyOf(image.topics()),
                image.brokerOverrides(),
                image.entries().replace(OMITTED)));
    }

    static MetadataImage decode(byte[] content) throws IOException {
        try {
            return MetadataSnapshot.decode(content);
        } catch (IllegalArgumentException e) {
            throw new IOException("the section " + NAME + " cannot be read: " + e.getMessage(), e);
        }
    }
}
