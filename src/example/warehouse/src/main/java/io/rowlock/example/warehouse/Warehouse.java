package io.rowlock.example.warehouse;

import io.rowlock.example.warehouse.OrderEvent.OrderPaid;
import io.rowlock.example.warehouse.OrderEvent.OrderPlaced;
import io.rowlock.example.warehouse.StockEvent.Rejected;
import io.rowlock.example.warehouse.StockEvent.Released;
import io.rowlock.example.warehouse.StockEvent.Reserved;
import io.rowlock.example.warehouse.StockEvent.Shipped;
import io.rowlock.example.warehouse.StockEvent.SoldOut;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.LockModeType;
import jakarta.transaction.Transactional;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** Reserves items, and then ships or releases them. */
@ApplicationScoped
public class Warehouse {

    @Incoming("orders")
    @Outgoing("fulfilment")
    @Transactional
    List<StockEvent> handle(OrderEvent event) {
        if (event instanceof OrderPlaced placed) {
            return reserve(placed);
        }
        Reservation reservation = Reservation.findById(event.order());
        if (reservation == null) {
            return List.of(); // A rejected order has expired.
        }
        reservation.delete();
        if (event instanceof OrderPaid) {
            return List.of(new Shipped(event.order(), reservation.item, reservation.count));
        }
        Stock stock = Stock.findById(reservation.item, LockModeType.PESSIMISTIC_WRITE);
        stock.available += reservation.count;
        return List.of(new Released(event.order()));
    }

    private List<StockEvent> reserve(OrderPlaced placed) {
        Stock stock = Stock.findById(placed.item(), LockModeType.PESSIMISTIC_WRITE);
        if (stock == null || stock.available < placed.count()) {
            return List.of(new Rejected(placed.order()));
        }
        stock.available -= placed.count();
        Reservation reservation = new Reservation();
        reservation.id = placed.order();
        reservation.item = placed.item();
        reservation.count = placed.count();
        reservation.persist();
        return stock.available > 0
                ? List.of(new Reserved(placed.order()))
                : List.of(new Reserved(placed.order()), new SoldOut(stock.item));
    }
}
