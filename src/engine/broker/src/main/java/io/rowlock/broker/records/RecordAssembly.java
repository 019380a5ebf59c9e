package io.rowlock.broker.records;

import io.rowlock.broker.api.DisconnectWhenIsolated;
import io.rowlock.broker.api.LeaderHints;
import io.rowlock.broker.api.ListOffsetsHandler;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.lag.ConsumerAssembly;
import io.rowlock.broker.lag.OvertakenFetches;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.records.fetch.FetchHandler;
import io.rowlock.broker.records.fetch.FetchSessionQuota;
import io.rowlock.broker.records.offsets.DeleteRecordsHandler;
import io.rowlock.broker.records.produce.BatchValidationPool;
import io.rowlock.broker.records.produce.ProduceHandler;
import io.rowlock.broker.records.produce.ReplicationCheck;
import io.rowlock.broker.transaction.TransactionService;
import io.rowlock.protocol.ApiKey;
import java.util.function.Supplier;

/** Produce, Fetch and the other APIs on the records of a partition. */
public final class RecordAssembly implements FeatureAssembly {

    private final BrokerContext node;
    private final OvertakenFetches overtaken;
    private final TransactionService transactions;
    private final long fetchSessionBytesMax;

    public RecordAssembly(
            BrokerContext node,
            TransactionService transactions,
            ConsumerAssembly consumers,
            long fetchSessionBytesMax) {
        this.node = node;
        this.overtaken = consumers.overtakenFetches();
        this.transactions = transactions;
        this.fetchSessionBytesMax = fetchSessionBytesMax;
    }

    @Override
    public void serve(ApiRegistry apis) {
        FetchSessionQuota fetchSessions = new FetchSessionQuota(
                node.staticSettings().maxIncrementalFetchSessionCacheSlots(), fetchSessionBytesMax);
        Supplier<MetadataImage> image = node::image;
        ReplicaManager partitions = node.partitions();
        BrokerSettings settings = node.staticSettings();
        BatchValidationPool validationPool =
                new BatchValidationPool(node.threads().validators(), node.clock(), node.scheduler());
        LeaderHints hints = new LeaderHints(image);
        ReplicationCheck followers = new ReplicationCheck(image);
        ProduceHandler produce = new ProduceHandler(
                partitions,
                node.clock(),
                validationPool,
                settings.validatesEveryRecord(),
                transactions,
                () -> node.settings().get().offsetsTopicEnabled());
        apis.serve(
                ApiKey.PRODUCE,
                RecordAuthorization.produce(image),
                new DisconnectWhenIsolated<>(
                        hints.wrapProduce(produce),
                        request -> node.isolated().getAsBoolean() && followers.waitsForFollowers(request)));
        apis.serve(
                ApiKey.FETCH,
                RecordAuthorization.fetch(),
                hints.wrapFetch(overtaken.wrapFetch(new FetchHandler(
                        partitions,
                        node.requestReaders(),
                        node.partitionServices().replays(),
                        node.random(),
                        fetchSessions,
                        settings.fetchMaxBytes(),
                        image,
                        node.id(),
                        settings.replication().nearestRead()))));
        apis.serve(
                ApiKey.LIST_OFFSETS,
                RecordAuthorization.listOffsets(),
                overtaken.wrapListOffsets(new ListOffsetsHandler(partitions, node.requestReaders())));
        apis.serveAudited(
                ApiKey.DELETE_RECORDS,
                RecordAuthorization.deleteRecords(),
                DeleteRecordsHandler::audit,
                new DeleteRecordsHandler(partitions, node.partitionServices().logStarts(), node.access()));
        apis.serve(
                ApiKey.OFFSET_FOR_LEADER_EPOCH,
                RecordAuthorization.offsetForLeaderEpoch(),
                new OffsetForLeaderEpochHandler(partitions));
    }
}
