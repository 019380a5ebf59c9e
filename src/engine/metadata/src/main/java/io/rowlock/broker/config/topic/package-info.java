/** The definitions of the topic settings, and the rules for their values. */
@NullMarked
package io.rowlock.broker.config.topic;

import org.jspecify.annotations.NullMarked;
