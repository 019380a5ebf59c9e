/** Contains the JMH microbenchmarks. */
@NullMarked
package io.rowlock.bench.micro;

import org.jspecify.annotations.NullMarked;
