/** TODO */
@NullMarked
package io.rowlock.connector.cdi;

import org.jspecify.annotations.NullMarked;
