/** The APIs that administer the cluster's nodes, settings and replicas. */
@NullMarked
package io.rowlock.broker.admin;

import org.jspecify.annotations.NullMarked;
