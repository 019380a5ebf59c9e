package io.rowlock.mapperwar;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** Copies payloads in snake case. */
@ApplicationScoped
public class Stocks {

    /** A JSON payload. */
    public record Stock(int unitCount) {}

    @Produces
    ObjectMapper mapper() {
        return new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
    }

    @Incoming("stocks")
    @Outgoing("stock-copies")
    public Stock copy(Stock stock) {
        return stock;
    }
}
