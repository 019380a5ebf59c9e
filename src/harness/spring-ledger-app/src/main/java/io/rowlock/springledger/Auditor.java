package io.rowlock.springledger;

import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Notes each transfer a second time, through an inbox if {@code ledger.inbox} is set. Some attempts fail after their write. */
@Component
public class Auditor {

    private static final int FAILURE_INTERVAL = 100;

    private final AtomicInteger attempts = new AtomicInteger();
    private final JdbcTemplate jdbc;

    Auditor(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @KafkaListener(
            topics = "${ledger.input}",
            groupId = "${ledger.side}-audit",
            concurrency = "2",
            autoStartup = "${ledger.audits:true}",
            properties = {"rowlock.inbox=${ledger.inbox}", "rowlock.inbox.backoff.ms=200"})
    @Transactional
    public void note(String transfer) {
        jdbc.update("INSERT INTO public.audit (transfer) VALUES (?)", transfer);
        if (attempts.incrementAndGet() % FAILURE_INTERVAL == 0) {
            throw new IllegalStateException("A planned failure for " + transfer);
        }
    }
}
