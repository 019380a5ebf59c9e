/** Attaches applications' databases while the cluster runs, and keeps a relay for each on this node. */
@NullMarked
package io.rowlock.broker.outbox.attach;

import org.jspecify.annotations.NullMarked;
