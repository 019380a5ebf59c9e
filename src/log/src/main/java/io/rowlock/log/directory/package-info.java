/** TODO */
@NullMarked
package io.rowlock.log.directory;

import org.jspecify.annotations.NullMarked;
