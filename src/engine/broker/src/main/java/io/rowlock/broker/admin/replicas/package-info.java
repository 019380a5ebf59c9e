/** Admin handlers for replicas: log directories, producer state, leader elections and reassignments. */
@NullMarked
package io.rowlock.broker.admin.replicas;

import org.jspecify.annotations.NullMarked;
