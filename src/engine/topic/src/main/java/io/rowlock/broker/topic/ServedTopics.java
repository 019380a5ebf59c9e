package io.rowlock.broker.topic;

import java.util.Collection;
import java.util.concurrent.CompletionStage;

/** Lets a request wait for its own topics on this node, and not for the logs that other requests create or delete. */
@FunctionalInterface
public interface ServedTopics {

    /** Completes when this node has applied that metadata version, and has opened or deleted its logs of the named topics. */
    CompletionStage<Void> await(long version, Collection<String> topics);
}
