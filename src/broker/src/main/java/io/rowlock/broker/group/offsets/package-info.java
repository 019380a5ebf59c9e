/** TODO */
@NullMarked
package io.rowlock.broker.group.offsets;

import org.jspecify.annotations.NullMarked;
