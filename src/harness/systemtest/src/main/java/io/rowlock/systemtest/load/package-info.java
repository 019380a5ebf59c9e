/**
 * Load generators that run many members and commits on few threads and plain sockets, where stock clients would use too
 * many resources.
 */
@NullMarked
package io.rowlock.systemtest.load;

import org.jspecify.annotations.NullMarked;
