package io.rowlock.broker.repair;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.peer.PeerService;
import io.rowlock.log.ReadResult;
import io.rowlock.log.damage.DamagedRecordsException;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.RepairReadRequest;
import io.rowlock.protocol.message.RepairReadResponse;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Serves RepairRead on any replica: verified batches up to its log end. Thread-safe. */
public record RepairReadService(ReplicaManager partitions, Executor readers)
        implements PeerService<RepairReadRequest, RepairReadResponse> {
    private static final System.Logger LOG = System.getLogger(RepairReadService.class.getName());

    @Override
    public CompletionStage<RepairReadResponse> handle(RepairReadRequest request) {
        return Stages.supply(readers, () -> read(request));
    }

    private RepairReadResponse read(RepairReadRequest request) {
        RepairReadResponse response = new RepairReadResponse();
        Partition partition =
                partitions.find(request.topicId(), "", request.partition()).partition();
        LogSnapshot log = partition == null ? null : partition.view().snapshot();
        if (partition == null || log == null) {
            return response.setErrorCode(ErrorCode.REPLICA_NOT_AVAILABLE.code());
        }
        long offset = request.offset();
        if (offset < log.startOffset() || offset >= log.endOffset()) {
            return response.setLacksUntil(offset < log.startOffset() ? log.startOffset() : Long.MAX_VALUE);
        }
        partition.repairAccess().onCopied();
        // A follower that has received an invalid batch reads here too. Its next fetch is then verified.
        log.latestView().verifyAgainBelow(Math.min(request.until(), log.endOffset()));
        try {
            byte[] batches = batches(log.readVerified(offset, request.until(), CopySource.READ_BYTES, false));
            // If compaction has emptied the range, the next batch shows that.
            return response.setBatches(
                    batches.length > 0 ? batches : batches(log.readVerified(offset, log.endOffset(), 1, false)));
        } catch (DamagedRecordsException e) {
            return response.setLacksUntil(e.until());
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot read partition {0} for the repair of another replica: {1}",
                    partition,
                    e);
            return response.setErrorCode(ErrorCode.KAFKA_STORAGE_ERROR.code());
        }
    }

    private static byte[] batches(ReadResult read) throws IOException {
        return read instanceof ReadResult.FetchSlice slice ? slice.records().readAndRelease() : new byte[0];
    }
}
