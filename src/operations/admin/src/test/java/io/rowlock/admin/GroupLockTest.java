package io.rowlock.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.message.FindCoordinatorResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class GroupLockTest {
    /** A coordinator that waits for PostgreSQL. */
    private static final class Waiting extends AdminSession {
        Waiting() {
            super(Duration.ZERO);
        }

        @Override
        public <R extends ApiMessage> CompletionStage<R> sendAsync(int node, ApiMessage request, Class<R> type) {
            return CompletableFuture.failedFuture(new TimeoutException("no response"));
        }

        @Override
        public <R extends ApiMessage> R sendToAny(ApiMessage request, Class<R> type) {
            return type.cast(new FindCoordinatorResponse()
                    .setCoordinators(List.of(new FindCoordinatorResponse.Coordinator().setNodeId(1))));
        }

        @Override
        protected boolean mayRetry() {
            return false;
        }
    }

    @Test
    void aTimeoutNamesPostgresAsAPossibleCause() {
        assertThatThrownBy(() -> GroupLock.acquire(new Waiting(), "g"))
                .hasMessageContainingAll("PostgreSQL", "node 1: no response")
                .isInstanceOfSatisfying(
                        CommandException.class,
                        e -> assertThat(e.reason()).isEqualTo(CommandException.Reason.UNAVAILABLE));
    }
}
