/** Reads the CPU time, memory and profiles of running processes. */
@NullMarked
package io.rowlock.bench.measure;

import org.jspecify.annotations.NullMarked;
