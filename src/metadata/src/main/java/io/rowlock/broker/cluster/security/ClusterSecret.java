package io.rowlock.broker.cluster.security;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.ports.SecureBytes;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The key with which nodes authenticate each other. Its bytes leave this class only as a stored entry. Immutable. */
public final class ClusterSecret {

    private static final List<String> KEY = List.of("current");

    /** {@code [current] -> [base64]}. */
    public static final EntryKind<Optional<ClusterSecret>> STORED = new EntryKind<>(
            "cluster-secret",
            rows -> Optional.ofNullable(rows.get(KEY))
                    .map(value -> new ClusterSecret(Base64.getDecoder().decode(value.get(0)))));

    private static final String ALGORITHM = "HmacSHA256";
    private static final int BYTES = 32;

    private final byte[] bytes;

    private ClusterSecret(byte[] bytes) {
        this.bytes = bytes;
    }

    public static ClusterSecret generate() {
        return new ClusterSecret(SecureBytes.next(BYTES));
    }

    /** Makes this the cluster's secret, unless it has one. */
    public void storeIfAbsent(EntryEditor entries) {
        if (entries.get(STORED).isEmpty()) {
            entries.update(STORED, Map.of(KEY, List.of(Base64.getEncoder().encodeToString(bytes))), Set.of());
        }
    }

    /** Returns a key for one purpose, whose signatures are valid for no other. */
    public ClusterSecret derive(String purpose) {
        return new ClusterSecret(sign(purpose.getBytes(StandardCharsets.US_ASCII)));
    }

    /** Returns the HMAC of {@code message}: 32 bytes. */
    public byte[] sign(byte[] message) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(bytes, ALGORITHM));
            return mac.doFinal(message);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This JVM cannot compute " + ALGORITHM, e);
        }
    }

    @Override
    public String toString() {
        return "ClusterSecret[hidden]";
    }
}
