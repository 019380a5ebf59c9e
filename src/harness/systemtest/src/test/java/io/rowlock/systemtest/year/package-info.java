/** The ordinary year: applications at their defaults live through routine events, and every record is accounted for. */
@NullMarked
package io.rowlock.systemtest.year;

import org.jspecify.annotations.NullMarked;
