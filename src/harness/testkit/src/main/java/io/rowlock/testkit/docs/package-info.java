/** Support for documentation pages that tests check and generate. */
@NullMarked
package io.rowlock.testkit.docs;

import org.jspecify.annotations.NullMarked;
