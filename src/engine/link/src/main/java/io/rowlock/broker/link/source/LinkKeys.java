package io.rowlock.broker.link.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.protocol.link.LinkSettingNames;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.ProviderException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the credentials of links and attached databases with AES-GCM. The keys come from a {@link LinkKeyring}, so PostgreSQL and the bucket never have them. Immutable.
 *
 * <p>A value is bound to its link, its setting and its destination. Otherwise someone who can write to PostgreSQL could have it sent to another server.
 */
public final class LinkKeys {
    public static final String SETTING = "rowlock.link.secret-key";
    public static final LinkKeys NONE = new LinkKeys(null, null);

    /** The key's id follows, then a colon, and then the nonce and the ciphertext in Base64. */
    private static final String PREFIX = "rowlock-encrypted:";

    private static final String CIPHER = "AES/GCM/NoPadding";
    private static final int ID_BYTES = 6;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final Map<String, SecretKeySpec> byId = new HashMap<>();
    private final String currentId;

    /** @param previous only decrypts */
    public LinkKeys(@Nullable String current, @Nullable String previous) {
        this(
                Map.of(),
                Stream.of(current, previous).filter(Objects::nonNull).toList(),
                current == null ? "" : idOf(current));
    }

    private LinkKeys(Map<String, SecretKeySpec> known, List<String> more, String currentId) {
        byId.putAll(known);
        more.forEach(secret -> byId.put(idOf(secret), new SecretKeySpec(derive(secret, "key"), "AES")));
        this.currentId = currentId;
    }

    /** Adds keys that only decrypt. */
    LinkKeys and(List<String> secrets) {
        return new LinkKeys(byId, secrets, currentId);
    }

    LinkKeys withCurrent(String secret) {
        return new LinkKeys(byId, List.of(secret), idOf(secret));
    }

    static String idOf(String secret) {
        return HexFormat.of().formatHex(derive(secret, "id"), 0, ID_BYTES);
    }

    private static byte[] derive(String secret, String purpose) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.getBytes(UTF_8), mac.getAlgorithm()));
            return mac.doFinal(("rowlock link " + purpose).getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This JVM cannot compute HMAC-SHA256", e);
        }
    }

    /** Identifies the key that encrypts, without revealing it. Empty if there is none. */
    public String currentId() {
        return currentId;
    }

    public static boolean isEncrypted(String value) {
        return value.startsWith(PREFIX);
    }

    /** The ids of the keys that these values need, and that are not among these keys. */
    public Stream<String> missingIds(Stream<String> values) {
        return values.filter(LinkKeys::isEncrypted)
                .map(value -> value.split(":", 3)[1])
                .filter(id -> !byId.containsKey(id));
    }

    /** Whether the value is encrypted, and with the current key if there is one. */
    public boolean protects(String value) {
        return value.startsWith(currentId.isEmpty() ? PREFIX : PREFIX + currentId + ":");
    }

    /** Whether it {@linkplain #protects(String) protects} all credentials of the link. */
    public boolean protects(LinkDefinition link) {
        return link.settings().entrySet().stream()
                .allMatch(each -> LinkSettingNames.isShown(each.getKey()) || protects(each.getValue()));
    }

    /** Needs a current key. Fails like {@link #decrypt(LinkDefinition)}. */
    public LinkDefinition encrypt(LinkDefinition link) {
        return mapCredentials(decrypt(link), (name, value) -> encrypt(context(link, name), value));
    }

    /** Needs a current key. */
    public String encrypt(List<String> context, String value) {
        try {
            Cipher cipher = Cipher.getInstance(CIPHER);
            cipher.init(Cipher.ENCRYPT_MODE, byId.get(currentId));
            cipher.updateAAD(bytesOf(context));
            byte[] text = cipher.doFinal(value.getBytes(UTF_8));
            return PREFIX + currentId + ":"
                    + Base64.getEncoder()
                            .encodeToString(ByteBuffer.allocate(NONCE_BYTES + text.length)
                                    .put(cipher.getIV())
                                    .put(text)
                                    .array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This JVM cannot encrypt with " + CIPHER, e);
        }
    }

    /** @throws LinkException if these keys cannot decrypt a credential */
    public LinkDefinition decrypt(LinkDefinition link) {
        return mapCredentials(
                link,
                (name, value) -> plain(link, name, value)
                        .orElseThrow(() -> LinkException.invalid("cannot decrypt " + name
                                + ", because this node lacks its key, as after a restore, or the stored link was edited."
                                + " Give the credentials again with rowlock link alter, or set the earlier " + SETTING
                                + " if there was one")));
    }

    /** Leaves the credentials encrypted that these keys cannot decrypt, so that an operator can replace them. */
    public LinkDefinition decryptIfPossible(LinkDefinition link) {
        return mapCredentials(link, (name, value) -> plain(link, name, value).orElse(value));
    }

    private Optional<String> plain(LinkDefinition link, String name, String value) {
        if (!isEncrypted(value)) {
            return Optional.of(value);
        }
        return hasPlainCredential(link) ? Optional.empty() : decrypt(context(link, name), value);
    }

    /** Empty unless one of these keys has encrypted the value for this context. */
    public Optional<String> decrypt(List<String> context, String value) {
        String[] parts = value.split(":", 3);
        SecretKeySpec key = isEncrypted(value) ? byId.get(parts[1]) : null;
        if (key == null || parts.length < 3) {
            return Optional.empty();
        }
        try {
            byte[] bytes = Base64.getDecoder().decode(parts[2]);
            Cipher cipher = Cipher.getInstance(CIPHER);
            cipher.init(Cipher.DECRYPT_MODE, key, new GCMParameterSpec(TAG_BITS, bytes, 0, NONCE_BYTES));
            cipher.updateAAD(bytesOf(context));
            return Optional.of(new String(cipher.doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES), UTF_8));
        } catch (GeneralSecurityException | ProviderException | IllegalArgumentException edited) {
            return Optional.empty();
        }
    }

    /** A plain value that was added to encrypted ones, such as the URL of a token endpoint, could redirect them. */
    private static boolean hasPlainCredential(LinkDefinition link) {
        return link.settings().entrySet().stream()
                .anyMatch(each -> !LinkSettingNames.isShown(each.getKey()) && !isEncrypted(each.getValue()));
    }

    private static List<String> context(LinkDefinition link, String name) {
        Stream<String> destination = LinkSettingNames.isSecurity(name)
                ? Stream.of(LinkSettingNames.SOURCE, "security.protocol", "sasl.mechanism")
                : Stream.of(LinkSettingNames.REGISTRY_URL);
        return Stream.concat(
                        Stream.of(link.name(), name),
                        destination.map(each -> link.settings().getOrDefault(each, "")))
                .toList();
    }

    private static byte[] bytesOf(List<String> context) {
        return String.join("\0", context).getBytes(UTF_8);
    }

    private static LinkDefinition mapCredentials(LinkDefinition link, BinaryOperator<String> change) {
        Map<String, String> settings = new HashMap<>(link.settings());
        settings.replaceAll((name, value) -> LinkSettingNames.isShown(name) ? value : change.apply(name, value));
        return new LinkDefinition(link.name(), link.mode(), link.sourceClusterId(), settings);
    }
}
