/** A command's connection to a cluster: its options, requests, retries and errors. */
@NullMarked
package io.rowlock.node.cli.session;

import org.jspecify.annotations.NullMarked;
