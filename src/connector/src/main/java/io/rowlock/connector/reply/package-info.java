/** TODO */
@NullMarked
package io.rowlock.connector.reply;

import org.jspecify.annotations.NullMarked;
