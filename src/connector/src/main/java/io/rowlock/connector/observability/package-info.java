/** TODO */
@NullMarked
package io.rowlock.connector.observability;

import org.jspecify.annotations.NullMarked;
