/** The codes in the requests that attach applications' databases. */
@NullMarked
package io.rowlock.protocol.database;

import org.jspecify.annotations.NullMarked;
