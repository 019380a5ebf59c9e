package io.rowlock.example.shop;

import io.quarkus.runtime.Startup;
import io.rowlock.connector.IncomingKafkaRecordMetadata;
import io.smallrye.mutiny.Multi;
import io.smallrye.reactive.messaging.annotations.Merge;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** Streams the status of orders to every open page, starting with the latest 1,000 lines. */
@Path("/news")
@Startup
@ApplicationScoped
public class News {

    record Line(Order order, String state, String detail) {}

    private final Multi<Line> news;

    News(@Channel("news") @Merge Multi<Line> lines) {
        news = Multi.createBy().replaying().upTo(1_000).ofMulti(lines);
        news.subscribe().with(line -> {}); // Start consuming now, before the first page connects.
    }

    @Incoming("placed")
    @Outgoing("news")
    Line placed(Order order) {
        return new Line(order, "waiting", "");
    }

    @Incoming("packed")
    @Outgoing("news")
    Line packed(Parcel parcel) {
        return new Line(parcel.order(), "packed", parcel.grams() + " g");
    }

    @Incoming("refused")
    @Outgoing("news")
    Line refused(Order order, IncomingKafkaRecordMetadata<String, Order> letter) {
        return new Line(order, "refused", letter.getHeader("dead-letter-reason"));
    }

    @GET
    @Produces(MediaType.SERVER_SENT_EVENTS)
    public Multi<Line> news() {
        return news;
    }
}
