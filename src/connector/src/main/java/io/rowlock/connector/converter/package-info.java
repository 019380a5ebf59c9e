/** TODO */
@NullMarked
package io.rowlock.connector.converter;

import org.jspecify.annotations.NullMarked;
