package io.rowlock.broker.lag;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.InspectOffsetsResponse.FailingRecord;
import io.rowlock.protocol.message.ReportFailureRequest;
import io.rowlock.protocol.message.ReportFailureResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Serves ReportFailure, with which a consumer tells a partition's leader why it does not pass a record. The consumer repeats its report,
 * so the leader keeps it only in memory. Thread-safe.
 */
final class ReportedFailures implements ApiHandler<ReportFailureRequest, ReportFailureResponse> {
    private static final Duration LIFETIME = Duration.ofSeconds(30);
    private static final int REPORTS_MAX = 2_000;
    private static final int TEXT_MAX = 1_000;

    private record Key(PartitionId partition, String group) {}

    private record Report(FailingRecord failure, long atNanos) {}

    private final Supplier<MetadataImage> image;
    private final Clock clock;

    /** The oldest comes first. Guarded by this object's lock. */
    private final Map<Key, Report> reports = new LinkedHashMap<>();

    ReportedFailures(Supplier<MetadataImage> image, Clock clock) {
        this.image = image;
        this.clock = clock;
    }

    @Override
    public void handle(RequestContext context, ReportFailureRequest request, Consumer<ReportFailureResponse> reply) {
        reply.accept(new ReportFailureResponse()
                .setErrorCode(accept(context, request).code()));
    }

    private ErrorCode accept(RequestContext context, ReportFailureRequest request) {
        if (!context.access().authorize(AclOperation.READ, ResourceType.GROUP, request.groupId())) {
            return ErrorCode.GROUP_AUTHORIZATION_FAILED;
        }
        if (!context.access().authorize(AclOperation.READ, ResourceType.TOPIC, request.topic())) {
            return ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        }
        if (request.groupId().length() > TEXT_MAX || request.cause().length() > TEXT_MAX) {
            return ErrorCode.INVALID_REQUEST;
        }
        TopicInfo topic = image.get().topic(request.topic());
        if (topic == null || topic.partition(request.index()) == null) {
            return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        }
        add(
                new Key(new PartitionId(topic.id(), request.index()), request.groupId()),
                new FailingRecord()
                        .setGroupId(request.groupId())
                        .setOffset(request.offset())
                        .setSinceMs(request.sinceMs())
                        .setCause(request.cause()));
        return ErrorCode.NONE;
    }

    private synchronized void add(Key key, FailingRecord failure) {
        reports.remove(key);
        reports.put(key, new Report(failure, clock.monotonicNanos()));
        if (reports.size() > REPORTS_MAX) {
            reports.remove(reports.keySet().iterator().next());
        }
    }

    synchronized Map<PartitionId, List<FailingRecord>> current() {
        long now = clock.monotonicNanos();
        reports.values().removeIf(report -> now - report.atNanos() > LIFETIME.toNanos());
        return reports.entrySet().stream()
                .collect(Collectors.groupingBy(
                        each -> each.getKey().partition(),
                        Collectors.mapping(each -> each.getValue().failure(), Collectors.toList())));
    }
}
