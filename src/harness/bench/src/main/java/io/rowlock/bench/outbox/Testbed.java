package io.rowlock.bench.outbox;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.broker.Build;
import io.rowlock.bench.broker.Distance;
import io.rowlock.bench.measure.CpuTime;
import io.rowlock.systemtest.process.DebeziumPlugin;
import io.rowlock.systemtest.process.KafkaTool;
import io.rowlock.systemtest.process.LogicalPostgres;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts one PostgreSQL and the pipelines on it, and stops them all. */
final class Testbed implements AutoCloseable {
    /** A topic for single records. */
    static final String PROBES = "probes";

    /** The columns that the outbox event router expects. The publication leaves out the deletes. */
    private static final String DEBEZIUM_SCHEMA = """
            CREATE TABLE outbox (id bigint PRIMARY KEY, aggregatetype text NOT NULL, aggregateid text NOT NULL, payload text);
            CREATE PUBLICATION dbz_publication FOR TABLE outbox WITH (publish = 'insert');
            ALTER DATABASE debezium SET enable_seqscan = off""";

    private static final String WORKER = """
            bootstrap.servers=%s
            listeners=http://127.0.0.1:%d
            plugin.path=%s
            plugin.discovery=service_load
            offset.storage.file.filename=%s
            key.converter=org.apache.kafka.connect.storage.StringConverter
            value.converter=org.apache.kafka.connect.storage.StringConverter
            producer.batch.size=131072
            """;

    /** The default poll interval of 500 ms would decide the latency. */
    private static final String CONNECTOR = """
            name=outbox
            connector.class=io.debezium.connector.postgresql.PostgresConnector
            plugin.name=pgoutput
            database.hostname=127.0.0.1
            database.port=%d
            database.user=%s
            database.password=%s
            database.dbname=debezium
            topic.prefix=bench
            table.include.list=public.outbox
            publication.autocreate.mode=disabled
            snapshot.mode=no_data
            poll.interval.ms=20
            extended.headers.enabled=false
            transforms=outbox
            transforms.outbox.type=io.debezium.transforms.outbox.EventRouter
            transforms.outbox.route.topic.replacement=${routedByValue}
            """;

    private final Path home = ProjectLayout.root().resolve("src/harness/bench/target/processes/outbox");
    private final Deque<Runnable> closers = new ArrayDeque<>();
    private final LogicalPostgres postgres;
    private final int partitions;

    /** The port at which everything reaches PostgreSQL. */
    private final int port;

    Testbed(int partitions) throws IOException {
        this(partitions, false);
    }

    /** @param isDistant whether PostgreSQL is a round trip of 1 ms away, and has a synchronous standby */
    Testbed(int partitions, boolean isDistant) throws IOException {
        this.partitions = partitions;
        ServerProcess.deleteTree(home);
        postgres = new LogicalPostgres(home.resolve("postgres"));
        closers.push(postgres::close);
        port = isDistant ? addDistance() : postgres.port();
    }

    private int addDistance() throws IOException {
        Distance distance = new Distance();
        closers.push(distance::close);
        int distant = distance.addStandby(home.resolve("postgres"), postgres.port());
        PostgresAccess admin = postgres.createDatabase("admin");
        try {
            Pipeline.execute(admin, "ALTER SYSTEM SET synchronous_standby_names = walreceiver");
            Pipeline.execute(admin, "SELECT pg_reload_conf()");
        } catch (SQLException e) {
            throw new IOException("Cannot make the standby synchronous", e);
        }
        return distant;
    }

    private PostgresAccess createDatabase(String name) {
        PostgresAccess near = postgres.createDatabase(name);
        return new PostgresAccess(near.url().replace(":" + postgres.port(), ":" + port), near.user(), near.password());
    }

    /** Starts a node with default settings, which relays from an attached database. */
    Pipeline rowlock() {
        return rowlock(Build.packaged());
    }

    Pipeline rowlock(Build build) {
        List<String> databases = List.of("shop_" + build.id(), "cluster_" + build.id());
        PostgresAccess shop = createDatabase(databases.get(0));
        RowlockProcess node = RowlockProcess.in(
                home.resolve(build.id()),
                BenchTarget.HEAP,
                createDatabase(databases.get(1)).nodeSettings());
        node.useJar(build.node());
        closers.push(node::close);
        node.run("install-sql", shop.url(), "--username", shop.user()).expectSuccess();
        node.set("rowlock.outbox.sources.shop.url", shop.url());
        node.set("rowlock.outbox.sources.shop.username", shop.user());
        node.start();
        createTopics(new BenchTarget("Rowlock", List.of(node), Optional::empty, Map.of(), () -> {}));
        return new Pipeline(
                "Rowlock",
                shop,
                "rowlock.outbox",
                "SELECT " + produce("?"),
                "SELECT cardinality(rowlock.produce_many('%s', array_agg(%s), array_agg(%s))) FROM generate_series(?, ?) AS i"
                        .formatted(Pipeline.TOPIC, Pipeline.key("i"), Pipeline.value("i")),
                node.bootstrap(),
                databases,
                List.of(node.pid()));
    }

    private void createTopics(BenchTarget broker) {
        Stream.of(Pipeline.TOPIC, Service.PAYMENTS, Service.RECEIPTS, PROBES)
                .forEach(topic -> broker.createTopic(topic, partitions));
    }

    private static String produce(String number) {
        return "rowlock.produce('%s', %s, %s)".formatted(Pipeline.TOPIC, Pipeline.key(number), Pipeline.value(number));
    }

    /** Starts Kafka and a Connect worker. A transaction deletes the rows that it has inserted, so the table does not grow. */
    Pipeline debezium() throws IOException, SQLException {
        PostgresAccess database = createDatabase("debezium");
        Pipeline.execute(database, DEBEZIUM_SCHEMA);
        BenchTarget kafka = BenchTarget.kafka("outbox");
        closers.push(kafka::close);
        createTopics(kafka);
        Path worker = Files.writeString(
                home.resolve("worker.properties"),
                WORKER.formatted(kafka.bootstrap(), FreePorts.take(), DebeziumPlugin.path(), home.resolve("offsets")));
        Path connector = Files.writeString(
                home.resolve("connector.properties"), CONNECTOR.formatted(port, database.user(), database.password()));
        RunningCommand connect = RunningCommand.start(KafkaTool.command(
                BenchTarget.HEAP,
                ProjectLayout.kafkaClassPath(),
                "org.apache.kafka.connect.cli.ConnectStandalone",
                List.of(worker.toString(), connector.toString())));
        closers.push(connect::close);
        Wait.until("Debezium streams", () -> {
            if (!connect.isAlive() || connect.errLines().stream().anyMatch(line -> line.contains(" ERROR "))) {
                throw new IllegalStateException("Kafka Connect failed: " + connect);
            }
            return !Pipeline.numbers(
                            database,
                            "SELECT pid FROM pg_stat_replication WHERE state = 'streaming' AND application_name <> 'walreceiver'")
                    .isEmpty();
        });
        return new Pipeline(
                "Debezium",
                database,
                "outbox",
                insert("?") + "; DELETE FROM outbox WHERE id = ?",
                insert("i") + " FROM generate_series(?, ?) AS i; DELETE FROM outbox WHERE id BETWEEN ? AND ?",
                kafka.bootstrap(),
                List.of("debezium"),
                List.of(kafka.server().pid(), connect.pid()));
    }

    private static String insert(String number) {
        return "INSERT INTO outbox SELECT %s, '%s', %s, %s"
                .formatted(number, Pipeline.TOPIC, Pipeline.key(number), Pipeline.value(number));
    }

    /** The CPU time of all PostgreSQL processes so far. */
    double postgresCpuSeconds() {
        return CpuTime.ofTree(postgres.postmaster());
    }

    @Override
    public void close() {
        closers.forEach(Runnable::run);
    }
}
