package io.rowlock.example.bank;

import io.rowlock.connector.Record;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.math.BigDecimal;
import java.util.Objects;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** Books the payments. The balance, the consumer's position and the receipt commit in one transaction. */
@ApplicationScoped
@SuppressWarnings("NullAway.Init")
public class Bookkeeper {

    /** Written with JSON-B. */
    public record Receipt(
            String account, @JsonbProperty("new_balance") BigDecimal balance) {}

    @PersistenceContext
    EntityManager entities;

    @Incoming("payments")
    @Outgoing("receipts")
    @Transactional
    public Receipt book(Record<String, BigDecimal> payment) {
        String name = Objects.requireNonNull(payment.key(), "A payment needs an account as its key");
        Account account = entities.find(Account.class, name, LockModeType.PESSIMISTIC_WRITE);
        if (account == null) {
            account = new Account(name);
            entities.persist(account);
        }
        account.add(Objects.requireNonNull(payment.value(), "A payment needs an amount"));
        return new Receipt(name, account.getBalance());
    }
}
