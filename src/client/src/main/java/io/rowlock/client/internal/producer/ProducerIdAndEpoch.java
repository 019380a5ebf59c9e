package io.rowlock.client.internal.producer;

/** The identity of an idempotent producer, which brokers use to detect duplicate batches (KIP-98). */
record ProducerIdAndEpoch(long id, short epoch) {}
