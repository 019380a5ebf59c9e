package io.rowlock.log.producer;

/**
 * What must stay in the log of an active producer.
 *
 * @param lastDataOffset where its last batch of records ends, which carries its last sequence; -1 if there is none
 * @param epoch its epoch
 */
public record ProducerLastBatch(long lastDataOffset, short epoch) {}
