/** TODO */
@NullMarked
package io.rowlock.net.server;

import org.jspecify.annotations.NullMarked;
