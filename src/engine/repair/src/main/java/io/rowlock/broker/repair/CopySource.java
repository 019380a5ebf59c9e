package io.rowlock.broker.repair;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.remote.PartitionRead;
import io.rowlock.log.LogView;
import io.rowlock.log.damage.DamagedRange;
import io.rowlock.log.damage.VerifiedBatches;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.RepairReadRequest;
import io.rowlock.protocol.message.RepairReadResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A place that may have an intact copy of a partition's records. */
sealed interface CopySource {
    int READ_BYTES = 1 << 20;
    Duration TIMEOUT = Duration.ofSeconds(10);

    /** Fails if it is unknown what the source has. Call it on the repair's thread. */
    CompletionStage<RepairReadResponse> read(long offset, long until);

    /** Another replica, leader or not. */
    record Replica(RepairContext node, Partition partition, int id) implements CopySource {
        @Override
        public CompletionStage<RepairReadResponse> read(long offset, long until) {
            RepairReadRequest request = new RepairReadRequest()
                    .setTopicId(partition.key().topicId())
                    .setPartition(partition.key().index())
                    .setOffset(offset)
                    .setUntil(until);
            return node.peers().send(id, ApiKey.REPAIR_READ, request, RepairReadResponse.class, TIMEOUT);
        }

        @Override
        public String toString() {
            return "node " + id;
        }
    }

    /** This replica's batches whose only fault is their leader epoch. */
    record OwnBatches(RepairContext node, LogView view, List<DamagedRange> ranges) implements CopySource {
        @Override
        public CompletionStage<RepairReadResponse> read(long offset, long until) {
            return Stages.supply(node.thread(), () -> {
                RepairReadResponse response = new RepairReadResponse().setLacksUntil(Long.MAX_VALUE);
                for (DamagedRange range : ranges) {
                    if (range.from() <= offset && offset < range.until()) {
                        response.setBatches(VerifiedBatches.readWithCorrectEpoch(view, range, offset));
                    }
                }
                return response;
            });
        }

        @Override
        public String toString() {
            return "its own batches";
        }
    }

    /** The bucket. Without one, it lacks everything. */
    record Uploads(RepairContext node, Partition partition) implements CopySource {
        private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
        private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(2);

        @Override
        public CompletionStage<RepairReadResponse> read(long offset, long until) {
            RepairReadResponse response = new RepairReadResponse();
            long deadline = node.clock().monotonicNanos() + TIMEOUT.toNanos();
            return Stages.repeat(node.thread(), () -> {
                        if (tryRead(offset, response)) {
                            return CompletableFuture.completedFuture(false);
                        }
                        RangeCopy.requireRunning(partition);
                        if (response.lacksUntil() < 0 && node.clock().monotonicNanos() - deadline > 0) {
                            throw new IOException("this node has not read the last manifest yet");
                        }
                        if (node.clock().monotonicNanos() - deadline > DOWNLOAD_TIMEOUT.toNanos()) {
                            throw new IOException("the download takes too long");
                        }
                        return Stages.limit(new CompletableFuture<>(), node.scheduler(), POLL_INTERVAL, () -> true);
                    })
                    .thenApply(done -> response);
        }

        /** Returns false while the manifest or the records are being downloaded. */
        private boolean tryRead(long offset, RepairReadResponse response) throws IOException {
            response.setLacksUntil(partition.remote().firstUploaded(partition, offset));
            if (response.lacksUntil() != offset) {
                return response.lacksUntil() > offset;
            }
            PartitionRead read = partition.remote().readUploaded(partition, offset, READ_BYTES);
            if (read instanceof PartitionRead.Found found) {
                response.setBatches(found.slice().records().readAndRelease());
            } else if (!(read instanceof PartitionRead.Pending)) {
                throw new IOException("the download has failed");
            }
            return read instanceof PartitionRead.Found;
        }

        @Override
        public String toString() {
            return "the bucket";
        }
    }
}
