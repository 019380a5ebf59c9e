package io.rowlock.broker.cluster.store;

import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one node has seen of the metadata. A store holds it against what it has, each time that the node asks for something that
 * an older state would answer wrongly. Thread-safe.
 */
public interface LastSeenMetadata {

    /** Of those who have seen nothing and remember nothing. */
    LastSeenMetadata NONE = new LastSeenMetadata() {
        @Override
        public @Nullable TimelinePosition latest() {
            return null;
        }

        @Override
        public void advanceTo(TimelinePosition mark) {}

        @Override
        public MetadataImage image() {
            return MetadataImage.EMPTY;
        }

        @Override
        public Set<Integer> nodes() {
            return Set.of();
        }
    };

    /** The newest version that was seen; null if there was none. */
    @Nullable
    TimelinePosition latest();

    /** Remembers it, durably where the witness is; before anything is done because of what it shows. What is older changes nothing. */
    void advanceTo(TimelinePosition mark);

    /** The metadata as the node followed it last, which may be a little older; {@link MetadataImage#EMPTY} if it has none. */
    MetadataImage image();

    /** Ids of the nodes that may have records, as far as the node knows that or remembers it. */
    Set<Integer> nodes();
}
