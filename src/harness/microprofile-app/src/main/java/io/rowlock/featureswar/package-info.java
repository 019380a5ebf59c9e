/** An application with the JSON of Jakarta EE, and a broadcast channel. */
@NullMarked
package io.rowlock.featureswar;

import org.jspecify.annotations.NullMarked;
