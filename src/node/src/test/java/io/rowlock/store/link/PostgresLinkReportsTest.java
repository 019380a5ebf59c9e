package io.rowlock.store.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.link.spi.LinkReportStore;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedLink;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedPartition;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedTopic;
import io.rowlock.protocol.message.DescribeLinksResponse.LinkProblem;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.metadata.PostgresMetadataStore;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the reports of links, and their SQL views. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
class PostgresLinkReportsTest {

    private static final UUID ORDERS = new UUID(7, 7);
    private static final UUID PAYMENTS = new UUID(8, 8);
    private static final UUID SOURCE_TOPIC = new UUID(9, 9);

    private final AgroalDataSource dataSource;
    private final PostgresMetadataStore metadata;
    private final LinkReportStore reports;

    @Inject
    PostgresLinkReportsTest(AgroalDataSource dataSource, PostgresMetadataStore metadata, LinkReportStore reports) {
        this.dataSource = dataSource;
        this.metadata = metadata;
        this.reports = reports;
    }

    @BeforeEach
    void aLinkWithACopiedAndAFailedOverTopic() throws SQLException {
        TestDatabase.empty(dataSource);
        addLink("dr");
        LinkedTopic failedOver = new LinkedTopic(
                "dr", PAYMENTS, new UUID(0, 0), LinkedTopic.State.FAILED_OVER, List.of(20L), List.of(22L));
        Map<String, String> copying =
                LinkedTopic.copying("dr", ORDERS, SOURCE_TOPIC).addTo(Map.of("retention.ms", "1"));
        Map<String, String> sealed = LinkedTopic.withSeal(failedOver.addTo(Map.of()), true);
        Wait.result(metadata.createTopics(List.of(
                new NewTopic(ORDERS, "orders", false, Collections.nCopies(2, List.of(1)), copying),
                new NewTopic(PAYMENTS, "payments", false, List.of(List.of(1)), sealed))));
    }

    private void addLink(String name) throws SQLException {
        TestDatabase.run(
                dataSource,
                "INSERT INTO rowlock.entry VALUES ('link', '{" + name + "}', '{running,primary,a,bootstrap.servers,"
                        + "b,the-password,bootstrap.servers,east:9092,sasl.jaas.config,the-password}')");
    }

    private static DescribedLink status(long lagMs) {
        DescribedPartition behind = new DescribedPartition()
                .setSourceEnd(10)
                .setSourceEndAtMs(5_000)
                .setCopiedEnd(7)
                .setLagRecords(3)
                .setLagMs(lagMs);
        DescribedPartition stopped = new DescribedPartition().setIndex(1).setProblem("it's \"stopped\"");
        DescribedPartition lost =
                new DescribedPartition().setSourceEnd(25).setLagRecords(5).setAbortedProducers(List.of(4L, 6L));
        return new DescribedLink()
                .setName("dr")
                .setLagRecords(3)
                .setLagMs(lagMs)
                .setGroups(2)
                .setProblems(List.of(new LinkProblem().setSubject("source").setMessage("unreachable")))
                .setTopics(List.of(
                        new DescribedTopic().setTopicId(ORDERS).setPartitions(List.of(behind, stopped)),
                        new DescribedTopic().setTopicId(PAYMENTS).setPartitions(List.of(lost))));
    }

    private List<String> rows(String columns, String view) throws SQLException {
        return Sql.inAutoCommit(
                dataSource,
                sql -> sql.list(
                        "SELECT ROW(" + columns + ")::text FROM rowlock." + view + " AS v", row -> row.getString(1)));
    }

    @Test
    void theViewsShowTheLastReport() throws SQLException {
        assertThat(rows("link, lag_records, lag_seconds, problems", "v_links")).containsExactly("(dr,,,{})");
        Wait.result(reports.write(status(0).setLagRecords(99)));
        Wait.result(reports.write(status(0)));
        assertThat(rows("link, state, source, topics, lag_records, groups, groups_read_at, problems[1]", "v_links"))
                .containsExactly("(dr,running,east:9092,2,3,2,,\"source: unreachable\")");
        assertThat(rows("topic, state, boundaries, source_topic_id", "v_link_topics"))
                .containsExactly("(orders,copying,," + SOURCE_TOPIC + ")", "(payments,failed-over,{22},)");
        assertThat(rows(
                        "topic, partition, source_end, copied_end, lag_records, boundary, aborted_producers, length(problem)",
                        "v_link_partitions"))
                .containsExactly(
                        "(orders,0,10,7,3,,{},)", "(orders,1,,,0,,{},14)", "(payments,0,25,20,5,22,\"{4,6}\",)");
    }

    @Test
    void theLagGrowsWhileNoNodeReports() throws SQLException {
        Wait.result(reports.write(status(3_600_000)));
        TestDatabase.run(dataSource, "UPDATE rowlock.link_report SET reported_at = reported_at - interval '2 h'");
        String hours = "floor(lag_seconds / 3600)";
        assertThat(rows(hours, "v_links")).containsExactly("(3)");
        assertThat(rows(hours, "v_link_partitions")).containsExactly("(3)", "(2)", "(0)");
    }

    @Test
    void theKnownSourceEndsCanBeReadBack() {
        long before = System.currentTimeMillis();
        Wait.result(reports.write(status(60_000)));
        long after = System.currentTimeMillis();
        assertThat(Wait.result(reports.read("dr")))
                .containsOnlyKeys(new PartitionId(ORDERS, 0), new PartitionId(PAYMENTS, 0))
                .hasEntrySatisfying(new PartitionId(ORDERS, 0), end -> {
                    assertThat(end.offset()).isEqualTo(10);
                    assertThat(end.readAtMillis()).isEqualTo(5_000);
                    assertThat(end.caughtUpAtMillis() + 60_000).isBetween(before, after);
                });
    }

    @Test
    void aDeletedLinkVanishes() throws SQLException {
        Wait.result(reports.write(status(0)));
        TestDatabase.run(dataSource, "DELETE FROM rowlock.entry WHERE kind = 'link'");
        for (String view : List.of("v_links", "v_link_topics", "v_link_partitions")) {
            assertThat(rows("link", view)).as(view).isEmpty();
        }
        assertThat(Wait.result(reports.read("dr"))).isEmpty();
        addLink("next");
        Wait.result(reports.write(status(0)));
        Wait.result(reports.write(new DescribedLink().setName("next")));
        assertThat(rows("link", "link_report")).containsExactly("(next)");
    }

    @Test
    void noViewShowsCredentialsOrLinkStateAsSettings() throws SQLException {
        Wait.result(reports.write(status(0)));
        List<String> views = Sql.inAutoCommit(
                dataSource,
                sql -> sql.list("SELECT viewname FROM pg_views WHERE schemaname = 'rowlock'", row -> row.getString(1)));
        assertThat(views).contains("v_links");
        for (String view : views) {
            assertThat(rows("v.*", view).toString()).as(view).doesNotContain("the-password", "rowlock.link.");
        }
        assertThat(rows("topic, settings ->> 'retention.ms', sealed", "v_topics"))
                .containsExactly("(orders,1,f)", "(payments,,t)");
    }

    @Test
    void aReportNeedsNeitherTheConnectionNorTheLocksOfAnElection() throws SQLException {
        try (Connection election = dataSource.getConnection()) {
            election.setAutoCommit(false);
            new Sql(election)
                    .executeUnprepared(
                            "SET LOCAL idle_in_transaction_session_timeout = 0;"
                                    + " LOCK rowlock.cluster, rowlock.topic, rowlock.topic_partition, rowlock.entry IN EXCLUSIVE MODE");
            Wait.result(reports.write(status(0)));
            election.rollback();
        }
        assertThat(rows("lag_records", "v_links")).containsExactly("(3)");
    }
}
