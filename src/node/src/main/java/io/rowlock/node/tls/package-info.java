/** The keys and certificates of listeners: loaded from Quarkus' TLS registry, checked, and renewed. */
@NullMarked
package io.rowlock.node.tls;

import org.jspecify.annotations.NullMarked;
