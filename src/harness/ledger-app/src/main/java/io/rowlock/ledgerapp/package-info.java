/** A service that books one side of each transfer, and passes the transfer on. */
@NullMarked
package io.rowlock.ledgerapp;

import org.jspecify.annotations.NullMarked;
