package io.rowlock.microprofileapp;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

/** An entity with values that only a flush sets. */
@Entity
@Table(name = "customer")
public class Customer {

    @Id
    private int id;

    @Version
    private int version;

    private int updates;
    private String name = "";

    public String getState() {
        return name + ", version " + version + ", updates " + updates;
    }

    void rename(String newName) {
        name = newName;
    }

    @PreUpdate
    void count() {
        updates++;
    }
}
