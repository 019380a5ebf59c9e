package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.backup.spi.BackupSection;
import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.state.ClusterEvent;
import io.rowlock.broker.cluster.state.Effect;
import io.rowlock.broker.cluster.state.StateKind;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.broker.cluster.store.NewPartitions;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.link.LinkOperation;
import io.rowlock.protocol.message.AlterLinkRequest;
import io.rowlock.protocol.message.DescribeLinksRequest;
import io.rowlock.protocol.message.DescribeLinksResponse;
import io.rowlock.protocol.message.DescribeProblemsResponse.DescribedProblem;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Takes a {@link SiteApplication} through events in a row. It trusts each backup and link as soon as that reports no problem. */
public final class EventSequence {
    /** The parts of a backup and a restore that are outside the broker. */
    public interface Backups {
        List<BackupSection> sections(SimSite site);

        void restore(SimSite original, SimSite target) throws IOException, InterruptedException;
    }

    private final Backups backups;
    private final SiteApplication application;
    private final Consumer<ClusterEvent> beginning;
    private SimSite site;
    private long seed;
    private Map<Long, String> lostPayments = Map.of();

    public EventSequence(long seed, Backups backups) {
        this.seed = seed;
        this.backups = backups;
        site = new SimSite(seed, Map.of("log.retention.ms", "-1"), null);
        site.bucket.sections.addAll(backups.sections(site));
        application = new SiteApplication(site);
        beginning = application.checkpoint();
    }

    public void run(List<ClusterEvent> events) throws IOException, InterruptedException {
        moveTo(site);
        application.work(site);
        for (ClusterEvent event : events) {
            apply(event);
            application.work(site);
            verifyNoOffsetIsReused();
            site.awaitBackup();
            acknowledgeLosses(event);
        }
        application.verify(site);
    }

    /** A consumer that has read the lost site, and checks no leader epochs, would skip such a record. */
    private void verifyNoOffsetIsReused() {
        site.read(SiteApplication.PAYMENTS, 0, 0)
                .forEach((offset, record) -> assertThat(record)
                        .as("the payment at offset " + offset)
                        .isEqualTo(lostPayments.getOrDefault(offset, record)));
        lostPayments = Map.of();
    }

    private void acknowledgeLosses(ClusterEvent event) {
        boolean loses = event != ClusterEvent.RECREATED_TOPIC
                && StateKind.TRANSACTIONS.after(event).outcome() == Effect.Outcome.RESET;
        List<DescribedProblem> problems = site.problems();
        // A sink that has passed the lost records parks a notice.
        assertThat(problems.stream().filter(each -> !(loses && each.kind().equals(AlertKind.SINK_PARKED.label()))))
                .as("problems after " + event)
                .allMatch(each -> each.kind().equals(AlertKind.DATA_LOSS.label()))
                .matches(all -> all.isEmpty() != loses);
        update(entries -> Loss.acknowledge(entries, entries.get(Loss.STORED).keySet()));
        application.database.sinks.discardParked();
    }

    private void apply(ClusterEvent event) throws IOException, InterruptedException {
        Consumer<ClusterEvent> checkpoint = application.checkpoint();
        switch (event) {
            case UPGRADE -> upgrade();
            case LOST_DISK -> {
                loseDisk();
                checkpoint.accept(event);
            }
            case LOST_COMMITS -> loseCommits(site.groups().backUp(), () -> checkpoint.accept(event));
            // A rebuild applies the same rules to an empty database, with a snapshot in place of the node's image.
            case REBUILD -> {
                loseCommits(site.emptyTheStore, () -> beginning.accept(event));
                site.restart();
            }
            case RESTORE -> {
                restore();
                checkpoint.accept(event);
            }
            case PROMOTION -> promote(newSite()).node.kill();
            case FAILOVER -> {
                failOver();
                checkpoint.accept(event);
            }
            case FAILBACK -> {
                SimSite original = promote(newSite());
                application.work(site);
                promote(original).node.kill();
            }
            case ADDED_PARTITIONS ->
                Wait.result(site.store()
                        .addPartitions(Stream.of(SiteApplication.ORDERS, SiteApplication.ARCHIVE)
                                .map(site::topic)
                                .map(topic -> new NewPartitions(
                                        topic.id(), topic.partitions().size(), List.of(List.of(1))))
                                .toList()));
            case RECREATED_TOPIC -> recreateOrders();
            case RESTORED_TOPIC -> deleteAndRestore();
            case OFF_AND_ON -> pauseUploads();
        }
        site.advance(3);
    }

    private void upgrade() {
        update(entries -> entries.update(
                FeatureLevels.FINALIZED, Map.of(), Set.of(List.of(Feature.SAFE_DEFAULTS.featureName()))));
        application.work(site);
        site.node.stop();
        site.await(() -> site.node, () -> !site.node.isUp());
        site.node.start();
    }

    private void loseDisk() {
        stopBackup();
        application.write(site);
        site.advance(1);
        site.node.replaceDisk();
        site.bucket.stall(site.node, 0);
        site.node.start();
        site.advance(5);
        assertThat(site.problems()).anyMatch(each -> each.message().contains("bucket"));
        Set<PartitionId> all = new HashSet<>();
        site.image()
                .topics()
                .forEach(topic ->
                        topic.partitions().forEach(each -> all.add(new PartitionId(topic.id(), each.index()))));
        Wait.result(site.store().elect(ElectionType.UNCLEAN, all));
    }

    private void stopBackup() {
        site.awaitBackup();
        site.bucket.stall(site.node, 600_000);
        site.advance(1);
    }

    private void loseCommits(Runnable rollBack, Runnable reset) {
        application.work(site);
        application.keepingFinishedTransactions(reset);
        rollBack.run();
        site.advance(5);
    }

    private void restore() throws IOException, InterruptedException {
        stopBackup();
        long retention = defaultRetentionMs();
        SimSite target = newSite();
        if (site.world.random.chance(500)) {
            loseSite();
            backups.restore(site, target);
        } else {
            backups.restore(site, target);
            loseSite();
        }
        moveTo(target);
        assertThat(defaultRetentionMs()).as("retention").isEqualTo(retention);
    }

    private long defaultRetentionMs() {
        return site.settings()
                .with(site.image().brokerOverrides(), 1)
                .topicDefaults()
                .retentionMs();
    }

    private void loseSite() {
        application.work(site);
        lostPayments = site.read(SiteApplication.PAYMENTS, 0, 0);
        site.node.kill();
        application.enqueuePayments(site);
        site.advance(2);
    }

    /** Returns the former site. */
    private SimSite promote(SimSite standby) {
        SimSite primary = site;
        link(standby);
        application.work(primary);
        primary.link(
                LinkOperation.SEAL,
                new AlterLinkRequest()
                        .setTopics(primary.image().topics().stream()
                                .map(TopicInfo::name)
                                .toList()));
        primary.world.outboxes.clear();
        primary.restart();
        application.enqueuePayments(primary);
        finish(LinkOperation.PROMOTE, standby);
        return primary;
    }

    private void failOver() {
        SimSite standby = newSite();
        link(standby);
        standby.world.network.cut(standby.node.machine(), site.node.machine());
        site.advance(2);
        loseSite();
        finish(LinkOperation.FAILOVER, standby);
    }

    private void link(SimSite standby) {
        standby.linkFrom(site, ".*");
        standby.call(
                0,
                new DescribeLinksRequest(),
                DescribeLinksResponse.class,
                response -> response.links().stream()
                        .anyMatch(link ->
                                link.problems().isEmpty() && link.lagRecords() == 0 && link.groupsReadAtMs() >= 0));
    }

    private void finish(LinkOperation operation, SimSite standby) {
        standby.link(operation, new AlterLinkRequest());
        standby.link(LinkOperation.DELETE, new AlterLinkRequest());
        moveTo(standby);
    }

    private void recreateOrders() {
        Wait.result(site.store()
                .deleteTopics(List.of(site.topic(SiteApplication.ORDERS).id())));
        site.create(SiteApplication.ORDERS, Map.of("retention.ms", "-1"));
        application.onOrdersDeleted();
    }

    /** The store in memory keeps no offsets of deleted topics, so the groups get those of the backup. */
    private void deleteAndRestore() {
        site.awaitBackup();
        site.advance(1);
        SiteTopics topics = new SiteTopics(site);
        application.write(site);
        for (String name :
                site.image().topics().stream().map(TopicInfo::name).sorted().toList()) {
            assertThat(topics.delete(name)).isEqualTo(ErrorCode.NONE);
            if (site.world.random.chance(500)) {
                site.create(name, Map.of());
                site.advance(1);
            }
            topics.restore(topics.request(name).setReplace(true));
        }
        assertThat(Loss.in(site.image())).allMatch(loss -> loss.message().contains("those of the last backup"));
        update(entries -> Loss.acknowledge(entries, entries.get(Loss.STORED).keySet()));
    }

    /** For so long that tombstones expire. */
    private void pauseUploads() {
        site.awaitBackup();
        setCopyDisable(true);
        for (int i = 0; i < 4; i++) {
            site.advance(2);
            application.write(site);
        }
        setCopyDisable(false);
    }

    private void setCopyDisable(boolean value) {
        Wait.result(site.store()
                .alterConfigs(List.of(new ConfigChange(
                        new ConfigResource.Topic(SiteApplication.PRICES),
                        (current, overrides) -> new ConfigChange.Decision.Replace(
                                BackupScenarios.with(current, "remote.log.copy.disable", Boolean.toString(value)))))));
    }

    private SimSite newSite() {
        SimSite added = new SimSite(++seed, Map.of(), site);
        added.bucket.sections.addAll(backups.sections(added));
        return added;
    }

    private void moveTo(SimSite next) {
        site = next;
        site.world.outboxes.add(application.database);
        site.restart();
    }

    private void update(Consumer<EntryEditor> change) {
        Wait.result(site.store().updateEntries(entries -> {
            change.accept(entries);
            return true;
        }));
    }
}
