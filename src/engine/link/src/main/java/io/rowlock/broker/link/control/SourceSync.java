package io.rowlock.broker.link.control;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.access.acl.CopiedAcls;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.broker.link.source.LinkClient;
import io.rowlock.broker.link.source.SourceGroups;
import io.rowlock.broker.link.source.SourcePartition;
import io.rowlock.broker.link.source.SourceTopics;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.broker.link.spi.MetadataCopier;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.protocol.message.LinkOffsetsRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Brings everything of one link except its records up to date: topics, settings, ACLs, schemas and group offsets. It belongs to one
 * version of the link's definition. One pass may run at a time.
 *
 * <p>Copied offsets have no leader epochs, because those of the source mean nothing in this cluster. The start offsets
 * of share groups pass the same barrier as committed offsets.
 */
final class SourceSync {

    private static final Duration BARRIER_POLL = Duration.ofMillis(100);
    private static final int BARRIER_POLLS_MAX = 50;

    /** The default transaction timeout of Kafka's producers is 1 minute. */
    private static final long BARRIER_AGE_MAX_MILLIS = 90_000;

    private final LinkEnvironment node;
    private final LinkClient client;
    private final LagTracker lags;
    private final SourceGroups groups;
    private final OffsetWriter writer;

    private @Nullable OffsetBarrier pending;

    /** The offsets that the last barrier has left out. A barrier can outlast several passes. */
    private List<LinkFinding> omitted = List.of();

    private volatile Copied copied = new Copied(0, -1);

    /** The last offsets that were stored for all groups. */
    record Copied(int groups, long readAtMillis) {}

    SourceSync(LinkEnvironment node, LinkClient client, LagTracker lags) {
        this.node = node;
        this.client = client;
        this.lags = lags;
        this.groups = new SourceGroups(client.source(), client.settings().groups());
        this.writer = new OffsetWriter(node);
    }

    LinkClient client() {
        return client;
    }

    Copied copied() {
        return copied;
    }

    private List<LocalTopic> topics() {
        return LocalTopic.of(node.image(), client.definition().name());
    }

    /** Reads the ends of the topics that are not promoted yet. It may run beside a pass. */
    CompletionStage<SourceEnds> sampleEnds() {
        List<LocalTopic> topics = topics().stream()
                .filter(topic -> !topic.link().state().isFinal())
                .toList();
        return client.source()
                .metadata(topics.stream().map(LocalTopic::name).toList())
                .thenCompose(response -> readEnds(new SourceTopics(response), topics));
    }

    /** Finds what a paused link has not begun to copy. It may run beside a pass. */
    CompletionStage<UncopiedPartitions> sampleUncopied() {
        return client.source()
                .metadata(null)
                .thenCompose(response -> UncopiedPartitions.read(client, new SourceTopics(response), node.image()));
    }

    private CompletionStage<SourceEnds> readEnds(SourceTopics source, List<LocalTopic> topics) {
        return SourceEnds.read(client.source(), source, topics, node.clock().wallMillis())
                .thenApply(ends -> {
                    lags.add(ends);
                    return ends;
                });
    }

    /**
     * Fails if the source's metadata cannot be read. Other failures become findings.
     *
     * @param promoted null, unless a promotion of these topics follows. The pass then reads stable offsets in them, and waits until
     *     those are stored
     */
    CompletionStage<List<LinkFinding>> run(@Nullable Predicate<String> promoted) {
        return new Pass(promoted).run();
    }

    /** Reads in the barrier's order: offsets, then topics, ends and schemas. */
    private final class Pass {

        private final boolean last;
        private final @Nullable Predicate<String> promoted;
        private final List<LinkFinding> findings = Collections.synchronizedList(new ArrayList<>());
        private SourceGroups.@Nullable Reading offsets;
        private long offsetsReadAt;

        Pass(@Nullable Predicate<String> promoted) {
            this.last = promoted != null;
            this.promoted = promoted;
        }

        CompletionStage<List<LinkFinding>> run() {
            if (last) {
                pending = null;
            }
            return releaseIfPassed(0)
                    .thenCompose(done -> client.source().metadata(List.of()))
                    .thenCompose(brokers -> attempt("groups", this::readOffsets))
                    .thenCompose(done -> client.source().metadata(null))
                    .thenApply(SourceTopics::new)
                    .thenCompose(source -> copyMetadata(source, false)
                            .thenCompose(protectedHere -> syncTopics(source, protectedHere))
                            .thenCompose(synced -> afterTopics(source, synced)))
                    .thenApply(done -> Stream.of(findings.stream(), omitted.stream(), writer.conflicts())
                            .flatMap(each -> each)
                            .toList());
        }

        private CompletionStage<Boolean> syncTopics(SourceTopics source, boolean hasRights) {
            return attempt(
                    "topics",
                    () -> new TopicSync(node, client, source, false)
                            .withholding(hasRights ? name -> false : openWithoutItsAcls())
                            .run()
                            .thenAccept(findings::addAll));
        }

        /** Selects the topics that someone could use, although the source may have a DENY for them that this cluster lacks. */
        private Predicate<String> openWithoutItsAcls() {
            MetadataImage image = node.image();
            boolean byDefault = node.settings().get().allowEveryoneIfNoAclFound();
            List<Acl> allows = new CopiedAcls(client.definition().name())
                    .in(AclSet.in(image)).stream()
                            .filter(acl ->
                                    acl.resourceType() == ResourceType.TOPIC && acl.permission() == Permission.ALLOW)
                            .toList();
            return name -> AuthorizationMode.isEnforced(image)
                    && (byDefault || allows.stream().anyMatch(acl -> acl.covers(name)));
        }

        private CompletionStage<Void> readOffsets() {
            offsetsReadAt = node.clock().wallMillis();
            return groups.read(promoted)
                    .thenCompose(reading -> {
                        offsets = reading;
                        findings.addAll(Findings.ofGroups(reading));
                        return new GroupSettingsSync(node, client, reading.shareGroups()).run(false);
                    })
                    .thenAccept(findings::addAll)
                    .thenCompose(done -> Findings.ofHiddenGroups(groups))
                    // After a promotion, a hidden group would start without offsets.
                    .thenAccept(hidden -> hidden.forEach(each -> findings.add(each.setBlocking(last))));
        }

        private CompletionStage<Void> afterTopics(SourceTopics source, boolean synced) {
            List<LocalTopic> topics = topics().stream()
                    .filter(topic -> topic.isCopying() || topic.link().state() == LinkedTopic.State.PROMOTED)
                    .toList();
            return readEnds(source, topics)
                    .thenCompose(ends -> copyMetadata(source, true).thenCompose(usable -> {
                        List<LocalTopic> covered = withoutLaterWrites(topics, ends);
                        SourceGroups.Reading reading = offsets;
                        ends.missing().entrySet().stream()
                                .min(Comparator.comparing(each -> each.getKey().toString()))
                                .ifPresent(each -> findings.add(Findings.blocking(
                                        "groups",
                                        "their offsets wait for the end of " + each.getKey() + ", but "
                                                + each.getValue())));
                        if (pending != null
                                || reading == null
                                || !synced
                                || !usable
                                || !ends.missing().isEmpty()) {
                            return CompletableFuture.completedFuture(null);
                        }
                        Optional<String> incomplete = TopicSync.firstIncomplete(node.image(), client, source);
                        if (incomplete.isPresent()) {
                            return unfinished("their offsets wait until the link copies all partitions of "
                                    + incomplete.get() + ", or excludes it");
                        }
                        omitted = new ArrayList<>();
                        OffsetBarrier barrier = OffsetBarrier.of(reading, offsetsReadAt, covered, ends, omitted::add);
                        barrier.groups().stream()
                                .filter(group -> last && reading.withMembers().contains(group.groupId()))
                                .forEach(
                                        group -> findings.add(
                                                Findings.note(
                                                        Findings.group(group.groupId()),
                                                        "it still has members in the source. Its offsets keep following until it starts here")));
                        pending = barrier;
                        return releaseIfPassed(last ? BARRIER_POLLS_MAX : 0);
                    }));
        }

        /**
         * Super users bypass a DENY ACL, and an operator can lift a seal. Once one promoted topic has grown, offsets follow in none of
         * them: an application may read one and write the other, and its output is no longer copied.
         */
        private List<LocalTopic> withoutLaterWrites(List<LocalTopic> topics, SourceEnds ends) {
            List<LocalTopic> kept = new ArrayList<>();
            for (LocalTopic topic : topics) {
                List<Long> copiedEnds = topic.link().copiedEnds();
                long later = IntStream.range(0, copiedEnds.size())
                        .mapToLong(index -> {
                            SourceEnds.End end = ends.ends().get(topic.id(index));
                            return end == null ? 0 : Math.max(0, end.offset() - copiedEnds.get(index));
                        })
                        .sum();
                if (later == 0) {
                    kept.add(topic);
                } else {
                    findings.add(
                            Findings.blocking(
                                    Findings.promoted(topic.name()),
                                    "the source has grown by " + later
                                            + " offsets since the promotion, and they are not copied."
                                            + " Find the producer that still writes there. After a failback, delete this link"));
                }
            }
            return kept.size() == topics.size()
                    ? kept
                    : kept.stream().filter(LocalTopic::isCopying).toList();
        }

        /** Runs the copiers of one stage, and returns whether all have succeeded. */
        private CompletionStage<Boolean> copyMetadata(SourceTopics source, boolean beforeOffsets) {
            if (!client.definition().mode().followsSource()) {
                return CompletableFuture.completedFuture(true);
            }
            MetadataCopier.Scope scope = LinkCheck.scope(node.image(), client, source);
            List<MetadataCopier> copiers = node.ports().copiers().stream()
                    .filter(copier -> copier.precedesOffsets() == beforeOffsets)
                    .toList();
            return Stages.forEach(copiers, copier -> attempt(copier.subject(), () -> copy(copier, scope)))
                    .thenApply(results -> !results.contains(false));
        }

        private CompletionStage<Void> copy(MetadataCopier copier, MetadataCopier.Scope scope) {
            Predicate<String> topics = promoted;
            return topics == null
                    ? copier.copy(scope)
                    : copier.copy(scope)
                            .thenCompose(done -> copier.beforePromotion(scope, topics))
                            .thenAccept(findings::addAll);
        }

        private CompletionStage<Void> releaseIfPassed(int polls) {
            OffsetBarrier barrier = pending;
            if (barrier == null) {
                return CompletableFuture.completedFuture(null);
            }
            List<LocalTopic> copying =
                    barrier.topics().stream().filter(LocalTopic::isCopying).toList();
            return Progress.read(node, LocalTopic.infos(copying)).thenCompose(progress -> {
                Optional<SourcePartition> behind = barrier.waitsFor(progress);
                if (!barrier.isValidIn(node.image())) {
                    pending = null;
                    return unfinished("the link's topics have changed");
                }
                if (behind.isEmpty()) {
                    pending = null;
                    return write(barrier, barrier.release(progress));
                }
                if (polls > 0) {
                    return node.pause(BARRIER_POLL).thenCompose(over -> releaseIfPassed(polls - 1));
                }
                // The source may have truncated below these ends, and then no copy ever passes them.
                if (barrier.hasOlderEpochThan(progress)) {
                    pending = null;
                }
                if (!last && node.clock().wallMillis() - barrier.readAtMillis() > BARRIER_AGE_MAX_MILLIS) {
                    barrier.openTransaction(progress)
                            .ifPresent(where -> findings.add(Findings.blocking(
                                    "groups",
                                    "their offsets are not copied while a transaction is open in " + where
                                            + ". End it in the source")));
                }
                return unfinished("their offsets wait for the records and transactions of " + behind.get());
            });
        }

        private CompletionStage<Void> unfinished(String cause) {
            if (last) {
                findings.add(Findings.blocking("groups", cause));
            }
            return CompletableFuture.completedFuture(null);
        }

        private CompletionStage<Void> write(OffsetBarrier barrier, List<LinkOffsetsRequest.CopiedGroup> released) {
            return writer.write(released, barrier.readAtMillis(), last).thenAccept(unwritten -> {
                findings.addAll(unwritten);
                if (unwritten.stream().noneMatch(LinkFinding::blocking)) {
                    copied = new Copied(writer.storedGroups(), barrier.readAtMillis());
                }
            });
        }

        /** Turns a failure into a finding. Returns whether the step succeeded. */
        private CompletionStage<Boolean> attempt(String subject, Supplier<CompletionStage<Void>> step) {
            return Stages.call(step).handle((done, failure) -> {
                if (failure != null) {
                    findings.add(Findings.blocking(subject, Findings.cause(failure)));
                }
                return failure == null;
            });
        }
    }
}
