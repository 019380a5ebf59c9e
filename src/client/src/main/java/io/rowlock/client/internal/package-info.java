/** TODO */
@NullMarked
package io.rowlock.client.internal;

import org.jspecify.annotations.NullMarked;
