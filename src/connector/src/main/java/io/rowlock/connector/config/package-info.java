/** TODO */
@NullMarked
package io.rowlock.connector.config;

import org.jspecify.annotations.NullMarked;
