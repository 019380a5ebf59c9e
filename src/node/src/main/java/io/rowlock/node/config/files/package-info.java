/** Reads the settings from files, variables and arguments, and forgives or explains common mistakes in them. */
@NullMarked
package io.rowlock.node.config.files;

import org.jspecify.annotations.NullMarked;
