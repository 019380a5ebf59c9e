/** Who a caller is, what it may do, and the audit log of that. */
@NullMarked
package io.rowlock.broker.access;

import org.jspecify.annotations.NullMarked;
