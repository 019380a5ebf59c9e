package io.rowlock.broker.admin.replicas;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.partition.reporting.DirectoryContents;
import io.rowlock.broker.partition.reporting.DirectoryContents.Replica;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeLogDirsRequest;
import io.rowlock.protocol.message.DescribeLogDirsRequest.DescribableLogDirTopic;
import io.rowlock.protocol.message.DescribeLogDirsResponse;
import io.rowlock.protocol.message.DescribeLogDirsResponse.DescribeLogDirsPartition;
import io.rowlock.protocol.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.rowlock.protocol.message.DescribeLogDirsResponse.DescribeLogDirsTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * DescribeLogDirs, versions 1 to 5 (KIP-113, KIP-827): describes the requested replicas in this node's log directory,
 * or all of them. As in Kafka, partitions that the node does not have are omitted.
 */
public final class DescribeLogDirsHandler implements ApiHandler<DescribeLogDirsRequest, DescribeLogDirsResponse> {

    private static final System.Logger LOG = System.getLogger(DescribeLogDirsHandler.class.getName());

    private final DirectoryContents contents;
    private final Executor readers;

    /** @param readers runs blocking file system calls */
    public DescribeLogDirsHandler(DirectoryContents contents, Executor readers) {
        this.contents = contents;
        this.readers = readers;
    }

    @Override
    public void handle(
            RequestContext context, DescribeLogDirsRequest request, Consumer<DescribeLogDirsResponse> reply) {
        List<DescribableLogDirTopic> topics = request.topics();
        Predicate<PartitionKey> requested = topics == null ? key -> true : named(topics);
        readers.execute(() -> reply.accept(new DescribeLogDirsResponse().setResults(List.of(describe(requested)))));
    }

    private static Predicate<PartitionKey> named(List<DescribableLogDirTopic> topics) {
        Map<String, Set<Integer>> names = new HashMap<>();
        for (DescribableLogDirTopic topic : topics) {
            names.computeIfAbsent(topic.topic(), name -> new HashSet<>()).addAll(topic.partitions());
        }
        return key -> names.getOrDefault(key.topic(), Set.of()).contains(key.index());
    }

    private DescribeLogDirsResult describe(Predicate<PartitionKey> requested) {
        DescribeLogDirsResult result = new DescribeLogDirsResult().setLogDir(contents.path());
        try {
            return result.setTotalBytes(contents.totalBytes())
                    .setUsableBytes(contents.usableBytes())
                    .setTopics(topics(requested));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "Cannot describe " + contents.path(), e);
            return result.setErrorCode(ErrorCode.KAFKA_STORAGE_ERROR.code());
        }
    }

    private List<DescribeLogDirsTopic> topics(Predicate<PartitionKey> requested) {
        Map<String, List<DescribeLogDirsPartition>> byTopic = new TreeMap<>();
        for (Replica replica : contents.replicas(requested)) {
            byTopic.computeIfAbsent(replica.key().topic(), name -> new ArrayList<>())
                    .add(new DescribeLogDirsPartition()
                            .setPartitionIndex(replica.key().index())
                            .setPartitionSize(replica.bytes())
                            .setOffsetLag(replica.lag()));
        }
        List<DescribeLogDirsTopic> topics = new ArrayList<>(byTopic.size());
        byTopic.forEach((name, partitions) ->
                topics.add(new DescribeLogDirsTopic().setName(name).setPartitions(partitions)));
        return topics;
    }
}
