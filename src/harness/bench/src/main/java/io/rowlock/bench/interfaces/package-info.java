/** Times the interfaces that users call beside the Kafka protocol. */
@NullMarked
package io.rowlock.bench.interfaces;

import org.jspecify.annotations.NullMarked;
