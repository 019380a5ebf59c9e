/** TODO */
@NullMarked
package io.rowlock.connector.support;

import org.jspecify.annotations.NullMarked;
