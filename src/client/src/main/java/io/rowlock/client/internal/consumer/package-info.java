/** TODO */
@NullMarked
package io.rowlock.client.internal.consumer;

import org.jspecify.annotations.NullMarked;
