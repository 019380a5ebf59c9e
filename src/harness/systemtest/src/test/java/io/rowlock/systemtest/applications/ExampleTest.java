package io.rowlock.systemtest.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.GuideSection;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.PageRun;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows {@code docs/get-started/order-system.md}, with the example's services as a user starts them. */
@LongTier
class ExampleTest {

    private static final String PAGE = "get-started/order-system.md";

    private final HttpClient http = HttpClient.newHttpClient();
    private final RowlockProcess node = TestServers.node("example", Map.of());

    @RegisterExtension
    final OutputOnFailure output = new OutputOnFailure(node);

    @AfterEach
    void stop() {
        node.close();
    }

    /** Returns the options that connect a service to its database. */
    static List<String> datasource(PostgresAccess database) {
        return List.of(
                // The embedded PostgreSQL's role has the name of Rowlock's schema, which would be its default.
                "-Dquarkus.datasource.jdbc.url=" + database.url() + "?currentSchema=public",
                // On a busy machine, loading the driver takes longer than the default of 5 s.
                "-Dquarkus.datasource.jdbc.acquisition-timeout=2M",
                "-Dquarkus.datasource.username=" + database.user(),
                "-Dquarkus.datasource.password=" + database.password());
    }

    /** {@code -Drowlock.systemtest.native.SERVICE=PATH} starts a native executable instead of the service's jar. */
    private RunningCommand start(String service, OutboxDatabase database, String... options) {
        String executable = System.getProperty("rowlock.systemtest.native." + service);
        List<String> command = new ArrayList<>();
        command.add(
                executable == null
                        ? ServerProcess.java()
                        : ProjectLayout.root().resolve(executable).toString());
        command.add("-Dkafka.bootstrap.servers=" + node.bootstrap());
        command.addAll(datasource(database.owner()));
        command.addAll(List.of(options));
        if (executable == null) {
            command.addAll(List.of("-jar", ProjectLayout.exampleJar(service).toString()));
        }
        return RunningCommand.start(command);
    }

    /** A shop with a page that can be opened. */
    private final class Shop implements AutoCloseable {
        private final int port = FreePorts.take();
        private final RunningCommand process;

        Shop(OutboxDatabase database, String timeToPay) {
            process = start("shop", database, "-Dquarkus.http.port=" + port, "-Dshop.time-to-pay=" + timeToPay);
            Wait.until("the shop is open", this::isOpen);
        }

        private URI at(String path) {
            return URI.create("http://127.0.0.1:" + port + path);
        }

        private boolean isOpen() {
            assertThat(process.isAlive()).as(process::toString).isTrue();
            try {
                String page = send(HttpRequest.newBuilder(at("/")), BodyHandlers.ofString());
                assertThat(page).contains("Corner shop");
                return true;
            } catch (IOException notYet) {
                return false;
            }
        }

        /** Returns the order's id. */
        String order(String customer, String item, int count) throws IOException {
            String fields = "count=" + count + "&customer=" + customer + "&item=" + item;
            return send(form(fields), BodyHandlers.ofString()).replaceFirst(".*\"id\":\"([^\"]+)\".*", "$1");
        }

        /** Returns the status of the response. */
        int pay(String id) throws IOException, InterruptedException {
            HttpRequest payment = HttpRequest.newBuilder(at("/orders/" + id + "/payment"))
                    .POST(BodyPublishers.noBody())
                    .build();
            return http.send(payment, BodyHandlers.discarding()).statusCode();
        }

        private HttpRequest.Builder form(String fields) {
            return HttpRequest.newBuilder(at("/orders"))
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(BodyPublishers.ofString(fields));
        }

        void assertRejectsInvalidForms() throws Exception {
            assertRejects(HttpRequest.newBuilder(at("/orders")).POST(BodyPublishers.noBody()), "customer is required");
            assertRejects(form(""), "customer is required");
            assertRejects(form("customer=Zoe&item=+&count=1"), "item is required");
            assertRejects(form("customer=Zoe&item=milk"), "count is required");
            assertRejects(form("item=milk&count=1&customer=" + "Z".repeat(101)), "customer has 101 characters");
            for (String count : List.of("0", "-1", "1000", "1.5", "two", "99999999999")) {
                assertRejects(form("customer=Zoe&item=milk&count=" + count), "from 1 to 999, not '" + count + "'");
            }
        }

        private void assertRejects(HttpRequest.Builder request, String message) throws Exception {
            HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
            assertThat(response.body()).contains(message);
            assertThat(response.statusCode()).isEqualTo(400);
        }

        void awaitShelf(String item, int sold, int available) {
            String row = "{\"item\": \"%s\", \"sold\": %d, \"available\": %d}".formatted(item, sold, available);
            Wait.await("the shelf")
                    .untilAsserted(() -> assertThat(send(HttpRequest.newBuilder(at("/shelf")), BodyHandlers.ofString()))
                            .contains(row));
        }

        @Override
        public void close() {
            process.close();
        }
    }

    private <T> T send(HttpRequest.Builder request, BodyHandler<T> handler) throws IOException {
        try {
            HttpResponse<T> response = http.send(request.build(), handler);
            assertThat(response.statusCode()).isEqualTo(200);
            return response.body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    private OutboxDatabase emptyDatabase(String name) {
        PostgresAccess owner = OutboxDatabase.createEmpty(node.postgres(), name);
        return new OutboxDatabase(owner, owner);
    }

    private static void awaitState(OutboxDatabase shop, String order, String state) {
        shop.await("SELECT state FROM purchase WHERE id = '" + order + "'", state);
    }

    @Test
    void eachOrderIsShippedOrReleasedOnce() throws Exception {
        assumeTrue(Target.current() == Target.ROWLOCK);
        PageRun.requirePsql();
        node.start();
        OutboxDatabase orders = emptyDatabase("shop");
        OutboxDatabase stock = emptyDatabase("warehouse");
        String server = orders.owner().url().replaceFirst("[^/]*$", "");
        try (PageRun page = new PageRun(node, orders.owner())) {
            page.run(GuideSection.read(PAGE, "6. Deploy").replace("jdbc:postgresql://db:5432/", server));
            try (Shop shop = new Shop(orders, "1h")) {
                shop.assertRejectsInvalidForms();
                String bread = shop.order("Ada", "bread", 2);
                String unicorn = shop.order("Bob", "unicorn", 1);
                assertThat(shop.pay(bread)).as("before its reservation").isEqualTo(409);
                try (RunningCommand warehouse = start("warehouse", stock)) {
                    awaitState(orders, bread, "reserved");
                    awaitState(orders, unicorn, "rejected");
                    warehouse.kill();
                }
                assertThat(List.of(shop.pay(bread), shop.pay(bread))).containsExactly(204, 409);
                try (RunningCommand warehouse = start("warehouse", stock)) {
                    awaitState(orders, bread, "shipped");
                    shop.awaitShelf("bread", 2, 38);
                    assertExpires(orders);
                    shop.awaitShelf("milk", 0, 25);
                    assertRedrives(page, shop, orders);

                    orders.own("UPDATE sales SET sold = 1000");
                    page.run(GuideSection.read(PAGE, "Rebuild a read model"));
                    String milk = shop.order("Ada", "milk", 1);
                    awaitState(orders, milk, "reserved");
                    assertThat(shop.pay(milk)).isEqualTo(204);
                    orders.await(
                            "SELECT item || ' ' || sold FROM sales ORDER BY item", "bread 2", "cheese 10", "milk 1");
                    assertThat(warehouse.isAlive()).as(warehouse::toString).isTrue();
                }
            }
        }
    }

    private void assertExpires(OutboxDatabase orders) throws Exception {
        try (Shop impatient = new Shop(orders, "1s")) {
            String milk = impatient.order("Eve", "milk", 3);
            awaitState(orders, milk, "released");
            assertThat(impatient.pay(milk)).isEqualTo(409);
        }
    }

    /** The group of the orders would overwrite the state again if it received the copy. */
    private void assertRedrives(PageRun page, Shop shop, OutboxDatabase orders) throws Exception {
        orders.own("ALTER TABLE sales ADD CONSTRAINT bug CHECK (item <> 'cheese')");
        String cheese = shop.order("Zoe", "cheese", 10);
        awaitState(orders, cheese, "reserved");
        assertThat(shop.pay(cheese)).isEqualTo(204);
        awaitState(orders, cheese, "shipped");
        assertThat(page.output("rowlock consume dead-letter-topic-sales --max-records 1"))
                .contains(cheese);
        orders.own(
                "ALTER TABLE sales DROP CONSTRAINT bug",
                "UPDATE purchase SET state = 'archived' WHERE item = 'cheese'");

        page.shell(PageRun.code(GuideSection.read(PAGE, "When a method fails"), "sh"));

        shop.awaitShelf("cheese", 10, 0);
        awaitState(orders, cheese, "archived");
    }
}
