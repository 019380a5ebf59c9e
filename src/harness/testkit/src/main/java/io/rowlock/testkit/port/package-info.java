/** TCP ports for the servers that tests start. */
@NullMarked
package io.rowlock.testkit.port;

import org.jspecify.annotations.NullMarked;
