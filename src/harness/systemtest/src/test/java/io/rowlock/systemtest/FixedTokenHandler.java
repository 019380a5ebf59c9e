package io.rowlock.systemtest;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/** Gives the Java client the JAAS option {@code password} as its OAuth token. */
public final class FixedTokenHandler implements AuthenticateCallbackHandler {
    private Map<String, ?> options = Map.of();

    private record Token(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
            implements OAuthBearerToken {}

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        options = entries.get(0).getOptions();
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (!(callback instanceof OAuthBearerTokenCallback request)) {
                throw new UnsupportedCallbackException(callback);
            }
            long now = System.currentTimeMillis();
            request.token(new Token(
                    String.valueOf(options.get("password")),
                    Set.of(),
                    now + Duration.ofHours(1).toMillis(),
                    String.valueOf(options.get("username")),
                    now));
        }
    }

    @Override
    public void close() {}
}
