/** The known differences between Rowlock and Apache Kafka on the wire, which the differential test verifies. */
@NullMarked
package io.rowlock.systemtest.differential;

import org.jspecify.annotations.NullMarked;
