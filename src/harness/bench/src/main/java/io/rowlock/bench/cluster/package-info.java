/** Measures a cluster of many brokers on one PostgreSQL: its idle load, failovers and restarts. */
@NullMarked
package io.rowlock.bench.cluster;

import org.jspecify.annotations.NullMarked;
