package io.rowlock.broker.group.classic;

import io.rowlock.broker.group.effects.DeferredResponse;
import io.rowlock.protocol.ErrorCode;
import java.util.function.Consumer;
import java.util.function.Function;

/** An answer on which no member's timeouts depend. */
record SimpleResponse<A>(Consumer<A> callback, A result, boolean isRejection, Function<ErrorCode, A> failure)
        implements DeferredResponse {

    static SimpleResponse<JoinResult> join(Consumer<JoinResult> waiter, JoinResult answer) {
        boolean turnedDown = answer.error() != ErrorCode.NONE;
        return new SimpleResponse<>(waiter, answer, turnedDown, error -> JoinResult.failure(error, answer.memberId()));
    }

    static SimpleResponse<SyncResult> sync(Consumer<SyncResult> waiter, SyncResult answer) {
        return new SimpleResponse<>(waiter, answer, answer.error() != ErrorCode.NONE, SyncResult::failure);
    }

    @Override
    public void send(long nowNanos) {
        callback.accept(result);
    }

    @Override
    public void fail(ErrorCode error) {
        callback.accept(failure.apply(error));
    }
}
