/** TODO */
@NullMarked
package io.rowlock.connector.commit;

import org.jspecify.annotations.NullMarked;
