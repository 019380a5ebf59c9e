package io.rowlock.bench.release;

import io.rowlock.bench.broker.Build;
import io.rowlock.bench.comparison.Contender;
import io.rowlock.bench.machine.WarmMemory;
import io.rowlock.bench.outbox.ServiceMode;
import io.rowlock.bench.outbox.SqlContenders;
import io.rowlock.bench.report.ResultsPage;
import io.rowlock.testkit.project.Release;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Compares each way to run an exactly-once Quarkus service with Kafka and Debezium, or with the previous release. */
public final class ExactlyOnceBenchmark {

    public static final String USAGE = """
            exactly-once [work]... [--profile]
                compares an exactly-once service with Kafka and Debezium, in about 15 minutes. The default is all of %s
            """.formatted(Work.OF_SERVICES);

    private static final long WARM_MEBIBYTES = 5_120;
    private static final List<String> MEASURES = SqlContenders.SERVICE_MEASURES;
    private static final Contender ABSENT =
            new Contender(List.of(), () -> new double[] {Double.NaN, Double.NaN, Double.NaN});

    private static final int OURS = 0;
    private static final int PREVIOUS = 1;
    private static final int KAFKA = 2;

    /** Each backlog takes a few seconds. */
    private static final int SINGLE_BACKLOG = 2_000;

    private static final int GROUPED_BACKLOG = 10_000;

    private final Set<Work> selected;
    private final Turns turns;

    private ExactlyOnceBenchmark(Set<Work> selected, boolean profiles) {
        this.selected = selected;
        this.turns = new Turns(new ReleaseTable(2), profiles);
    }

    public static void run(String... arguments) throws IOException {
        List<String> names = new ArrayList<>(List.of(arguments));
        boolean profiles = names.remove("--profile");
        ExactlyOnceBenchmark benchmark = new ExactlyOnceBenchmark(Work.select(names, Work.OF_SERVICES), profiles);
        List<Build> builds = List.of(Build.packaged(), Build.of(Release.newest()));
        try (WarmMemory memory = WarmMemory.of(WARM_MEBIBYTES)) {
            try (SqlContenders sql = new SqlContenders(builds, false)) {
                benchmark.measureGroups(sql);
                benchmark.measureInboxes(sql);
                benchmark.measureFlood(sql);
            }
            benchmark.measureAtADistance();
        } catch (SQLException e) {
            throw new IllegalStateException("A SQL statement failed", e);
        } finally {
            System.out.print(benchmark.turns.table());
        }
    }

    private void measureGroups(SqlContenders sql) throws IOException, SQLException {
        if (selected.contains(Work.SERVICE)) {
            List<Contender> all = List.of(
                    sql.backlog(OURS, ServiceMode.SINGLE, SINGLE_BACKLOG),
                    ABSENT,
                    sql.backlog(KAFKA, ServiceMode.KAFKA, SINGLE_BACKLOG));
            turns.compare(Work.SERVICE, ResultsPage.SERVICE, MEASURES, all, 16, 5);
        }
        if (selected.contains(Work.GROUPED)) {
            Contender kafka = sql.backlog(KAFKA, ServiceMode.KAFKA, SINGLE_BACKLOG);
            Contender grouped = sql.backlog(OURS, ServiceMode.GROUPED, GROUPED_BACKLOG);
            turns.compare(Work.GROUPED, ResultsPage.GROUPED, MEASURES, List.of(grouped, ABSENT, kafka), 7, 3);
            Contender failing = sql.backlog(OURS, ServiceMode.FAILING, GROUPED_BACKLOG);
            turns.compare(
                    Work.GROUPED, "and with 1 bad record in 100", MEASURES, List.of(failing, ABSENT, kafka), 4, 3);
        }
        if (selected.contains(Work.BATCH)) {
            List<Contender> all = List.of(
                    sql.backlog(OURS, ServiceMode.BATCHES, GROUPED_BACKLOG),
                    ABSENT,
                    sql.backlog(KAFKA, ServiceMode.KAFKA_BATCHES, GROUPED_BACKLOG));
            turns.compare(Work.BATCH, "both rewritten for batches of 64", MEASURES, all, 7, 3);
        }
        if (selected.contains(Work.TAKEOVER)) {
            turns.compare(
                    Work.TAKEOVER,
                    "from `kill -9` until a second instance continues",
                    List.of("s"),
                    List.of(sql.takeover(OURS), ABSENT),
                    0,
                    3);
        }
    }

    /** A group cannot return from its inbox, so these follow the others. */
    private void measureInboxes(SqlContenders sql) throws IOException, SQLException {
        if (selected.contains(Work.INBOX)) {
            List<Contender> single = List.of(
                    sql.backlog(OURS, ServiceMode.INBOX, 2 * SINGLE_BACKLOG),
                    sql.backlog(PREVIOUS, ServiceMode.INBOX, 2 * SINGLE_BACKLOG));
            turns.compare(Work.INBOX, "an inbox with 4 workers", MEASURES, single, 8, 3);
            List<Contender> idle = List.of(sql.idleInbox(OURS), sql.idleInbox(PREVIOUS));
            turns.compare(Work.INBOX, "one record through an idle inbox", List.of("ms"), idle, 0, 7);
            Contender grouped = sql.backlog(OURS, ServiceMode.GROUPED_INBOX, 3 * GROUPED_BACKLOG);
            turns.compare(
                    Work.INBOX, "the inbox with 64 records per transaction", MEASURES, List.of(grouped, ABSENT), 4, 3);
        }
    }

    private void measureFlood(SqlContenders sql) throws IOException, SQLException {
        if (selected.contains(Work.FLOOD)) {
            String title = "a record behind a million outbox rows";
            turns.compare(Work.FLOOD, title, SqlContenders.FLOOD_MEASURES, List.of(sql.flood(OURS), ABSENT), 0, 2);
        }
    }

    private void measureAtADistance() throws IOException, SQLException {
        if (selected.contains(Work.DISTANT)) {
            try (SqlContenders sql = new SqlContenders(List.of(Build.packaged()), true)) {
                List<Contender> all = List.of(
                        sql.backlog(0, ServiceMode.GROUPED, SINGLE_BACKLOG),
                        ABSENT,
                        sql.backlog(1, ServiceMode.KAFKA, SINGLE_BACKLOG / 8));
                turns.compare(
                        Work.DISTANT,
                        "64 records per transaction, PostgreSQL 1 ms away",
                        MEASURES.subList(0, 1),
                        all,
                        4,
                        3);
            }
        }
    }
}
