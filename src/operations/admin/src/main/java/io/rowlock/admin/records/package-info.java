/** Reads a topic's records with the requests of an admin session. */
@NullMarked
package io.rowlock.admin.records;

import org.jspecify.annotations.NullMarked;
