package io.rowlock.example.bank;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.math.BigDecimal;

/** The sum of an account's payments. */
@Entity
@Table(name = "account")
public class Account {

    @Id
    private String name;

    private BigDecimal balance = BigDecimal.ZERO;

    protected Account() {
        this("");
    }

    Account(String name) {
        this.name = name;
    }

    public String getName() {
        return name;
    }

    public BigDecimal getBalance() {
        return balance;
    }

    void add(BigDecimal amount) {
        balance = balance.add(amount);
    }
}
