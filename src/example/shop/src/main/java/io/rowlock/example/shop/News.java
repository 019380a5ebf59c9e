package io.rowlock.example.shop;

import io.quarkus.runtime.Startup;
import io.smallrye.mutiny.Multi;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.reactive.messaging.Channel;

/** Streams the status of orders to every open page, starting with the latest 1,000 changes. */
@Path("/news")
@Startup
@ApplicationScoped
public class News {

    private final Multi<Status> news;

    News(@Channel("news") Multi<Status> changes) {
        news = Multi.createBy().replaying().upTo(1_000).ofMulti(changes);
        news.subscribe().with(status -> {}); // Start consuming now, before the first page connects.
    }

    @GET
    @Produces(MediaType.SERVER_SENT_EVENTS)
    public Multi<Status> news() {
        return news;
    }
}
