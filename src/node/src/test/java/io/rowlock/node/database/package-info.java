@NullMarked
package io.rowlock.node.database;

import org.jspecify.annotations.NullMarked;
