/**
 * Simulated adapters of the ports, for tests: a manual clock, a seeded random source, owners and schedulers that run in
 * the test's thread, and a disk that loses data, tears writes and fails. Nothing here waits or starts a thread.
 */
@NullMarked
package io.rowlock.testkit;

import org.jspecify.annotations.NullMarked;
