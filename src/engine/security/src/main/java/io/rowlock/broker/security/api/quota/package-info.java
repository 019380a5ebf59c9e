/** Handlers of DescribeClientQuotas and AlterClientQuotas. */
@NullMarked
package io.rowlock.broker.security.api.quota;

import org.jspecify.annotations.NullMarked;
