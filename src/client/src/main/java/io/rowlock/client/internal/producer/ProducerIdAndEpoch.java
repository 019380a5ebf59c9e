package io.rowlock.client.internal.producer;

/** By what brokers know a producer, to recognize batches that they have already (KIP-98). */
record ProducerIdAndEpoch(long id, short epoch) {}
