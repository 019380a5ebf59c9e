package io.rowlock.broker.transaction.api;

import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ClientPatterns;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.transaction.TransactionService;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ApiKey;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Registers the APIs of producer ids and transactions.
 *
 * @param offsetMetadataMax the maximum length of an offset's metadata, in characters
 * @param workers for requests that take too long for an event loop
 */
public record TransactionApis(
        TransactionService transactions,
        GroupCoordinator groups,
        ProducerIdAllocator producerIds,
        Supplier<MetadataImage> image,
        int offsetMetadataMax,
        Clock clock,
        Executor workers) {

    public void register(ApiTable.Builder apis) {
        ListenerKind clients = ListenerKind.CLIENT;
        apis.serve(
                ApiKey.INIT_PRODUCER_ID,
                TransactionAuthorization.initProducerId(),
                new InitProducerIdHandler(producerIds, transactions),
                clients);
        apis.serve(
                ApiKey.ADD_PARTITIONS_TO_TXN,
                AuthorizationRule.inHandler(),
                new AddPartitionsToTxnHandler(transactions, image),
                clients);
        apis.serve(
                ApiKey.ADD_OFFSETS_TO_TXN,
                TransactionAuthorization.addOffsets(),
                new AddOffsetsToTxnHandler(transactions),
                clients);
        apis.serve(
                ApiKey.TXN_OFFSET_COMMIT,
                TransactionAuthorization.txnOffsetCommit(image),
                new TxnOffsetCommitHandler(transactions, groups, image, offsetMetadataMax),
                clients);
        apis.serve(ApiKey.END_TXN, TransactionAuthorization.endTxn(), new EndTxnHandler(transactions), clients);
        apis.serve(
                ApiKey.WRITE_TXN_MARKERS,
                AuthorizationRule.inHandler(),
                new WriteTxnMarkersHandler(transactions.repair(), image),
                clients);
        apis.serve(
                ApiKey.DESCRIBE_TRANSACTIONS,
                TransactionAuthorization.describeTransactions(),
                new DescribeTransactionsHandler(transactions.coordinator(), image),
                clients);
        apis.serve(
                ApiKey.LIST_TRANSACTIONS,
                TransactionAuthorization.listTransactions(),
                new ListTransactionsHandler(
                        transactions.coordinator(), clock, workers, new ClientPatterns(clock, workers)),
                clients);
    }
}
