/** Finds the whole content of another registry, for the command line's import and for links. */
@NullMarked
package io.rowlock.schema.source;

import org.jspecify.annotations.NullMarked;
