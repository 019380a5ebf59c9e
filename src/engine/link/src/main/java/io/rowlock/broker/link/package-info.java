/** Connects cluster links to a broker. */
@NullMarked
package io.rowlock.broker.link;

import org.jspecify.annotations.NullMarked;
