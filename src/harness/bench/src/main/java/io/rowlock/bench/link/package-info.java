/** Compares a cluster link with MirrorMaker 2. */
@NullMarked
package io.rowlock.bench.link;

import org.jspecify.annotations.NullMarked;
