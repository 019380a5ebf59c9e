package io.rowlock.broker.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.security.token.DelegationToken;
import io.rowlock.broker.security.token.TokenKey;
import io.rowlock.broker.security.token.TokenRules;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.testkit.wait.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Logins on a node whose image is behind the store. */
class DelegationTokenLoginsTest {
    private static final LoginStep CHALLENGE = new LoginStep.Challenge(new byte[0]);

    private final InMemoryMetadataStore store = new InMemoryMetadataStore(new SystemClock(), new SystemRandom());
    private final TokenKey key = new TokenKey("key");
    private final String id = TokenKey.newId();
    private final List<CompletableFuture<Void>> catchUps = new ArrayList<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private final DelegationTokenLogins logins =
            new DelegationTokenLogins(key, () -> image, this::catchUp, new SystemClock());

    private CompletionStage<Void> catchUp() {
        catchUps.add(new CompletableFuture<>());
        return catchUps.get(catchUps.size() - 1);
    }

    private CompletableFuture<LoginStep> start() {
        return logins.start(id, CHALLENGE).toCompletableFuture();
    }

    private void applyToken(long expiryMillis) {
        Wait.result(store.updateEntries(entries ->
                TokenRules.add(entries, new DelegationToken(id, "a", "a", List.of(), 0, expiryMillis, expiryMillis))));
        image = image.apply(Wait.result(store.changesSince(image.version())));
    }

    @Test
    void aLoginWaitsForACatchUpThatStartedAfterIt() {
        CompletableFuture<LoginStep> early = start();
        List<CompletableFuture<LoginStep>> late = List.of(start(), start());
        assertThat(catchUps).hasSize(1);

        catchUps.get(0).complete(null);
        assertThat(early.join()).isInstanceOf(LoginStep.Failure.class);
        applyToken(Long.MAX_VALUE);
        catchUps.get(1).complete(null);

        assertThat(late).allSatisfy(login -> assertThat(login).isCompletedWithValue(CHALLENGE));
        assertThat(start()).isCompletedWithValue(CHALLENGE);
        assertThat(catchUps).hasSize(2);
    }

    @Test
    void anExpiredTokenIsRejectedUnlessItWasRenewedElsewhere() {
        applyToken(1);
        CompletableFuture<LoginStep> expired = start();
        catchUps.get(0).complete(null);
        assertThat(expired.join()).isInstanceOf(LoginStep.Failure.class);

        CompletableFuture<LoginStep> renewed = start();
        applyToken(Long.MAX_VALUE);
        catchUps.get(1).complete(null);
        assertThat(renewed).isCompletedWithValue(CHALLENGE);
    }

    @Test
    void waitingLoginsAreBoundedAndAnUnreachableStoreRejectsNoToken() {
        List<CompletableFuture<LoginStep>> waiting =
                Stream.generate(this::start).limit(LoginPool.MAX_WAITING).toList();
        assertThat(waiting).noneMatch(CompletableFuture::isDone);
        assertThat(start()).isCompletedExceptionally();

        catchUps.get(0).completeExceptionally(new IllegalStateException("the store is down"));
        assertThat(waiting.get(0)).isCompletedExceptionally();
        assertThat(catchUps).hasSize(2);
    }
}
