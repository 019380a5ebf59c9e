package io.rowlock.broker.repair;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.Partition;
import io.rowlock.log.directory.SkippedSegments;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.message.DropDamagedRequest;
import io.rowlock.protocol.message.DropDamagedResponse;
import io.rowlock.protocol.message.ScrubRequest;
import io.rowlock.protocol.message.ScrubResponse;

/** The scrub, the repair of damaged replicas, and their commands. */
public final class RepairAssembly implements FeatureAssembly {
    private final BrokerContext node;
    private final ReplicaRepairs repairs;
    private final Scrubber scrubber;
    private final SkippedSegmentLosses skipped;

    public RepairAssembly(BrokerContext node) {
        this.node = node;
        RepairContext context = new RepairContext(
                node.id(),
                node::image,
                node.stores().metadata(),
                node.peers(),
                node.partitionServices().cleaner(),
                node.threads().cleaners(),
                node.clock(),
                node.scheduler());
        this.repairs = new ReplicaRepairs(context);
        this.scrubber = new Scrubber(
                context,
                node.partitions(),
                node.settings(),
                node.directory().disk(),
                node.directory().root());
        this.skipped = new SkippedSegmentLosses(
                context,
                new SkippedSegments(node.directory().disk(), node.directory().root()));
        node.partitionServices().damage().subscribe(repairs);
        node.peers()
                .serve(
                        ApiKey.REPAIR_READ,
                        new RepairReadService(node.partitions(), node.threads().readers()));
    }

    @Override
    public void start() {
        scrubber.start();
        skipped.start();
    }

    @Override
    public void serve(ApiRegistry apis) {
        apis.<ScrubRequest, ScrubResponse>serveAudited(
                ApiKey.SCRUB,
                AuthorizationRule.cluster(
                        AclOperation.ALTER, (request, error) -> new ScrubResponse().setErrorCode(error.code())),
                (request, response, attempts) -> {
                    if (request.start()) {
                        attempts.add(response.errorCode(), () -> "start a scrub");
                    }
                },
                (context, request, reply) -> reply.accept(scrub(request)));
        apis.<DropDamagedRequest, DropDamagedResponse>serveAudited(
                ApiKey.DROP_DAMAGED,
                AuthorizationRule.cluster(
                        AclOperation.ALTER, (request, error) -> new DropDamagedResponse().setErrorCode(error.code())),
                (request, response, attempts) -> {
                    if (response.accepted() || response.errorCode() != 0) {
                        attempts.add(
                                response.errorCode(),
                                () -> "drop the damaged " + span(request) + " of " + request.topic() + "-"
                                        + request.partition());
                    }
                },
                (context, request, reply) -> reply.accept(drop(request)));
    }

    private ScrubResponse scrub(ScrubRequest request) {
        if (request.start()) {
            scrubber.request();
        }
        return new ScrubResponse()
                .setStartedAtMs(scrubber.startedAtMillis())
                .setReplicasLeft(scrubber.replicasLeft())
                .setDamagedReplicas(repairs.damaged().size());
    }

    private DropDamagedResponse drop(DropDamagedRequest request) {
        Partition partition =
                node.partitions().find(request.topic(), request.partition()).partition();
        return new DropDamagedResponse().setAccepted(partition != null && repairs.allowDrop(partition, span(request)));
    }

    private static OffsetSpan span(DropDamagedRequest request) {
        return new OffsetSpan(request.firstOffset(), request.lastOffset());
    }

    @Override
    public void read(MetricSink sink) {
        repairs.read(sink);
        scrubber.read(sink);
    }

    @Override
    public void report(AlertSink alerts) {
        repairs.report(alerts);
        scrubber.report(alerts);
    }

    @Override
    public void stop() {
        repairs.stop();
        scrubber.stop();
        skipped.stop();
    }
}
