/** The summary of a CI run. */
@NullMarked
package io.rowlock.testkit.report;

import org.jspecify.annotations.NullMarked;
