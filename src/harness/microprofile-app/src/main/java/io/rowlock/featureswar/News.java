package io.rowlock.featureswar;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Application;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.streams.operators.ReactiveStreams;
import org.reactivestreams.Publisher;

/** Each request subscribes to a broadcast channel, takes one message, and leaves. */
@ApplicationScoped
@Path("news")
public class News {

    /** Turns JAX-RS on. */
    @ApplicationPath("/")
    public static class Rest extends Application {}

    @Inject
    @Channel("news")
    Publisher<Message<String>> news;

    @GET
    public CompletionStage<String> next() {
        return ReactiveStreams.fromPublisher(news)
                .findFirst()
                .run()
                .thenApply(Optional::orElseThrow)
                .thenCompose(message -> message.ack().thenApply(acked -> message.getPayload()));
    }
}
