/** TODO */
@NullMarked
package io.rowlock.broker.group.effects;

import org.jspecify.annotations.NullMarked;
