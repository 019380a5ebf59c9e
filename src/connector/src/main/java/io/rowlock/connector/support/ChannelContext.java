package io.rowlock.connector.support;

import io.rowlock.net.VertxInternals;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.providers.locals.LocalContextMetadata;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;

/**
 * Where the application hears of one channel: an event loop, as the runtime has it for all methods that are not {@code @Blocking}. Vert.x
 * has a few of these for everything, heartbeats included, so that a method which blocks one may cost the channel its partitions.
 * Thread-safe.
 */
public final class ChannelContext implements Executor {

    private final Context loop;

    public ChannelContext(Vertx vertx) {
        loop = VertxInternals.newEventLoopContext(vertx);
    }

    /** For the local data of one message. */
    public LocalContextMetadata newContext() {
        return new LocalContextMetadata(VertxInternals.duplicate(loop));
    }

    @Override
    public void execute(Runnable task) {
        loop.runOnContext(any -> task.run());
    }

    /** Tells a message something where it belongs; what it makes of that comes there, too. */
    public Uni<Void> call(Message<?> message, Supplier<CompletionStage<Void>> action) {
        Context context = message.getMetadata(LocalContextMetadata.class)
                .map(LocalContextMetadata::context)
                .orElse(loop);
        return Uni.createFrom()
                .completionStage(action)
                .runSubscriptionOn(task -> context.runOnContext(any -> task.run()));
    }
}
