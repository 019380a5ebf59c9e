package io.rowlock.broker.assembly;

import io.rowlock.broker.api.configs.LogLevels;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;

/** The replaceable sources of time, randomness and log levels. */
public record BrokerPorts(Clock clock, Scheduler scheduler, RandomSource random, LogLevels logLevels) {}
