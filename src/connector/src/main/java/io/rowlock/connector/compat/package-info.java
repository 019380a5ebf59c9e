/** TODO */
@NullMarked
package io.rowlock.connector.compat;

import org.jspecify.annotations.NullMarked;
