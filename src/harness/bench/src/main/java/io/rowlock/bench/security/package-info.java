/** Measures the costs of TLS and ACLs, and the accuracy of quotas. */
@NullMarked
package io.rowlock.bench.security;

import org.jspecify.annotations.NullMarked;
