package io.rowlock.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.spi.BackupSection;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.memory.StoreAccess;
import io.rowlock.broker.cluster.rules.BucketRestoreRules;
import io.rowlock.broker.cluster.state.ClusterEvent;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.share.SharePartitionKey;
import io.rowlock.broker.coordinator.store.share.ShareState;
import io.rowlock.broker.simulation.EventSequence;
import io.rowlock.broker.simulation.SimSite;
import io.rowlock.registry.store.RegistryFile;
import io.rowlock.registry.store.RegistryImage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjLongConsumer;

/** The node's sections and its restore, on the stores in memory. As a consumer, it runs the named events, also inside a mutant. */
public final class SimulatedBackups implements EventSequence.Backups, ObjLongConsumer<List<String>> {
    @Override
    public void accept(List<String> events, long seed) {
        try {
            new EventSequence(seed, this)
                    .run(events.stream().map(ClusterEvent::valueOf).toList());
        } catch (IOException | InterruptedException | AssertionError e) {
            throw new AssertionError(events + ": " + e.getMessage(), e);
        }
    }

    @Override
    public List<BackupSection> sections(SimSite site) {
        return NodeSections.of(
                site.settings(), image -> offsets(site).encode(), image -> RegistryFile.encode(RegistryImage.EMPTY));
    }

    private static OffsetsSection offsets(SimSite site) {
        List<SavedOffset> all = new ArrayList<>();
        site.groups()
                .contents()
                .offsets()
                .forEach(each -> all.add(new SavedOffset(
                        SavedOffset.Kind.COMMITTED,
                        each.key().groupId(),
                        each.key().topicId(),
                        each.key().partition(),
                        each.offset(),
                        "")));
        site.groups()
                .shares()
                .contents()
                .forEach((key, state) -> all.add(new SavedOffset(
                        SavedOffset.Kind.SHARE,
                        key.groupId(),
                        key.topicId(),
                        key.partition(),
                        state.startOffset(),
                        "")));
        return new OffsetsSection(0, all);
    }

    @Override
    public void restore(SimSite original, SimSite target) throws IOException, InterruptedException {
        PrintWriter out = new PrintWriter(new StringWriter());
        RestoreOptions options = new RestoreOptions(null, null, null, 1, Set.of(1), false, target.settings(), false);
        RestorePlan plan = new RestorePlan(new BackupSource(original.objects()).newest(options, out), options);
        Bucket bucket = new Bucket(target.objects(), target.image().clusterId());
        assertThat(new BackupCopy(plan.backup(), bucket, target.clock(), out).run())
                .isEmpty();
        Manifest manifest = plan.manifest(target.image().clusterId());
        bucket.write(manifest);
        BackupState state = new BackupState(
                manifest.id(),
                0,
                manifest.recoverableAtMillis(),
                manifest.bytes(),
                target.objects().location(),
                "");
        StoreAccess.transact(
                target.store(),
                tx -> BucketRestoreRules.finish(
                        tx,
                        plan.image(),
                        0,
                        state,
                        plan.divergences(target.clock().wallMillis()),
                        List.of()));
        List<OffsetCommit> commits = new ArrayList<>();
        for (SavedOffset each : plan.offsets()) {
            if (each.kind() == SavedOffset.Kind.SHARE) {
                target.groups()
                        .shares()
                        .restore(Map.of(
                                new SharePartitionKey(each.groupId(), each.topicId(), each.partition()),
                                ShareState.startingAt(each.offset())));
            } else {
                commits.add(new OffsetCommit(
                        new OffsetKey(each.groupId(), each.topicId(), each.partition()), each.offset(), -1, "", null));
            }
        }
        target.groups().restore(new InMemoryCoordinatorStore.Contents(commits, List.of(), List.of(), 0));
    }
}
