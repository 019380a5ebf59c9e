/** ShareFetch, ShareAcknowledge and share sessions (KIP-932). */
@NullMarked
package io.rowlock.broker.share.api.fetch;

import org.jspecify.annotations.NullMarked;
