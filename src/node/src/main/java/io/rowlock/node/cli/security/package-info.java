/** The {@code user} and {@code acl} commands. */
@NullMarked
package io.rowlock.node.cli.security;

import org.jspecify.annotations.NullMarked;
