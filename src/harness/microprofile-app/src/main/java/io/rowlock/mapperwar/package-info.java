/** An application with its own settings for Jackson. */
@NullMarked
package io.rowlock.mapperwar;

import org.jspecify.annotations.NullMarked;
