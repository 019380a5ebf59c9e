/** TODO */
@NullMarked
package io.rowlock.connector.incoming;

import org.jspecify.annotations.NullMarked;
