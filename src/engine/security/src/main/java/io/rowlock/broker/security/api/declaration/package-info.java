/** The APIs of {@code rowlock apply}. */
@NullMarked
package io.rowlock.broker.security.api.declaration;

import org.jspecify.annotations.NullMarked;
