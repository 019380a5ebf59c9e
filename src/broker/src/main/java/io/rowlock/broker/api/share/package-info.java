/** ShareFetch, ShareAcknowledge and share sessions (KIP-932). */
@NullMarked
package io.rowlock.broker.api.share;

import org.jspecify.annotations.NullMarked;
