/** The Spring Boot service of the ledger test. */
@NullMarked
package io.rowlock.springledger;

import org.jspecify.annotations.NullMarked;
