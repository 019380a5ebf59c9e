/** TODO */
@NullMarked
package io.rowlock.connector.cloudevents;

import org.jspecify.annotations.NullMarked;
