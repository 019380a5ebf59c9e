@NullMarked
package io.rowlock.broker.security.sasl;

import org.jspecify.annotations.NullMarked;
