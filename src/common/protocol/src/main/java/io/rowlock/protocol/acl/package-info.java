/** The codes of Kafka's ACLs, and the values with which an ACL can match. */
@NullMarked
package io.rowlock.protocol.acl;

import org.jspecify.annotations.NullMarked;
