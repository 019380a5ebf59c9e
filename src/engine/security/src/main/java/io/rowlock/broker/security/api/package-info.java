/** Connects logins to a broker, and serves the APIs of users, ACLs, quotas and tokens. */
@NullMarked
package io.rowlock.broker.security.api;

import org.jspecify.annotations.NullMarked;
