/** TODO */
@NullMarked
package io.rowlock.net.peer;

import org.jspecify.annotations.NullMarked;
