/** TODO */
@NullMarked
package io.rowlock.broker.group.classic;

import org.jspecify.annotations.NullMarked;
