/** TODO */
@NullMarked
package io.rowlock.connector.outgoing;

import org.jspecify.annotations.NullMarked;
