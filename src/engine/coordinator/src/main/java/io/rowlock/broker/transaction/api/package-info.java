/** The APIs of transactions. */
@NullMarked
package io.rowlock.broker.transaction.api;

import org.jspecify.annotations.NullMarked;
