/** TODO */
@NullMarked
package io.rowlock.log.file;

import org.jspecify.annotations.NullMarked;
