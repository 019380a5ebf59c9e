/** The stored state of applications' databases. */
@NullMarked
package io.rowlock.broker.cluster.database;

import org.jspecify.annotations.NullMarked;
