/** TODO */
@NullMarked
package io.rowlock.bench.micro;

import org.jspecify.annotations.NullMarked;
