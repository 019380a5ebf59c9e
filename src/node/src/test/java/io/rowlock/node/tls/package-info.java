@NullMarked
package io.rowlock.node.tls;

import org.jspecify.annotations.NullMarked;
