/** The SASL APIs and the APIs that manage SCRAM credentials. */
@NullMarked
package io.rowlock.broker.security.api.sasl;

import org.jspecify.annotations.NullMarked;
