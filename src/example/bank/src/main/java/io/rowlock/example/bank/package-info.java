/** An application for WildFly or Open Liberty that books each payment exactly once. */
@NullMarked
package io.rowlock.example.bank;

import org.jspecify.annotations.NullMarked;
