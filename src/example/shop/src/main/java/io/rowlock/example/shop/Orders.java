package io.rowlock.example.shop;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.sql.SQLException;

/** Accepts orders. */
@Path("/orders")
public class Orders {

    private final OrderBook book;

    Orders(OrderBook book) {
        this.book = book;
    }

    /** Responds when the database has committed the order and its event. */
    @POST
    public Order place(@BeanParam OrderForm form) throws SQLException {
        Order order = form.toOrder();
        book.place(order);
        return order;
    }
}
