/** TODO */
@NullMarked
package io.rowlock.client.internal.metadata;

import org.jspecify.annotations.NullMarked;
