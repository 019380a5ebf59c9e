/** Runs cluster links in a node: their secured connections, and their import of schemas. */
@NullMarked
package io.rowlock.node.link;

import org.jspecify.annotations.NullMarked;
