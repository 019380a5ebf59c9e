/** The means to define a setting: its name, type, default and valid values. */
@NullMarked
package io.rowlock.broker.config.definition;

import org.jspecify.annotations.NullMarked;
