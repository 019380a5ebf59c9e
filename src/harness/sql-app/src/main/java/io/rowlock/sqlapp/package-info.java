/** An application that stores each record in a table, and fails on request. */
@NullMarked
package io.rowlock.sqlapp;

import org.jspecify.annotations.NullMarked;
