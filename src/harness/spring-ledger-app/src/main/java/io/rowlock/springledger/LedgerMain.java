package io.rowlock.springledger;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Runs the {@link Bookkeeper}. */
@SpringBootApplication(proxyBeanMethods = false)
public final class LedgerMain {

    private LedgerMain() {}

    public static void main(String[] arguments) {
        SpringApplication.run(LedgerMain.class, arguments);
    }
}
