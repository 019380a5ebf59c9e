/** How a feature connects to a broker, and the context that all features share. */
@NullMarked
package io.rowlock.broker.assembly;

import org.jspecify.annotations.NullMarked;
