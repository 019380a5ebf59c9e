package io.rowlock.example.bank;

import io.rowlock.connector.Record;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.math.BigDecimal;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.jspecify.annotations.Nullable;

/** The REST interface. Each method of an EJB runs in a transaction, which the outbox joins. */
@Stateless
@Path("/")
@SuppressWarnings("NullAway.Init")
public class BankResource {

    /** The body of a request. */
    public record Payment(
            @Nullable String account, @Nullable BigDecimal amount) {}

    @PersistenceContext
    EntityManager entities;

    @Inject
    @Channel("new-payments")
    Emitter<Record<String, BigDecimal>> payments;

    @POST
    @Path("payments")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response pay(@Nullable Payment payment) {
        if (payment == null || !isName(payment.account()) || !isAmount(payment.amount())) {
            return Response.status(Response.Status.BAD_REQUEST)
                    .type(MediaType.TEXT_PLAIN)
                    .entity(
                            "A payment needs an account of up to 40 letters or digits, and an amount with up to 12 digits and 2 decimals\n")
                    .build();
        }
        payments.send(Record.of(payment.account(), payment.amount()));
        return Response.accepted().build();
    }

    private static boolean isName(@Nullable String account) {
        return account != null && account.matches("[\\p{L}\\d]{1,40}");
    }

    private static boolean isAmount(@Nullable BigDecimal amount) {
        return amount != null && amount.scale() <= 2 && (long) amount.precision() - amount.scale() <= 12;
    }

    @GET
    @Path("accounts")
    @Produces(MediaType.APPLICATION_JSON)
    public List<Account> accounts() {
        return entities.createQuery("SELECT a FROM Account a ORDER BY a.name", Account.class)
                .setMaxResults(100)
                .getResultList();
    }
}
