/** Shows and changes the settings of topics, groups and nodes. */
@NullMarked
package io.rowlock.cli.settings;

import org.jspecify.annotations.NullMarked;
