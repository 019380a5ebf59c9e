/** The APIs that create, renew, expire and describe delegation tokens. */
@NullMarked
package io.rowlock.broker.security.api.token;

import org.jspecify.annotations.NullMarked;
