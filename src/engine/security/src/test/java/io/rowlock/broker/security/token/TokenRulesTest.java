package io.rowlock.broker.security.token;

import static io.rowlock.protocol.ErrorCode.DELEGATION_TOKEN_EXPIRED;
import static io.rowlock.protocol.ErrorCode.DELEGATION_TOKEN_NOT_FOUND;
import static io.rowlock.protocol.ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH;
import static io.rowlock.protocol.ErrorCode.INVALID_REQUEST;
import static io.rowlock.protocol.ErrorCode.NONE;
import static io.rowlock.protocol.ErrorCode.POLICY_VIOLATION;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.config.security.DelegationTokenSettings;
import io.rowlock.broker.security.token.TokenRules.Result;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenRulesTest {
    private static final long NOW = 1_000_000;

    private final InMemoryMetadataStore store = new InMemoryMetadataStore(new SystemClock(), new SystemRandom());
    private final TokenRules rules = rules(700, 100);

    private static TokenRules rules(long maxLifetime, long expiryTime) {
        return new TokenRules(new DelegationTokenSettings("key", maxLifetime, expiryTime, Duration.ofHours(1)));
    }

    private void store(EntryKind<?> kind, Map<List<String>, List<String>> rows) {
        run(entries -> {
            entries.update(kind, rows, Set.of());
            return true;
        });
    }

    private <T> T run(Function<EntryEditor, T> rule) {
        return Wait.result(store.updateEntries(rule)).result();
    }

    private Collection<DelegationToken> stored() {
        return run(entries -> entries.get(DelegationTokens.KIND).all());
    }

    private Result add(String owner, List<String> renewers, long now) {
        return run(entries -> TokenRules.add(entries, rules.issue(owner, "requester", renewers, -1, now)));
    }

    private String addForAlice() {
        return Objects.requireNonNull(add("alice", List.of("renewer"), NOW).token())
                .id();
    }

    private Result renew(String id, String user, long period, long now) {
        return run(entries -> rules.renew(entries, id, user, period, now));
    }

    private Result expire(String id, String user, long period, long now) {
        return run(entries -> TokenRules.expire(entries, id, user, period, now));
    }

    private static long expiry(Result result) {
        return Objects.requireNonNull(result.token()).expiryMillis() - NOW;
    }

    @ParameterizedTest
    @CsvSource({"-1,100,700", "0,100,700", "50,50,50", "300,100,300", "9223372036854775807,100,700"})
    void theSettingsLimitTheLifetime(long requested, long expiry, long max) {
        DelegationToken token = rules.issue("alice", "bob", List.of("carol"), requested, NOW);
        run(entries -> TokenRules.add(entries, token));

        assertThat(stored())
                .containsExactly(new DelegationToken(
                        token.id(), "alice", "bob", List.of("carol"), NOW, NOW + expiry, NOW + max));
    }

    @Test
    void anUnlimitedLifetimeDoesNotOverflow() {
        DelegationToken token = rules(Long.MAX_VALUE, Long.MAX_VALUE).issue("a", "a", List.of(), -1, NOW);
        assertThat(token.expiryMillis()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void onlyTheOwnerAndTheRenewersChangeAToken() {
        String id = addForAlice();
        for (String other : List.of("requester", "bob")) {
            assertThat(renew(id, other, -1, NOW).error()).isEqualTo(DELEGATION_TOKEN_OWNER_MISMATCH);
            assertThat(expire(id, other, -1, NOW).error()).isEqualTo(DELEGATION_TOKEN_OWNER_MISMATCH);
        }
        assertThat(expiry(renew(id, "alice", 1_000, NOW + 10))).isEqualTo(110);
        assertThat(expiry(renew(id, "renewer", 5, NOW + 20))).isEqualTo(25);
        assertThat(expiry(expire(id, "renewer", -1, NOW + 21))).isEqualTo(21);
        assertThat(renew(id, "alice", -1, NOW).error()).isEqualTo(DELEGATION_TOKEN_NOT_FOUND);
    }

    @Test
    void nothingExtendsATokenBeyondItsMaximumTimeOrRevivesIt() {
        String id = addForAlice();
        assertThat(expiry(expire(id, "alice", Long.MAX_VALUE, NOW))).isEqualTo(700);
        assertThat(expiry(renew(id, "alice", -1, NOW + 699))).isEqualTo(700);
        assertThat(renew(id, "alice", -1, NOW + 700).error()).isEqualTo(DELEGATION_TOKEN_EXPIRED);
        assertThat(expire(id, "alice", 5, NOW + 700).error()).isEqualTo(DELEGATION_TOKEN_EXPIRED);
    }

    @Test
    void renewersAndNamesAreLimited() {
        String longest = "x".repeat(TokenRules.MAX_NAME_BYTES);
        assertThat(add(longest, Collections.nCopies(TokenRules.MAX_RENEWERS, longest), NOW)
                        .error())
                .isEqualTo(NONE);
        assertThat(List.of(
                        add("alice", Collections.nCopies(TokenRules.MAX_RENEWERS + 1, "r"), NOW),
                        add(longest + "x", List.of(), NOW),
                        add("alice", List.of("é".repeat(128)), NOW),
                        add("a\0", List.of(), NOW)))
                .extracting(Result::error)
                .containsOnly(INVALID_REQUEST);
        assertThat(stored()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"alice," + TokenRules.MAX_TOKENS_PER_OWNER + ",owner", "bob," + TokenRules.MAX_TOKENS + ",cluster"})
    void onlyUnexpiredTokensCountTowardsALimit(String owner, int limit, String named) {
        List<String> value = rules.issue(owner, owner, List.of(), -1, NOW).encode();
        store(
                DelegationTokens.KIND,
                IntStream.range(1, limit).boxed().collect(Collectors.toMap(i -> List.of("id" + i), i -> value)));

        assertThat(add("alice", List.of(), NOW).error()).isEqualTo(NONE);
        Result rejected = add("alice", List.of(), NOW + 99);
        assertThat(rejected.error()).isEqualTo(POLICY_VIOLATION);
        assertThat(rejected.reason()).contains(named + " already has " + limit);
        assertThat(add("alice", List.of(), NOW + 100).error()).isEqualTo(NONE);
        assertThat(stored()).hasSize(1);
    }

    @Test
    void anHmacIsValidOnlyInFullAndForItsKey() {
        TokenKey key = new TokenKey("key");
        String id = TokenKey.newId();
        byte[] hmac = key.hmac(id);

        assertThat(key.idOf(hmac)).isEqualTo(id);
        assertThat(new TokenKey("other").idOf(hmac)).isNull();
        for (int length : List.of(0, 16, 63, 65)) {
            assertThat(key.idOf(Arrays.copyOf(hmac, length))).isNull();
        }
    }
}
