package io.rowlock.broker.group.api.consumer;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.ClientPatterns;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.group.consumer.TopicMatcher;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.regex.RejectedPatternException;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Matches the patterns of consumers against the topics. Members with the same pattern share one match. Thread-safe. */
final class TopicPatterns {

    /** The limit on cached patterns. */
    private static final int PATTERNS_MAX = 100;

    private record Version(long topicChanges, Access access) {}

    private final Supplier<MetadataImage> image;
    private final LongSupplier topicChanges;
    private final ClientPatterns patterns;
    private final Map<String, CompletableFuture<SortedSet<String>>> matches = new HashMap<>();
    private long matchedAt = -1;

    /** @param topicChanges rises after the image has gained or lost a topic */
    TopicPatterns(Supplier<MetadataImage> image, LongSupplier topicChanges, ClientPatterns patterns) {
        this.image = image;
        this.topicChanges = topicChanges;
        this.patterns = patterns;
    }

    /** Returns the matcher for a request. Call it on the request's event loop. */
    TopicMatcher matcherFor(RequestContext context) {
        Version version = new Version(topicChanges.getAsLong(), context.access());
        return new TopicMatcher() {
            @Override
            public Object version() {
                return version;
            }

            @Override
            public CompletionStage<SortedSet<String>> match(String regex) {
                return allMatches(regex).thenApplyAsync(topics -> describable(topics, context.access()), context);
            }
        };
    }

    private synchronized CompletableFuture<SortedSet<String>> allMatches(String regex) {
        long now = topicChanges.getAsLong();
        if (now != matchedAt || matches.size() >= PATTERNS_MAX) {
            matches.clear();
            matchedAt = now;
        }
        return matches.compute(
                regex, (same, cached) -> cached == null || isWorthRetrying(cached) ? find(regex) : cached);
    }

    /** A rejection by the workers may pass, but a rejected pattern would take as long again. */
    private static boolean isWorthRetrying(CompletableFuture<?> match) {
        return match.isCompletedExceptionally()
                && match.handle((topics, failure) -> !(failure.getCause() instanceof RejectedPatternException))
                        .join();
    }

    private CompletableFuture<SortedSet<String>> find(String regex) {
        return patterns.filter(
                        regex,
                        () -> image.get().topics().stream().map(TopicInfo::name).toList(),
                        name -> name)
                .thenApply(TreeSet::new);
    }

    private static SortedSet<String> describable(SortedSet<String> topics, Access access) {
        Predicate<String> permitted = topic -> access.permits(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
        return topics.stream().allMatch(permitted)
                ? topics
                : topics.stream().filter(permitted).collect(Collectors.toCollection(TreeSet::new));
    }
}
