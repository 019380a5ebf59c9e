package io.rowlock.broker.admin.replicas;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionLookup;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.reporting.DirectoryContents;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterReplicaLogDirsRequest;
import io.rowlock.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.rowlock.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.rowlock.protocol.message.AlterReplicaLogDirsResponse;
import io.rowlock.protocol.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirPartitionResult;
import io.rowlock.protocol.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirTopicResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * AlterReplicaLogDirs, versions 1 and 2 (KIP-113). A node has one log directory, so a move to it succeeds with no
 * effect, and any other directory is unknown. As in Kafka, the last entry for a repeated partition wins.
 */
public final class AlterReplicaLogDirsHandler
        implements ApiHandler<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse> {

    private final ReplicaManager partitions;
    private final DirectoryContents contents;

    public AlterReplicaLogDirsHandler(ReplicaManager partitions, DirectoryContents contents) {
        this.partitions = partitions;
        this.contents = contents;
    }

    @Override
    public void handle(
            RequestContext context, AlterReplicaLogDirsRequest request, Consumer<AlterReplicaLogDirsResponse> reply) {
        String own = contents.path();
        Map<String, Map<Integer, ErrorCode>> errors = new LinkedHashMap<>();
        for (AlterReplicaLogDir dir : request.dirs()) {
            boolean known = dir.path().equals(own);
            for (AlterReplicaLogDirTopic topic : dir.topics()) {
                Map<Integer, ErrorCode> ofTopic = errors.computeIfAbsent(topic.name(), name -> new LinkedHashMap<>());
                for (int index : topic.partitions()) {
                    ofTopic.put(index, known ? replica(topic.name(), index) : ErrorCode.LOG_DIR_NOT_FOUND);
                }
            }
        }
        reply.accept(new AlterReplicaLogDirsResponse().setResults(results(errors)));
    }

    private ErrorCode replica(String topic, int index) {
        PartitionLookup located = partitions.find(topic, index);
        Partition partition = located.partition();
        ErrorCode error = located.error();
        if (partition != null) {
            PartitionView.Status status = partition.view().status();
            error = status.isOpen() ? ErrorCode.NONE : status.error();
        }
        // Kafka returns this older error code in this API.
        return error == ErrorCode.NOT_LEADER_OR_FOLLOWER ? ErrorCode.REPLICA_NOT_AVAILABLE : error;
    }

    private static List<AlterReplicaLogDirTopicResult> results(Map<String, Map<Integer, ErrorCode>> errors) {
        List<AlterReplicaLogDirTopicResult> results = new ArrayList<>(errors.size());
        errors.forEach((name, ofTopic) -> {
            List<AlterReplicaLogDirPartitionResult> partitions = new ArrayList<>(ofTopic.size());
            ofTopic.forEach((index, error) -> partitions.add(new AlterReplicaLogDirPartitionResult()
                    .setPartitionIndex(index)
                    .setErrorCode(error.code())));
            results.add(new AlterReplicaLogDirTopicResult().setTopicName(name).setPartitions(partitions));
        });
        return results;
    }
}
