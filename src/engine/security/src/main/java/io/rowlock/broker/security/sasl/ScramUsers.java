package io.rowlock.broker.security.sasl;

import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The SCRAM credentials of all users. Immutable. */
public final class ScramUsers {

    private record Key(String user, String mechanism) {}

    private static final Layout<Key> KEY =
            Layout.of(f -> new Key(f.field("user", TEXT, Key::user), f.field("mechanism", TEXT, Key::mechanism)));

    public static final EntryKind<ScramUsers> KIND = new EntryKind<>("scram-credential", ScramUsers::new);

    private final Map<String, Map<ScramAlgorithm, ScramCredential>> byName = new HashMap<>();
    private final Map<ScramAlgorithm, Decoys> decoys = new EnumMap<>(ScramAlgorithm.class);

    private ScramUsers(Map<List<String>, List<String>> rows) {
        for (ScramAlgorithm algorithm : ScramAlgorithm.values()) {
            Map<String, ScramCredential> credentials = new HashMap<>();
            String mechanism = algorithm.mechanismName();
            rows.forEach((stored, value) -> {
                Key key = KEY.decode(stored);
                if (key.mechanism.equals(mechanism)) {
                    credentials.put(key.user, ScramCredential.layout(algorithm).decode(value));
                }
            });
            credentials.forEach(
                    (user, credential) -> byName.computeIfAbsent(user, any -> new EnumMap<>(ScramAlgorithm.class))
                            .put(algorithm, credential));
            decoys.put(algorithm, Decoys.resembling(algorithm, credentials.values()));
        }
    }

    public static ScramUsers in(MetadataImage image) {
        return image.entries().get(KIND);
    }

    static List<String> key(String user, ScramAlgorithm algorithm) {
        return KEY.encode(new Key(user, algorithm.mechanismName()));
    }

    public Set<String> names() {
        return Collections.unmodifiableSet(byName.keySet());
    }

    /** Empty if the user does not exist. */
    public Map<ScramAlgorithm, ScramCredential> credentials(String user) {
        return Collections.unmodifiableMap(byName.getOrDefault(user, Map.of()));
    }

    /** Returns a text that changes with the user's credentials, and does not reveal their keys. Empty if the user does not exist. */
    public String fingerprint(String user) {
        return credentials(user).values().stream()
                .map(credential -> credential.serverSignature("fingerprint".getBytes(StandardCharsets.US_ASCII)))
                .map(Base64.getEncoder()::encodeToString)
                .collect(Collectors.joining(","));
    }

    /** Returns the user's credential, or a decoy that matches no password. Both cases do the same work. */
    static ScramCredential credentialOrDecoy(MetadataImage image, String user, ScramAlgorithm algorithm) {
        ScramUsers users = in(image);
        ScramCredential decoy = Objects.requireNonNull(users.decoys.get(algorithm))
                .forUser(image.entries().get(Decoys.KEY), user);
        return users.credentials(user).getOrDefault(algorithm, decoy);
    }
}
