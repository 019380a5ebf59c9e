package io.rowlock.springyear;

import jakarta.persistence.EntityManager;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/** An exactly-once listener and an inbox. */
@Component
public class Bookings {

    private final EntityManager entities;
    private final JdbcTemplate jdbc;
    private final Validator validator;

    Bookings(EntityManager entities, JdbcTemplate jdbc, Validator validator) {
        this.entities = entities;
        this.jdbc = jdbc;
        this.validator = validator;
    }

    @KafkaListener(topics = "payments", groupId = "spring-letters")
    @Transactional
    public void fromGroup(String payment) {
        book("spring-letters", payment);
    }

    @KafkaListener(
            topics = "payments",
            groupId = "spring-inbox-letters",
            properties = {
                "rowlock.inbox=true",
                "rowlock.inbox.max-attempts=1",
                "rowlock.inbox.dead-letter-topic=dead-letter-topic-spring-inbox-letters"
            })
    @Transactional
    public void fromInbox(String payment) {
        book("spring-inbox-letters", payment);
    }

    private void book(String consumer, String payment) {
        Booking booking = new Booking();
        booking.consumer = consumer;
        booking.payment = Long.parseLong(payment);
        entities.persist(booking);
        failIfInvalid(payment);
    }

    /** The number of an invalid payment selects how it fails. Only the first way throws. */
    private void failIfInvalid(String payment) {
        int way = Math.floorMod(Long.parseLong(payment), 4);
        if (way == 0 || !payment.startsWith("-")) {
            validator.check(payment);
            return;
        }
        try {
            switch (way) {
                case 1 -> validator.check(payment);
                case 2 -> TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
                default -> jdbc.execute("SELECT 1 / 0");
            }
        } catch (IllegalArgumentException | DataAccessException e) {
            System.getLogger(getClass().getName()).log(System.Logger.Level.INFO, "The method continues after " + e);
        }
    }
}
