package io.rowlock.broker.outbox.source;

/** The first offset that a partition still has. */
public record LogStart(String topic, int partition, long offset) {}
