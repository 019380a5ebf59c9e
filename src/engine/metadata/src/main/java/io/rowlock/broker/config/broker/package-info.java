/** The list of all broker settings, and the definitions of those that have no package of their own. */
@NullMarked
package io.rowlock.broker.config.broker;

import org.jspecify.annotations.NullMarked;
