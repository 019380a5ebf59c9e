package io.rowlock.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ScramChangesTest {

    private static final byte SHA_256 = ScramAlgorithm.SHA_256.code();

    private final InMemoryMetadataStore store = new InMemoryMetadataStore(new SystemClock(), new SystemRandom());

    private <T> T read(EntryKind<T> kind) {
        return Wait.result(store.updateEntries(entries -> entries.get(kind))).result();
    }

    private List<ErrorCode> apply(ScramChanges changes) {
        return Wait.result(store.updateEntries(changes::applyTo)).result().values().stream()
                .map(ScramChanges.Result::error)
                .toList();
    }

    private static ScramChanges upsert(ScramChanges changes, String user) {
        changes.upsert(user, SHA_256, 8192, new byte[64], new byte[32]);
        return changes;
    }

    @Test
    void theNumberOfUsersIsLimited() {
        ScramChanges all = new ScramChanges();
        for (int i = 0; i < ScramChanges.MAX_USERS; i++) {
            upsert(all, "user-" + i);
        }
        assertThat(apply(all)).containsOnly(ErrorCode.NONE);
        ScramChanges next = new ScramChanges();
        next.delete("user-0", SHA_256);
        List.of("replacement", "extra", "user-1").forEach(user -> upsert(next, user));
        assertThat(apply(next))
                .containsExactly(ErrorCode.NONE, ErrorCode.NONE, ErrorCode.POLICY_VIOLATION, ErrorCode.NONE);
    }

    @Test
    void anInitialUserKeepsItsFirstPassword() {
        Wait.result(new InitialUser("admin", "first").createIfMissing(store));
        Wait.result(new InitialUser("admin", "second").createIfMissing(store));
        assertThat(read(ScramUsers.KIND).credentials("admin").values())
                .hasSize(2)
                .allMatch(credential -> credential.matchesPassword("first".getBytes(UTF_8)));
        assertThat(new InitialUser("admin", "first").toString()).doesNotContain("first");
    }

    @Test
    void anInitialUserStaysDeletedAlthoughItWasNoSuperUserAtItsDeletion() {
        Wait.result(store.updateEntries(entries -> {
            entries.update(
                    FeatureLevels.FINALIZED,
                    Map.of(List.of(Feature.SAFE_DEFAULTS.featureName()), List.of("1")),
                    Set.of());
            return true;
        }));
        Wait.result(new InitialUser("temp", "secret").createIfMissing(store));
        ScramChanges deletion = new ScramChanges();
        for (ScramAlgorithm algorithm : ScramAlgorithm.values()) {
            deletion.delete("temp", algorithm.code());
        }
        assertThat(apply(deletion)).containsExactly(ErrorCode.NONE);

        Wait.result(new InitialUser("temp", "secret").createIfMissing(store));

        assertThat(read(ScramUsers.KIND).names()).isEmpty();
    }

    @Test
    void decoysResembleTheRealCredentialsAndTheirKeyNeverChanges() {
        apply(upsert(new ScramChanges(), "alice"));
        String key = read(Decoys.KEY);
        apply(upsert(new ScramChanges(), "bob"));
        assertThat(read(Decoys.KEY)).isNotEmpty().isEqualTo(key);

        Decoys decoys = Decoys.resembling(
                ScramAlgorithm.SHA_256,
                read(ScramUsers.KIND).credentials("alice").values());
        ScramCredential decoy = decoys.forUser(key, "nobody");
        assertThat(decoy.iterations()).isEqualTo(8192);
        assertThat(decoy.salt())
                .hasSize(64)
                .isNotEqualTo(decoys.forUser("another key", "nobody").salt());
    }
}
