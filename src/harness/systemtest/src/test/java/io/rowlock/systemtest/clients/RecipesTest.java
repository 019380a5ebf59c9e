package io.rowlock.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.GuideSection;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.PageRun;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the code of the recipes, and the Python part of the guide to exactly once with SQL, on one node. */
@LongTier
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class RecipesTest {

    private static final String SQL_RECIPES = "recipes/sql.md";
    private static final String GUIDE = "develop/exactly-once-sql.md";

    private final RowlockProcess node =
            TestServers.node("recipes", Map.of("rowlock.broker.group.initial.rebalance.delay.ms", "0"));
    private OutboxDatabase cluster;
    private OutboxDatabase own;

    @BeforeAll
    void start() {
        assumeTrue(Target.current() == Target.ROWLOCK);
        KcatTest.kcatIsInstalled();
        PageRun.requirePython();

        node.start();
        PostgresAccess admin = node.postgres();
        cluster = OutboxDatabase.withApplication(admin, admin, "billing");
        own = OutboxDatabase.create(admin, "own");
        for (OutboxDatabase database : List.of(cluster, own)) {
            OutboxDatabase.run(
                    database.owner(),
                    "GRANT CREATE ON SCHEMA public TO " + database.application().user());
        }
        node.stop();
        node.set("rowlock.outbox.sources.own.url", own.owner().url());
        node.set("rowlock.outbox.sources.own.username", own.owner().user());
        node.set("rowlock.outbox.sources.own.password", own.owner().password());
        node.start();
        assertThat(node.postgres()).isEqualTo(admin);
    }

    @AfterAll
    void close() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource({
        "sql, Change data capture",
        "sql, Event sourcing",
        "streaming, Log aggregation",
        "sql, Activity tracking",
        "streaming, Running totals with Kafka Streams",
        "sql, A timeout for orders"
    })
    void recipePrintsWhatThePageShows(String file, String heading) throws IOException {
        String page = GuideSection.read("recipes/" + file + ".md", heading);
        assertThat(page).contains("```console\n$ ");
        try (PageRun run = new PageRun(node, node.postgres())) {
            run.useSettingsOf(node);
            run.run(page);
        }
    }

    /** In an application's database, the restarted program reads all records again. */
    @Test
    void activityTrackingCountsNothingTwice() throws IOException {
        String page = GuideSection.read(SQL_RECIPES, "Activity tracking").replace("page-views", "repeated-views");
        try (PageRun run = new PageRun(node, own.application())) {
            run.run(page);
        }
        // The killed program would hold its partitions for its session timeout, so another group reads for the same
        // positions.
        try (PageRun run = new PageRun(node, own.application())) {
            run.shell(
                    "printf 'ada:/again\\nbob:/again\\neve:/again\\n' | kcat -b \"$BROKERS\" -P -t repeated-views -K :");
            run.run(page.substring(page.indexOf("```python"))
                    .replace("\"group.id\": \"page-counts\"", "\"group.id\": \"restarted\"")
                    .replace("ORDER BY views DESC", "ORDER BY page")
                    .replace("/home|3", "/again|3\n/home|3"));
        }
    }

    @Test
    void eventSourcingAppendsNothingTwice() throws IOException {
        String page = GuideSection.read(SQL_RECIPES, "Event sourcing").replace("account-events", "repeated-events");
        String calls = page.lines()
                .filter(line -> line.startsWith("SELECT public.append_event"))
                .collect(Collectors.joining("\n", "```sql\n", "\n```\n"));
        assertThat(calls).contains("deposited");
        try (PageRun run = new PageRun(node, own.application())) {
            run.run(page + calls);
            own.awaitEmpty();
            run.run(page.substring(page.indexOf("```console")));
        }
    }

    @Test
    void guideIsExactlyOnceInTheClustersDatabase() throws Exception {
        checkGuide(cluster, "python3 in_cluster_database.py");
    }

    @Test
    void guideIsExactlyOnceInAnApplicationsDatabase() throws Exception {
        checkGuide(own, "python3 in_own_database.py");
    }

    private void checkGuide(OutboxDatabase database, String program) throws Exception {
        try (Admin admin = Clients.admin(node)) {
            Clients.done(admin.createTopics(
                            List.of(new NewTopic("payments", 1, (short) 1), new NewTopic("receipts", 1, (short) 1)))
                    .all());
            try (PageRun run = new PageRun(node, database.application())) {
                run.run(GuideSection.read(GUIDE, "In Python"));
                database.run(
                        "GRANT SELECT ON public.account TO " + database.owner().user());
                RunningCommand script = run.start(program);
                run.run(GuideSection.read(GUIDE, "Try it"));

                database.killInsideProduce(
                        script, () -> run.shell("yes ada:1 | head -100 | kcat -b \"$BROKERS\" -P -t payments -K :"));
                run.start(program);

                // The topic continues the offsets of the one that the other test has deleted.
                TopicPartition payments = new TopicPartition("payments", 0);
                long start = Clients.get(admin.listOffsets(Map.of(payments, OffsetSpec.earliest()))
                                .partitionResult(payments))
                        .offset();
                Wait.await("the group has no lag")
                        .until(() -> Clients.committed(admin, "billing"), Map.of(payments, start + 102)::equals);
                database.awaitEmpty();
                assertThat(database.query("SELECT balance FROM public.account WHERE name = 'ada'"))
                        .containsExactly("170");
                assertThat(Clients.readAll(node, Clients.partitions("receipts", 1), Map.of()))
                        .map(receipt -> Integer.parseInt(new String(receipt.value(), StandardCharsets.UTF_8)))
                        .containsExactlyElementsOf(IntStream.concat(IntStream.of(100), IntStream.rangeClosed(70, 170))
                                .boxed()
                                .toList());
            } finally {
                Clients.done(admin.deleteTopics(List.of("payments", "receipts")).all());
            }
        }
    }
}
