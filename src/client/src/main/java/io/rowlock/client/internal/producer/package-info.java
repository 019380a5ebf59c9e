/** TODO */
@NullMarked
package io.rowlock.client.internal.producer;

import org.jspecify.annotations.NullMarked;
