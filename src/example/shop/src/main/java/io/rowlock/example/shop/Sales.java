package io.rowlock.example.shop;

import io.rowlock.example.shop.StockEvent.Shipped;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** A read model: how many of each item were shipped. */
@ApplicationScoped
public class Sales {

    @Inject
    EntityManager database;

    @Incoming("sales")
    @Transactional
    void count(StockEvent event) {
        if (event instanceof Shipped shipped) {
            database.createNativeQuery("""
                            INSERT INTO sales VALUES (?, ?)
                            ON CONFLICT (item) DO UPDATE SET sold = sales.sold + excluded.sold""")
                    .setParameter(1, shipped.item())
                    .setParameter(2, shipped.count())
                    .executeUpdate();
        }
    }
}
