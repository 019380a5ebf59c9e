/** The broker settings of authentication and authorization. */
@NullMarked
package io.rowlock.broker.config.security;

import org.jspecify.annotations.NullMarked;
