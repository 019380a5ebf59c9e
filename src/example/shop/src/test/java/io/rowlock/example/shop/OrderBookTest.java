package io.rowlock.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.rowlock.quarkus.test.RowlockCompanion;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the shop with the broker and the database of dev mode. */
@QuarkusTest
@TestProfile(OrderBookTest.Ports.class)
@LongTier
class OrderBookTest {

    public static class Ports implements QuarkusTestProfile {
        @Override
        public Map<String, String> getConfigOverrides() {
            return Map.of("quarkus.http.test-port", "0");
        }
    }

    @Inject
    OrderBook book;

    @Inject
    RowlockCompanion companion;

    @Test
    void onlyCommittedOrdersAreSentAndEachFinishesOnce() throws SQLException {
        RowlockCompanion rowlock = companion.within(Wait.TIMEOUT);
        Order bread = new Order("1", "Ada", "bread", 2);
        Order milk = new Order("2", "Ada", "milk", 1);

        QuarkusTransaction.begin();
        book.place(new Order("1", "Ada", "cheese", 1));
        QuarkusTransaction.rollback();
        book.place(bread);
        book.place(milk);

        assertThat(rowlock.awaitRecords("orders", 2, Order.class))
                .map(record -> record.value())
                .containsExactly(bread, milk);

        rowlock.send("packed", new Parcel(bread, 1500));
        rowlock.send("packed", new Parcel(bread, 1500));
        rowlock.send("packed", new Parcel(milk, 1030));

        assertThat(rowlock.awaitRecords("status", 4, Status.class))
                .map(record -> record.value())
                .containsExactly(
                        new Status(bread, "waiting", ""),
                        new Status(milk, "waiting", ""),
                        new Status(bread, "packed", "1500 g"),
                        new Status(milk, "packed", "1030 g"));
    }
}
