/** TODO */
@NullMarked
package io.rowlock.connector.serde;

import org.jspecify.annotations.NullMarked;
