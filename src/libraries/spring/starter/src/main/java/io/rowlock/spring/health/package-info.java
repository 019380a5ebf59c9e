/** Health data and metrics of the starter. This is no API. */
@NullMarked
package io.rowlock.spring.health;

import org.jspecify.annotations.NullMarked;
