package io.rowlock.broker.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.broker.cluster.security.ClusterSecrets;
import io.rowlock.broker.security.sasl.ScramUsers;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Signed tokens of the form {@code user.expiry.signature}, which every node can verify. The signature also covers the user's
 * credentials, so a new password or a deleted user ends the session. A user without credentials has logged in at an identity
 * provider. That token is signed with another key, so it is never valid for a user with a password. Its signature covers the
 * provider, so the session ends when a node no longer trusts that.
 */
final class SessionTokens {

    private static final Pattern TOKEN = Pattern.compile("((?:[\\w-]{4})*+(?:[\\w-]{2,3})?)\\.(\\d{1,18})\\.[\\w-]+");

    record Session(String user, long expiresAtMillis) {}

    private SessionTokens() {}

    static String issue(MetadataImage image, String user, long expiresAtMillis) {
        String claims = claims(user, expiresAtMillis);
        return claims + "." + sign(image, "session", ScramUsers.in(image).fingerprint(user) + "\0" + claims);
    }

    /** For a user of an identity provider. */
    static String issueExternal(MetadataImage image, String provider, String user, long expiresAtMillis) {
        String claims = claims(user, expiresAtMillis);
        return claims + "." + sign(image, "external session", provider + "\0" + claims);
    }

    private static String claims(String user, long expiresAtMillis) {
        return encode(user.getBytes(UTF_8)) + "." + expiresAtMillis;
    }

    /**
     * Returns null unless the token is valid now.
     *
     * @param provider the identity provider that this node trusts, or empty. No token is issued for an empty one
     */
    static @Nullable Session verify(MetadataImage image, String provider, String token, long nowMillis) {
        Matcher parts = TOKEN.matcher(token);
        if (!parts.matches()) {
            return null;
        }
        String user = new String(Base64.getUrlDecoder().decode(parts.group(1)), UTF_8);
        long expiresAtMillis = Long.parseLong(parts.group(2));
        String expected = ScramUsers.in(image).names().contains(user)
                ? issue(image, user, expiresAtMillis)
                : issueExternal(image, provider, user, expiresAtMillis);
        boolean signed = MessageDigest.isEqual(expected.getBytes(UTF_8), token.getBytes(UTF_8));
        Session session = new Session(user, expiresAtMillis);
        return signed
                        && nowMillis < expiresAtMillis
                        && !image.entries().get(EndedSessions.KIND).contains(session)
                ? session
                : null;
    }

    /** Signs with a key that is derived from the cluster secret for one purpose. */
    static String sign(MetadataImage image, String purpose, String message) {
        ClusterSecret secret = image.entries()
                .get(ClusterSecrets.STORED)
                .orElseThrow(() -> new IllegalStateException("the metadata has no cluster secret"))
                .current();
        return encode(secret.derive("rowlock http " + purpose).sign(message.getBytes(UTF_8)));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
