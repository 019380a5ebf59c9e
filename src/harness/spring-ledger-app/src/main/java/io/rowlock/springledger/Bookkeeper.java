package io.rowlock.springledger;

import io.rowlock.spring.OutboxTemplate;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Debits the payer or credits the payee, depending on the setting {@code ledger.side}. */
@Component
public class Bookkeeper {

    /** Prolongs each transaction, so that faults often strike an open one. */
    private static final long WORK_MILLIS = Long.getLong("ledger.work-ms", 5);

    private final JdbcTemplate jdbc;
    private final OutboxTemplate<String, String> outbox;
    private final boolean debits;
    private final String output;

    Bookkeeper(
            JdbcTemplate jdbc,
            OutboxTemplate<String, String> outbox,
            @Value("${ledger.side}") String side,
            @Value("${ledger.output}") String output) {
        this.jdbc = jdbc;
        this.outbox = outbox;
        this.debits = side.equals("debit");
        this.output = output;
    }

    /** @param transfer its number, payer, payee and amount, separated by spaces */
    @KafkaListener(
            topics = "${ledger.input}",
            groupId = "${ledger.side}",
            properties = "rowlock.records-per-transaction=${ledger.records-per-transaction:64}")
    @Transactional
    public void book(String transfer) throws InterruptedException {
        String[] fields = transfer.split(" ", -1);
        long amount = Long.parseLong(fields[3]);
        int account = Integer.parseInt(fields[debits ? 1 : 2]);
        jdbc.queryForObject("SELECT id FROM public.account WHERE id = ?", Integer.class, account);
        jdbc.update("INSERT INTO public.posting (transfer) VALUES (?)", transfer);
        outbox.send(output, fields[1], transfer);
        Thread.sleep(WORK_MILLIS);
        // The account is locked last, so that a paused instance usually holds only its position.
        jdbc.update("UPDATE public.account SET balance = balance + ? WHERE id = ?", debits ? -amount : amount, account);
    }
}
