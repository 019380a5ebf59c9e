/** The results of operations, which the HTTP API and the commands share. */
@NullMarked
package io.rowlock.admin.result;

import org.jspecify.annotations.NullMarked;
