/** Pages of the documentation that are held to what the tests find. */
@NullMarked
package io.rowlock.testkit.docs;

import org.jspecify.annotations.NullMarked;
