/** The list of a cluster's problems, for the command line, the console and the metrics. */
@NullMarked
package io.rowlock.broker.doctor;

import org.jspecify.annotations.NullMarked;
