package io.rowlock.systemtest.year;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Target;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.Executable;

/** A site with its services. Each test is one event, after which every payment is accounted for, and the doctor finds no problem. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
abstract class Year {

    Site site;
    Payments payments;
    List<Service> services = List.of();

    /** The first is the one on Quarkus. */
    abstract List<Service> install(Services catalog) throws Exception;

    Site createSite() throws IOException {
        return new Site(Map.of(), false);
    }

    @BeforeAll
    void deployForTheFirstTime() throws Exception {
        assumeTrue(Target.current() == Target.ROWLOCK);
        site = createSite();
        payments = new Payments(site);
        services = install(new Services(site));
        site.createTopic(Site.TOPIC, 2);
        site.createTopic("receipts", 1);
        subscribers().stream()
                .filter(Subscriber::hasDeadLetters)
                .forEach(each -> site.createTopic(each.deadLetterTopic(), 1));
        sendHistory();
        startAll();
        for (Subscriber each : subscribers()) {
            if (!each.name().startsWith("python")) {
                await(
                        each.name() + " has stored its start",
                        () -> assertThat(
                                        each.isInbox()
                                                ? site.shop
                                                                .query("SELECT 1 FROM rowlock.v_inboxes WHERE name = '"
                                                                        + each.name() + "/payments'")
                                                                .size()
                                                        == 1
                                                : Clients.committed(site.admin, each.name())
                                                                .size()
                                                        == 2)
                                .isTrue());
            }
        }
        account();
    }

    /** The producer is deployed first. Partition 1 stays quiet. */
    void sendHistory() {
        payments.sendTo(0, 10);
    }

    @AfterAll
    void close() throws IOException {
        try (Site closing = site) {
            stopAll();
        }
    }

    @BeforeEach
    void beginEvent() {
        payments.beginEvent();
        startAll();
    }

    @AfterEach
    void endEvent() throws SQLException {
        startAll();
        account();
        site.awaitProblems();
    }

    List<Subscriber> subscribers() {
        return services.stream().flatMap(each -> each.subscribers.stream()).toList();
    }

    void startAll() {
        services.forEach(Service::start);
    }

    void stopAll() throws IOException {
        services.forEach(Service::terminate);
        for (Service each : services) {
            each.awaitExit();
        }
    }

    /** Supervises the services until the assertion holds. */
    void await(String description, ThrowingRunnable assertion) {
        Wait.await(description)
                .atMost(Duration.ofMinutes(4))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    for (Service each : services) {
                        each.supervise();
                    }
                    assertion.run();
                });
    }

    void account() throws SQLException {
        List<Subscriber> behind = new ArrayList<>(subscribers());
        try {
            await("all payments are booked", () -> {
                while (!behind.isEmpty() && payments.missing(behind.get(0)).isEmpty()) {
                    behind.remove(0);
                }
                assertThat(behind).map(Subscriber::name).isEmpty();
            });
        } catch (ConditionTimeoutException e) {
            Map<String, Integer> missing = new TreeMap<>();
            for (Subscriber each : behind) {
                missing.put(each.name(), payments.missing(each).size());
            }
            throw new AssertionError(
                    "Missing bookings: " + missing + ". Dead letters: " + payments.deadLetters(behind)
                            + ". The logs are in " + site.home,
                    e);
        }
        for (Subscriber each : subscribers()) {
            payments.assertNoWrongBooking(each);
        }
        await(
                "exactly the invalid payments are dead letters",
                () -> assertThat(payments.deadLetters(subscribers()))
                        .allSatisfy((topic, letters) -> assertThat(letters.keySet())
                                .as("%s: %s", topic, letters)
                                .containsExactlyElementsOf(payments.invalid())));
    }

    /** Runs an action while the services work through a backlog. The database is slow meanwhile, so the backlog lasts. */
    void duringBacklog(int count, Executable action) throws Throwable {
        site.shop.own(
                "CREATE OR REPLACE FUNCTION public.slowly() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.1); RETURN NULL; END'",
                "CREATE TRIGGER slowly AFTER INSERT ON public.booking EXECUTE FUNCTION public.slowly()");
        try {
            payments.send(count);
            action.execute();
        } finally {
            site.shop.own("DROP TRIGGER slowly ON public.booking");
        }
    }
}
