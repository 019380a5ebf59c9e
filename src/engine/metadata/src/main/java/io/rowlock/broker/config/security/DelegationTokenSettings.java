package io.rowlock.broker.config.security;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The values of the settings {@code delegation.token.*}.
 *
 * @param secretKey null if delegation tokens are off
 */
public record DelegationTokenSettings(
        @Nullable String secretKey, long maxLifetimeMillis, long expiryTimeMillis, Duration checkInterval) {

    /** Omits the key. */
    @Override
    public String toString() {
        return "DelegationTokenSettings[" + (secretKey == null ? "off" : "on") + "]";
    }
}
