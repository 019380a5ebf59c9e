package io.rowlock.broker.cluster.store;

/** The result of deleting one topic. */
public sealed interface DeleteTopicResult {

    /** Gone from {@code version} on. */
    record Deleted(long version) implements DeleteTopicResult {}

    /** No topic has this id. An earlier call whose response was lost may have deleted it. */
    record Unknown() implements DeleteTopicResult {}

    /** The topic stays, because it has {@code deletion.protection}. */
    record Protected() implements DeleteTopicResult {}

    /** The topic accepts no more records, and is deleted once the bucket has its last ones. No store returns this. */
    record AwaitsUpload(String reason) implements DeleteTopicResult {}
}
