package io.rowlock.broker.link.control;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.link.CopyHistory;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedLink;
import io.rowlock.protocol.message.DescribeLinksResponse.LinkProblem;
import io.rowlock.protocol.message.LinkOffsetsRequest;
import io.rowlock.protocol.message.LinkOffsetsResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Runs the links while this node is their coordinator, which is the active node with the lowest id. Thread-safe.
 *
 * <p>It needs no lease. A former coordinator can only repeat what is safe: each change of a topic depends on the stored state, and a
 * copied group offset never replaces one that was read later.
 */
public final class LinkCoordinator {

    private static final System.Logger LOG = System.getLogger(LinkCoordinator.class.getName());

    private final LinkEnvironment node;
    private final OutageLogger repairs;
    private final AtomicBoolean repairing = new AtomicBoolean();

    // Guarded by this object's lock.
    private final Map<String, LinkSession> sessions = new TreeMap<>();
    private boolean stopped;

    public LinkCoordinator(LinkEnvironment node) {
        this.node = node;
        this.repairs = new OutageLogger(node.clock(), LOG, "Cleaning up the state of links");
    }

    /** Listens to metadata changes. */
    public void onChange(MetadataImage image) {
        updateSessions(image);
        if (image.firstActiveNode() == node.nodeId()) {
            repair(image);
        }
    }

    private synchronized void updateSessions(MetadataImage image) {
        Set<String> names = stopped || image.firstActiveNode() != node.nodeId()
                ? Set.of()
                : LinkDefinition.in(image).keySet();
        sessions.entrySet().removeIf(each -> {
            boolean ended = !names.contains(each.getKey());
            if (ended) {
                each.getValue().close();
            }
            return ended;
        });
        for (String name : names) {
            if (!sessions.containsKey(name)) {
                LinkSession session = new LinkSession(node, name);
                sessions.put(name, session);
                session.start();
            }
        }
    }

    /**
     * Removes the histories of copies that have ended. Also gives a paused link to topics that have lost theirs in a restore, so that an
     * operator can fail them over. The next metadata change repeats a failed attempt.
     */
    private void repair(MetadataImage image) {
        List<LocalTopic> linked = LocalTopic.all(image).stream()
                .filter(topic -> !topic.link().state().isFinal())
                .toList();
        Set<UUID> copies = linked.stream().map(topic -> topic.link().copyId()).collect(Collectors.toSet());
        Set<List<String>> ended = image.entries().get(CopyHistory.STORED).keySet().stream()
                .filter(key -> !copies.contains(key.copyId()))
                .map(CopyHistory.Key::encode)
                .collect(Collectors.toSet());
        Set<String> lost = linked.stream()
                .map(topic -> topic.link().link())
                .filter(name -> !LinkDefinition.in(image).containsKey(name))
                .collect(Collectors.toSet());
        if ((ended.isEmpty() && lost.isEmpty()) || !repairing.compareAndSet(false, true)) {
            return;
        }
        node.metadata()
                .updateEntries(entries -> {
                    entries.update(CopyHistory.STORED, Map.of(), ended);
                    lost.stream()
                            .filter(name -> !entries.get(LinkDefinition.STORED).containsKey(name))
                            .forEach(name -> new LinkDefinition(name, LinkDefinition.Mode.PAUSED, "", Map.of())
                                    .storeIn(entries));
                })
                .whenComplete((done, failure) -> {
                    repairing.set(false);
                    if (failure == null) {
                        repairs.succeeded();
                    } else {
                        repairs.failed(failure);
                    }
                });
    }

    /** @throws LinkException unless this node is the coordinator */
    void requireActive() {
        if (node.image().firstActiveNode() != node.nodeId()) {
            throw new LinkException(ErrorCode.NOT_CONTROLLER, "another node coordinates the links now");
        }
    }

    /** @throws LinkException if there is no such link, or this node is not the coordinator */
    synchronized LinkSession session(String name) {
        requireActive();
        updateSessions(node.image());
        LinkSession session = sessions.get(name);
        if (session == null) {
            throw stopped
                    ? new LinkException(ErrorCode.NOT_CONTROLLER, "this node is stopping")
                    : new LinkException(
                            ErrorCode.RESOURCE_NOT_FOUND, "there is no link " + name + ". Run rowlock link list");
        }
        return session;
    }

    /** Serves LinkOffsets. */
    public CompletionStage<LinkOffsetsResponse> storeOffsets(LinkOffsetsRequest request) {
        return new OffsetReceiver(node).store(request);
    }

    public synchronized void read(MetricSink sink) {
        sessions.forEach((name, session) -> {
            DescribedLink status = session.lastStatus();
            if (status != null) {
                sink.value(BrokerMetrics.LINK_LAG_RECORDS, status.lagRecords(), name);
                sink.value(BrokerMetrics.LINK_LAG_SECONDS, status.lagMs() / 1e3, name);
                sink.value(BrokerMetrics.LINK_PROBLEMS, status.problems().size(), name);
            }
        });
    }

    public synchronized void report(AlertSink alerts) {
        sessions.forEach((name, session) -> {
            session.hiddenGroups()
                    .forEach(each -> alerts.report(
                            AlertKind.RISKY_SETTING, "", "In the link " + name + ", " + each.message() + "."));
            if (session.hasLongPause()) {
                alerts.report(
                        AlertKind.LINK_DELAYED, "", "The link " + name + " is paused, and copies no group offsets.");
            }
            LinkDefinition link = LinkDefinition.in(node.image()).get(name);
            if (link != null && !node.ports().keys().protects(link)) {
                alerts.report(
                        AlertKind.RISKY_SETTING,
                        "",
                        "The credentials of the link " + name
                                + " are not encrypted with a current key, in PostgreSQL and in backups. "
                                + Objects.requireNonNullElse(
                                        session.encryptionFailure(),
                                        "The nodes encrypt them once their upgrade is finished."));
            }
            DescribedLink status = session.lastStatus();
            if (status != null && !status.problems().isEmpty()) {
                int count = status.problems().size();
                LinkProblem first = status.problems().get(0);
                alerts.report(
                        AlertKind.LINK_PROBLEMS,
                        "",
                        "The link " + name + " has " + count
                                + (count > 1 ? " problems. The first concerns " : " problem. It concerns ")
                                + first.subject() + ": " + first.message());
            }
        });
    }

    public synchronized void stop() {
        stopped = true;
        updateSessions(node.image());
    }
}
