package io.rowlock.broker.link.spi;

import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.source.SourceCluster;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Copies one kind of a source's metadata, such as ACLs or schemas. A link's coordinator calls it. Two nodes may act as the coordinator
 * for a moment, so a copy must be idempotent. Thread-safe and non-blocking.
 */
public interface MetadataCopier {

    /**
     * One link, as a copier sees it.
     *
     * @param topics whether the link selects a topic name
     * @param topicNames the selected topics that the source has, and those that the link is copying
     * @param groups whether the link selects a group
     * @param orphans the copies whose topic the source has deleted, replaced or hidden
     */
    record Scope(
            LinkDefinition link,
            SourceCluster source,
            Predicate<String> topics,
            Set<String> topicNames,
            Predicate<String> groups,
            Set<String> orphans) {

        /** The entries of the link's selection of groups. Some may be regular expressions. */
        public Stream<String> namedGroups() {
            return link.settings().getOrDefault(LinkSettingNames.GROUPS, "").lines();
        }
    }

    /** Names the kind in a link's problems, such as "ACLs". */
    String subject();

    /**
     * Whether copied group offsets wait for a successful copy, because consumers could not read the records without it. Other kinds are
     * rights, and are copied before the topics that they protect.
     */
    boolean precedesOffsets();

    /** Says what cannot be carried over. Changes nothing. The link may not exist yet. Fails like {@link #copy}. */
    CompletionStage<List<LinkFinding>> check(Scope scope);

    /**
     * Completes when this cluster has what the source had at the time of the call, or at once if the link does not copy this kind.
     * Fails with a {@link LinkException}. It is called about every 5 s, so it must be cheap when nothing has changed.
     */
    CompletionStage<Void> copy(Scope scope);

    /** Finds what must be fixed before a planned promotion of these topics. It follows a {@link #copy}, and fails like one. */
    default CompletionStage<List<LinkFinding>> beforePromotion(Scope scope, Predicate<String> promoted) {
        return CompletableFuture.completedFuture(List.of());
    }

    /** Prepares this cluster for the loss of what the source had last. It may be repeated. */
    default CompletionStage<Void> beforeFailover(LinkDefinition link) {
        return CompletableFuture.completedFuture(null);
    }
}
