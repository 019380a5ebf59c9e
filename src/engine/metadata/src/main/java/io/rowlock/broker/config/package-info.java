/**
 * The effective values of the topic and broker settings, which the subpackages define. Depends on no other package of
 * the broker.
 */
@NullMarked
package io.rowlock.broker.config;

import org.jspecify.annotations.NullMarked;
