/** TODO */
@NullMarked
package io.rowlock.client.internal.network;

import org.jspecify.annotations.NullMarked;
