/** The positions of exactly-once consumers, as docs/design/sql.md#positions describes them. Not an API for applications. */
@NullMarked
package io.rowlock.positions;

import org.jspecify.annotations.NullMarked;
