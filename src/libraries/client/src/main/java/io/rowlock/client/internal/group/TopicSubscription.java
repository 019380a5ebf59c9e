package io.rowlock.client.internal.group;

import static java.util.stream.Collectors.toUnmodifiableSet;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.Subscription;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.metadata.ClusterQueries;
import io.rowlock.client.internal.metadata.TopicLeaders;
import io.rowlock.ports.Backoff;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Tracks the topics that a group member subscribes to, including new topics that match its pattern. Confined to the
 * client's event loop.
 */
public final class TopicSubscription {

    private final Subscription subscription;
    private final ClientMetadata cluster;
    private final ClientLoop loop;
    private final ClusterQueries queries;
    private final Duration interval;
    private final Backoff backoff;
    private final Runnable onChange;
    private Set<String> names = Set.of();
    private boolean known;
    private int failures;
    private Scheduler.Timer next = () -> false;
    private boolean closed;

    /**
     * @param onChange runs when the topics are first known and whenever they change; never within a method of this class
     */
    public TopicSubscription(
            Subscription subscription,
            ClientConfig config,
            ClientMetadata cluster,
            ClientLoop loop,
            Runnable onChange) {
        this.subscription = subscription;
        this.cluster = cluster;
        this.loop = loop;
        this.queries = new ClusterQueries(config, cluster);
        this.interval = config.metadataAgeMax();
        this.backoff = new Backoff(config.retryBackoff(), config.retryBackoffMax());
        this.onChange = onChange;
    }

    public void start() {
        if (subscription instanceof Subscription.Topics topics) {
            topics.names().forEach(cluster::createIfAllowed);
            names = topics.names();
            loop.loop().execute(onChange);
        } else if (subscription instanceof Subscription.Matching matching) {
            refreshMatching(matching);
        }
    }

    /** Returns those of the partitions whose topic id is known, with their names. Requests metadata for the others. */
    public Map<TopicIdPartition, TopicPartition> resolve(Set<TopicIdPartition> partitions) {
        Map<UUID, String> namesById = new HashMap<>();
        for (String name : names) {
            TopicLeaders topic = cluster.topic(name);
            if (topic != null) {
                namesById.put(topic.id(), name);
            }
        }
        Map<TopicIdPartition, TopicPartition> resolved = new HashMap<>();
        for (TopicIdPartition each : partitions) {
            String name = namesById.get(each.topicId());
            if (name == null) {
                cluster.refresh();
            } else {
                resolved.put(each, new TopicPartition(name, each.partition()));
            }
        }
        return resolved;
    }

    public Set<String> names() {
        return names;
    }

    private void refreshMatching(Subscription.Matching wanted) {
        ClientLoop.whenDone(queries.names(), (all, failure) -> {
            if (closed) {
                return;
            }
            failures = failure == null ? 0 : failures + 1;
            if (failure == null) {
                update(all.stream().filter(name -> matches(wanted, name)).collect(toUnmodifiableSet()));
            }
            next = loop.schedule(
                    failures == 0 ? interval : backoff.pause(failures, loop.random()), () -> refreshMatching(wanted));
        });
    }

    private static boolean matches(Subscription.Matching wanted, String topic) {
        return wanted.pattern().matcher(topic).matches() && !wanted.except().contains(topic);
    }

    private void update(Set<String> matching) {
        names.stream().filter(name -> !matching.contains(name)).forEach(cluster::forget);
        if (!known || !matching.equals(names)) {
            known = true;
            names = matching;
            onChange.run();
        }
    }

    public void close() {
        closed = true;
        next.cancel();
        names.forEach(cluster::forget);
    }
}
