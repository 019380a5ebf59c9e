package io.rowlock.sqlapp;

import io.quarkus.arc.Arc;
import io.quarkus.hibernate.orm.panache.PanacheEntityBase;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.PostUpdate;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Version;
import java.time.Instant;
import org.hibernate.annotations.UpdateTimestamp;
import org.jspecify.annotations.Nullable;

/** An entity with values that only a flush sets. */
@Entity
public class Ticket extends PanacheEntityBase {

    @Id
    @GeneratedValue
    public long id;

    @Version
    public int version;

    @UpdateTimestamp
    public @Nullable Instant changed;

    public int updates;
    public String origin = "";

    @Column(length = 100)
    public String text = "";

    public @Nullable String seat;

    static Ticket create(String origin, String text) {
        Ticket ticket = new Ticket();
        ticket.origin = origin;
        ticket.text = text;
        ticket.persist();
        return ticket;
    }

    @PreUpdate
    void countUpdate() {
        updates++;
    }

    @PostUpdate
    void announce() {
        if (text.equals("announced")) {
            Arc.container().select(Senders.class).get().send(this);
        }
    }
}
