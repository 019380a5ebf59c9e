/** TODO */
@NullMarked
package io.rowlock.client.internal.consumer.classic;

import org.jspecify.annotations.NullMarked;
