/** The APIs that describe, create and delete ACLs. */
@NullMarked
package io.rowlock.broker.security.api.acl;

import org.jspecify.annotations.NullMarked;
