/** TODO */
@NullMarked
package io.rowlock.connector.fault;

import org.jspecify.annotations.NullMarked;
