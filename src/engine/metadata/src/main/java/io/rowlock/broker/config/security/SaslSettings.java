package io.rowlock.broker.config.security;

import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.definition.Setting;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values of the broker's SASL settings.
 *
 * @param maxSessionMillis 0 if sessions have no limit besides their credential's expiry
 */
public record SaslSettings(
        int maxReceiveBytes, Duration timeout, Duration failureDelay, long maxSessionMillis, OAuth oauth) {

    /** The settings of OAUTHBEARER. */
    public record OAuth(
            @Nullable String jwksUrl,
            @Nullable String jwksCaFile,
            @Nullable String jwksTokenFile,
            Duration jwksRefresh,
            Duration jwksBackoff,
            Duration jwksMaxBackoff,
            @Nullable String issuer,
            boolean anyIssuer,
            List<String> audiences,
            boolean anyAudience,
            String subjectClaim,
            Duration clockSkew) {

        /** @throws InvalidSettingException if a setting that a listener with OAUTHBEARER needs is missing */
        public void requireComplete() {
            require(jwksUrl != null, SaslConfigs.JWKS_URL, null);
            require(issuer != null || anyIssuer, SaslConfigs.ISSUER, SaslConfigs.ANY_ISSUER);
            require(!audiences.isEmpty() || anyAudience, SaslConfigs.AUDIENCE, SaslConfigs.ANY_AUDIENCE);
            requireHttps(jwksCaFile, SaslConfigs.JWKS_CA_FILE);
            requireHttps(jwksTokenFile, SaslConfigs.JWKS_TOKEN_FILE);
        }

        private void requireHttps(@Nullable String file, Setting setting) {
            if (file != null && jwksUrl != null && !jwksUrl.startsWith("https:")) {
                throw new InvalidSettingException(
                        setting.name(),
                        "The broker setting " + setting.name() + " needs an https URL in "
                                + SaslConfigs.JWKS_URL.name());
            }
        }

        private static void require(boolean present, Setting setting, @Nullable Setting alternative) {
            if (!present) {
                throw new InvalidSettingException(
                        setting.name(),
                        "A listener with OAUTHBEARER needs the broker setting " + setting.name()
                                + (alternative == null ? "" : ", or " + alternative.name() + "=true"));
            }
        }
    }
}
