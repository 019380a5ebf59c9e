package io.rowlock.example.shop;

import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

/** Lists the items. The table {@code shelf} is a copy of the warehouse's table {@code stock}. */
@Path("/shelf")
public class Shelf {

    @Inject
    EntityManager database;

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    public String items() {
        return (String) database.createNativeQuery("""
                        SELECT CAST(coalesce(jsonb_agg(value || jsonb_build_object('sold', coalesce(sold, 0)) ORDER BY key), '[]') AS text)
                        FROM shelf LEFT JOIN sales ON item = value ->> 'item'""").getSingleResult();
    }
}
