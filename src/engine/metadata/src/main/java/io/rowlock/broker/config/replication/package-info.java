/** The broker settings of replication, leadership and the placement of replicas. */
@NullMarked
package io.rowlock.broker.config.replication;

import org.jspecify.annotations.NullMarked;
