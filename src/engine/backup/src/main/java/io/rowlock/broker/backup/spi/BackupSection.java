package io.rowlock.broker.backup.spi;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.undo.SavedOffset;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/** A part of the cluster's state besides the records, such as the group offsets. The engine does not know its format. */
public interface BackupSection {

    /** Lowercase letters. */
    String name();

    /**
     * Whether it is read before the log ends, and published only with the records up to them. That is for offsets, which must not run
     * ahead. Other sections are read after the records, which must not run ahead of them.
     */
    boolean precedesRecords();

    /** Blocks. The same state must give the same bytes, so that it is not uploaded again. */
    byte[] read(MetadataImage image) throws IOException;

    /** The topics in a stored content of this section. It reads the content only if it is the section for topics. */
    default Collection<TopicInfo> topics(Content content) throws IOException {
        return List.of();
    }

    /** Like {@link #topics}, for the group offsets. */
    default List<SavedOffset> offsets(Content content) throws IOException {
        return List.of();
    }

    /** A section in the bucket. */
    interface Content {
        byte[] read() throws IOException;
    }
}
