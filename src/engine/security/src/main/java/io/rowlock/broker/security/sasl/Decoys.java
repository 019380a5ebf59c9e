package io.rowlock.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.ports.SecureBytes;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Invents credentials for unknown users. SCRAM sends the salt and the iteration count before the client has proved anything, so
 * both must look real. A decoy has the most common form among the real credentials. Its salt is derived from the name and a stored
 * key, so it is the same on every node and after a restart.
 *
 * @param saltBytes the length of a binary salt, or {@link #TEXT}
 */
record Decoys(ScramAlgorithm algorithm, int iterations, int saltBytes) {

    private static final List<String> KEY_ROW = List.of("key");
    private static final int KEY_BYTES = 32;
    private static final int TEXT = 0;

    private static final Layout<String> VALUE = Layout.of("secret", FieldType.TEXT);

    /** In Base64. It is stored with the first user; until then it is empty and there is no user to hide. */
    static final EntryKind<String> KEY =
            new EntryKind<>("scram-decoy-key", rows -> VALUE.find(rows, KEY_ROW).orElse(""));

    static void createKeyIfMissing(EntryEditor entries) {
        if (entries.get(KEY).isEmpty()) {
            String key = Base64.getEncoder().encodeToString(SecureBytes.next(KEY_BYTES));
            entries.update(KEY, Map.of(KEY_ROW, VALUE.encode(key)), Set.of());
        }
    }

    static Decoys resembling(ScramAlgorithm algorithm, Collection<ScramCredential> real) {
        Map<Decoys, Long> forms = real.stream()
                .collect(groupingBy(
                        one -> new Decoys(algorithm, one.iterations(), isText(one.salt()) ? TEXT : one.salt().length),
                        counting()));
        return forms.entrySet().stream()
                .max(Map.Entry.<Decoys, Long>comparingByValue()
                        .thenComparing(
                                Map.Entry::getKey,
                                Comparator.comparingInt(Decoys::iterations).thenComparingInt(Decoys::saltBytes)))
                .map(Map.Entry::getKey)
                .orElse(new Decoys(algorithm, ScramCredential.MIN_ITERATIONS, TEXT));
    }

    private static boolean isText(byte[] salt) {
        for (byte b : salt) {
            if (Character.digit(b, Character.MAX_RADIX) < 0) {
                return false;
            }
        }
        return true;
    }

    ScramCredential forUser(String key, String user) {
        ByteArrayOutputStream random = new ByteArrayOutputStream();
        do {
            random.writeBytes(algorithm.hmac((random.size() + ":" + key).getBytes(UTF_8), user.getBytes(UTF_8)));
        } while (random.size() < saltBytes);
        byte[] salt = saltBytes == TEXT
                ? ScramCredential.textSalt(random.toByteArray())
                : Arrays.copyOf(random.toByteArray(), saltBytes);
        // No known input has a hash of all zeros.
        byte[] zeros = new byte[algorithm.hashBytes()];
        return new ScramCredential(algorithm, iterations, salt, zeros, zeros);
    }
}
