package io.rowlock.broker.assembly;

import io.rowlock.broker.api.LogLevels;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.schema.RecordSchemas;

/** The replaceable sources of time, randomness, log levels and schemas. */
public record BrokerPorts(
        Clock clock, Scheduler scheduler, RandomSource random, LogLevels logLevels, RecordSchemas schemas) {

    /** The ports of a broker without a schema registry. */
    public BrokerPorts(Clock clock, Scheduler scheduler, RandomSource random, LogLevels logLevels) {
        this(clock, scheduler, random, logLevels, RecordSchemas.NONE);
    }

    public BrokerPorts withClock(Clock other) {
        return new BrokerPorts(other, scheduler, random, logLevels, schemas);
    }
}
