package io.rowlock.bench.cluster;

import io.agroal.api.AgroalDataSource;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.store.metadata.PostgresMetadataStore;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Reads and holds all metadata, as a node does, but passes only some topics on to the broker. PostgreSQL therefore has its full
 * load, while the machine opens only a part of the logs.
 */
final class SampledStore extends PostgresMetadataStore {

    private final Predicate<TopicInfo> served;
    private volatile MetadataImage whole = MetadataImage.EMPTY;

    SampledStore(AgroalDataSource main, AgroalDataSource lease, Predicate<TopicInfo> served) {
        super(main, lease, new JdbcNodeTable(main));
        this.served = served;
    }

    /** The image with all topics. */
    MetadataImage wholeImage() {
        return whole;
    }

    @Override
    public CompletionStage<MetadataDelta> changesSince(long version) {
        return super.changesSince(version).thenApply(this::sample);
    }

    private synchronized MetadataDelta sample(MetadataDelta read) {
        MetadataDelta delta = read.withWholeTopics(whole);
        whole = whole.apply(delta);
        return new MetadataDelta(
                delta.version(),
                delta.complete(),
                delta.clusterId(),
                delta.nodes(),
                delta.topics().stream().filter(served).toList(),
                delta.deletedTopics(),
                Map.of(),
                delta.brokerOverrides(),
                delta.entries());
    }
}
