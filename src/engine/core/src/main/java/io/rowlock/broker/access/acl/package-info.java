/** Access control lists: how they are stored, and the decisions that follow from them. */
@NullMarked
package io.rowlock.broker.access.acl;

import org.jspecify.annotations.NullMarked;
