/** How Rowlock is deployed, tried as far as one machine allows. */
@NullMarked
package io.rowlock.deployment;

import org.jspecify.annotations.NullMarked;
