/** Compares the coordinator's stores in PostgreSQL with those in memory, under random calls. */
@NullMarked
package io.rowlock.node.group.model;

import org.jspecify.annotations.NullMarked;
