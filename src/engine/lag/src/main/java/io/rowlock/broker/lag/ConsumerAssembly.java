package io.rowlock.broker.lag;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.assembly.PartitionServices;
import io.rowlock.broker.consumer.ConsumerStore;
import io.rowlock.broker.coordinator.store.group.GroupStore;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.outbox.source.DatabaseConsumers;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.DescribeConsumersRequest;
import io.rowlock.protocol.message.DescribeConsumersResponse;
import io.rowlock.protocol.message.ReportFailureRequest;
import io.rowlock.protocol.message.ReportFailureResponse;
import java.util.concurrent.Executor;

/** The survey of all kinds of consumers, and the retention that waits for them. */
public final class ConsumerAssembly implements FeatureAssembly {

    private final BrokerContext node;
    private final ConsumerSurvey survey;
    private final ConsumerMonitor monitor;
    private final HoldRelease release;
    private final RetentionHolds holds;
    private final OvertakenFetches overtaken;
    private final DeadLetterMonitor deadLetters;
    private final UnopenedIntakes intakes;
    private final DroppedQueueRecords dropped;
    private final ReportedFailures failures;

    public ConsumerAssembly(BrokerContext node, ConsumerStore store, GroupStore groups) {
        this.node = node;
        Executor readers = node.threads().readers();
        this.failures = new ReportedFailures(node::image, node.clock());
        OffsetInspector inspector = new OffsetInspector(node.partitions(), readers, node.clock(), failures);
        node.peers().serve(ApiKey.INSPECT_OFFSETS, inspector);
        this.survey = new ConsumerSurvey(
                store,
                new ProgressReader(store, node.clock(), node.scheduler()),
                node.peers(),
                node::image,
                node.settings(),
                node.clock(),
                readers);
        this.monitor = new ConsumerMonitor(node.id(), survey, node.access(), node.scheduler());
        PartitionServices services = node.partitionServices();
        this.release = new HoldRelease(
                node.id(),
                node.partitions(),
                services.diskReserve(),
                survey,
                services.retention()::makeRoom,
                node.scheduler());
        this.holds = new RetentionHolds(node.partitions(), inspector, release, survey, node.scheduler());
        services.retention().prepareRoundsWith(holds::refresh);
        this.overtaken = new OvertakenFetches(node.partitions(), survey, node.access());
        this.dropped = new DroppedQueueRecords(node.access(), node.clock(), node.scheduler());
        this.deadLetters = new DeadLetterMonitor(node.partitions(), inspector, survey, groups, node.scheduler());
        this.intakes = new UnopenedIntakes(node.partitions(), inspector, survey, node.scheduler());
    }

    /** Makes later surveys read the consumers in a database. */
    public void addSource(String name, DatabaseConsumers database) {
        survey.reader().addSource(name, database);
    }

    public void removeSource(String name) {
        survey.reader().removeSource(name);
    }

    public DroppedQueueRecords droppedQueueRecords() {
        return dropped;
    }

    public RetentionHolds holds() {
        return holds;
    }

    public OvertakenFetches overtakenFetches() {
        return overtaken;
    }

    @Override
    public void start() {
        node.metadata().addListener((before, now, change) -> holds.onChanged(change.topics()));
        monitor.start();
    }

    public void watchUnhandledRecords() {
        deadLetters.start();
        intakes.start();
    }

    @Override
    public void serve(ApiRegistry apis) {
        apis.<DescribeConsumersRequest, DescribeConsumersResponse>serve(
                ApiKey.DESCRIBE_CONSUMERS,
                AuthorizationRule.inHandler(),
                new DescribeConsumersHandler(survey, new WholeSurvey(survey), node.scheduler()));
        apis.<ReportFailureRequest, ReportFailureResponse>serve(
                ApiKey.REPORT_FAILURE, AuthorizationRule.inHandler(), failures);
    }

    @Override
    public void read(MetricSink sink) {
        monitor.read(sink);
    }

    @Override
    public void report(AlertSink alerts) {
        monitor.report(alerts);
        deadLetters.report(alerts);
        intakes.report(alerts);
    }

    @Override
    public void stop() {
        monitor.stop();
        holds.stop();
        release.stop();
        deadLetters.stop();
        intakes.stop();
        dropped.stop();
    }
}
