package io.rowlock.broker.group.queue;

import java.util.function.Consumer;

/** Passes on the first answer to a request and no other: time may be up for it before the store answers. Confined to the owner. */
public final class OnceCallback<T> implements Consumer<T> {

    private final Consumer<T> delegate;
    private boolean called;

    public OnceCallback(Consumer<T> receiver) {
        this.delegate = receiver;
    }

    @Override
    public void accept(T answer) {
        if (!called) {
            called = true;
            delegate.accept(answer);
        }
    }

    public boolean wasCalled() {
        return called;
    }
}
