package io.rowlock.example.shop;

import io.quarkus.panache.common.Sort;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;

/** Accepts orders and their payments. */
@Path("/orders")
public class Orders {

    @Inject
    OrderBook book;

    /** Returns the latest 100 orders. */
    @GET
    public List<Purchase> latest() {
        return Purchase.findAll(Sort.descending("placed")).page(0, 100).list();
    }

    /** Responds when the database has committed the order and its events. */
    @POST
    public Purchase place(@BeanParam OrderForm form) {
        Purchase order = form.toOrder();
        book.place(order);
        return order;
    }

    @POST
    @Path("/{id}/payment")
    public Response pay(String id) {
        return book.pay(id)
                ? Response.noContent().build()
                : Response.status(Response.Status.CONFLICT)
                        .type(MediaType.TEXT_PLAIN_TYPE)
                        .entity("The order is not reserved, or has expired.")
                        .build();
    }
}
