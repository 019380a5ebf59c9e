package io.rowlock.broker.security.sasl;

import static io.rowlock.broker.cluster.image.FieldType.BASE64;
import static io.rowlock.broker.cluster.image.FieldType.INT;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The stored form of one password for one SCRAM mechanism. It can verify a client, but is not enough to log in. Immutable. */
public final class ScramCredential {

    static final int MIN_ITERATIONS = 4096;
    static final int MAX_ITERATIONS = 16_384;

    private static final int TEXT_SALT_BITS = 130;

    private final ScramAlgorithm algorithm;
    private final int iterations;
    private final byte[] salt;
    private final byte[] storedKey;
    private final byte[] serverKey;

    ScramCredential(ScramAlgorithm algorithm, int iterations, byte[] salt, byte[] storedKey, byte[] serverKey) {
        this.algorithm = algorithm;
        this.iterations = iterations;
        this.salt = salt;
        this.storedKey = storedKey;
        this.serverKey = serverKey;
    }

    static ScramCredential ofSaltedPassword(ScramAlgorithm algorithm, int iterations, byte[] salt, byte[] salted) {
        return new ScramCredential(
                algorithm, iterations, salt, algorithm.hash(algorithm.clientKey(salted)), algorithm.serverKey(salted));
    }

    static ScramCredential ofPassword(ScramAlgorithm algorithm, int iterations, byte[] salt, byte[] password) {
        return ofSaltedPassword(algorithm, iterations, salt, algorithm.saltedPassword(password, salt, iterations));
    }

    /** Turns at least 17 random bytes into a salt of the form that Kafka's Java client generates: a number in base 36. */
    static byte[] textSalt(byte[] random) {
        return new BigInteger(1, random)
                .shiftRight(random.length * Byte.SIZE - TEXT_SALT_BITS)
                .toString(Character.MAX_RADIX)
                .getBytes(US_ASCII);
    }

    /** The value of an entry of {@link ScramUsers}, whose key has the algorithm. */
    static Layout<ScramCredential> layout(ScramAlgorithm algorithm) {
        return Layout.of(f -> new ScramCredential(
                algorithm,
                f.field("iterations", INT, each -> each.iterations),
                f.field("salt", BASE64, each -> each.salt),
                f.field("storedKey", BASE64, each -> each.storedKey),
                f.field("serverKey", BASE64, each -> each.serverKey)));
    }

    List<String> encode() {
        return layout(algorithm).encode(this);
    }

    ScramAlgorithm algorithm() {
        return algorithm;
    }

    public int iterations() {
        return iterations;
    }

    public byte[] salt() {
        return salt.clone();
    }

    boolean isSameAs(@Nullable ScramCredential other) {
        return other != null
                && iterations == other.iterations
                && Arrays.equals(salt, other.salt)
                && MessageDigest.isEqual(storedKey, other.storedKey);
    }

    public boolean matchesSaltedPassword(byte[] salted) {
        return salted.length == algorithm.hashBytes()
                && isSameAs(ofSaltedPassword(algorithm, iterations, salt, salted));
    }

    /** Takes milliseconds, so it must not run on an event loop. */
    boolean matchesPassword(byte[] password) {
        return MessageDigest.isEqual(ofPassword(algorithm, iterations, salt, password).storedKey, storedKey);
    }

    boolean matchesProof(byte[] authMessage, byte[] proof) {
        if (proof.length != algorithm.hashBytes()) {
            return false;
        }
        byte[] clientKey = algorithm.hmac(storedKey, authMessage);
        ScramAlgorithm.xorInto(clientKey, proof);
        return MessageDigest.isEqual(algorithm.hash(clientKey), storedKey);
    }

    byte[] serverSignature(byte[] authMessage) {
        return algorithm.hmac(serverKey, authMessage);
    }
}
