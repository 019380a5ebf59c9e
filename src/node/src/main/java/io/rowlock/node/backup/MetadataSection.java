package io.rowlock.node.backup;

import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.state.EntryPolicy;
import io.rowlock.node.rebuild.MetadataSnapshot;
import java.io.IOException;
import java.util.List;

/** The format of the section {@value #NAME}: a {@link MetadataSnapshot} without the cluster's secret and the databases' passwords. */
final class MetadataSection {

    static final String NAME = "metadata";

    private MetadataSection() {}

    /** Omits the metadata version, which would cause an upload with each manifest. */
    static byte[] encode(MetadataImage image) {
        return MetadataSnapshot.encode(MetadataSnapshot.image(
                image.clusterId(),
                0,
                List.copyOf(image.topics()),
                image.brokerOverrides(),
                DatabaseDefinition.forBackup(EntryPolicy.NOT_UPLOADED.removeFrom(image.entries()))));
    }

    static MetadataImage decode(byte[] content) throws IOException {
        try {
            return MetadataSnapshot.decode(content);
        } catch (IllegalArgumentException e) {
            throw new IOException("the section " + NAME + " cannot be read: " + e.getMessage(), e);
        }
    }
}
