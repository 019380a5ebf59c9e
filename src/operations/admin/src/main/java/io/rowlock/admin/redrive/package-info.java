/** Returns dead letters to the consumers that have failed. */
@NullMarked
package io.rowlock.admin.redrive;

import org.jspecify.annotations.NullMarked;
