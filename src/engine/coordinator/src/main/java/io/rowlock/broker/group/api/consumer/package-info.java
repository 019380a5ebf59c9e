/** The APIs of consumer groups (KIP-848). */
@NullMarked
package io.rowlock.broker.group.api.consumer;

import org.jspecify.annotations.NullMarked;
