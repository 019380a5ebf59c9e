package io.rowlock.systemtest.year;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.systemtest.release.ReleasedNode;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;

/** Three nodes with a bucket, and an attached database on a server of its own. */
final class Site implements AutoCloseable {

    static final String TOPIC = "payments";

    final Path home = Files.createDirectories(TestServers.freshHome("year"));
    final PostgresServer shopServer = PostgresServer.start(home.resolve("shop"));
    final OutboxDatabase shop;
    final Map<String, String> settings;
    final Cluster cluster;
    final OutboxDatabase metadata;
    final Admin admin;

    /** The release gives a topic one replica by default. */
    private final Optional<Short> replicas;

    /** @param released whether the nodes and the SQL of the attached database are those of the newest release */
    Site(Map<String, String> settingsOfFirstNode, boolean released) throws IOException {
        replicas = released ? Optional.of((short) 3) : Optional.empty();
        shop = released
                ? OutboxDatabase.createWithNodeOf(Release.newest(), shopServer.access(), "shop")
                : OutboxDatabase.create(shopServer.access(), "shop");
        settings = Map.of(
                "rowlock.outbox.sources.shop.url",
                shop.owner().url(),
                "rowlock.outbox.sources.shop.username",
                shop.owner().user(),
                "rowlock.outbox.sources.shop.password",
                shop.owner().password(),
                "rowlock.object-storage.url",
                home.resolve("bucket").toUri().toString(),
                // Shorter clocks, for the backup, and the expiry of offsets and records.
                "rowlock.object-storage.backup-interval",
                "30s",
                "rowlock.broker.offsets.retention.check.interval.ms",
                "10000",
                "rowlock.broker.log.retention.check.interval.ms",
                "5000");
        Map<String, String> first = new HashMap<>(settings);
        first.putAll(settingsOfFirstNode);
        cluster = Cluster.direct("year-cluster", id -> id == 1 ? first : settings);
        try {
            cluster.start(() -> released ? ReleasedNode.jar(Release.newest()) : ProjectLayout.nodeJar());
        } catch (RuntimeException | AssertionError e) {
            stopServers();
            throw e;
        }
        PostgresAccess owner = cluster.processes().database().access();
        metadata = OutboxDatabase.withApplication(owner, owner, "service");
        admin = Clients.admin(cluster);
        for (OutboxDatabase database : List.of(shop, metadata)) {
            database.own("""
        CREATE SEQUENCE public.booking_seq INCREMENT 50;
        CREATE TABLE public.booking (id bigint, consumer text, payment bigint);
        CREATE TABLE public.account (name text PRIMARY KEY, balance bigint NOT NULL);
        CREATE SCHEMA worker;
        CREATE TABLE worker.account (LIKE public.account INCLUDING ALL);
        CREATE SCHEMA released;
        CREATE TABLE released.account (LIKE public.account INCLUDING ALL);
        GRANT USAGE ON SCHEMA worker, released TO PUBLIC;
        GRANT ALL ON public.booking_seq, public.booking, public.account, worker.account, released.account TO PUBLIC""");
        }
    }

    void createTopic(String name, int partitions) {
        Wait.await("all nodes know of a deletion")
                .ignoreExceptionsMatching(e -> e.getCause() instanceof TopicExistsException)
                .untilAsserted(() ->
                        Clients.done(admin.createTopics(List.of(new NewTopic(name, Optional.of(partitions), replicas)))
                                .all()));
    }

    /** Runs it as the superuser, who still gets a connection while the services' pools hold all others. */
    void runInShop(String sql) {
        PostgresAccess superuser = shopServer.access();
        OutboxDatabase.run(new PostgresAccess(shop.owner().url(), superuser.user(), superuser.password()), sql);
    }

    void deleteTopic() {
        Clients.done(admin.deleteTopics(List.of(TOPIC)).all());
    }

    int partitions() {
        return cluster.query(
                        "SELECT count(*) FROM rowlock.topic_partition JOIN rowlock.topic USING (topic_id) WHERE name = 'payments'")
                .get(0);
    }

    int leader() {
        return cluster.query("SELECT leader FROM rowlock.v_partitions WHERE topic = 'payments' AND partition = 0")
                .get(0);
    }

    /** Gives partition 0 another leader, and returns its epoch. */
    int moveLeadership() {
        String partition = " FROM rowlock.v_partitions WHERE topic = 'payments' AND partition = 0";
        int next = leader() % Cluster.NODES + 1;
        List<Integer> replicas = IntStream.range(0, Cluster.NODES)
                .mapToObj(i -> (next - 1 + i) % Cluster.NODES + 1)
                .toList();
        Clients.done(admin.alterPartitionReassignments(
                        Map.of(new TopicPartition(TOPIC, 0), Optional.of(new NewPartitionReassignment(replicas))))
                .all());
        Wait.until("node " + next + " leads", () -> {
            cluster.electPreferredLeaders(TOPIC);
            return cluster.query("SELECT leader" + partition).contains(next);
        });
        return cluster.query("SELECT leader_epoch" + partition).get(0);
    }

    /** Copies the attached database, which no application may be using. The nodes connect again by themselves. */
    OutboxDatabase copyShop(String name) {
        OutboxDatabase.run(
                shopServer.access(),
                "ALTER DATABASE shop ALLOW_CONNECTIONS false",
                "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE datname = 'shop'",
                "CREATE DATABASE " + name + " TEMPLATE shop OWNER shop",
                "ALTER DATABASE shop ALLOW_CONNECTIONS true");
        PostgresAccess owner = new PostgresAccess(
                shop.owner().url().replaceFirst("[^/]*$", name),
                shop.owner().user(),
                shop.owner().password());
        return new OutboxDatabase(owner, owner);
    }

    /** Runs the command line with these words. */
    CommandResult rowlock(String words) {
        return TestServers.commandLine("year-command")
                .run((words + " --bootstrap-server " + cluster.bootstrap()).split(" "));
    }

    /** Waits until {@code rowlock doctor} lists exactly these kinds of problems. */
    void awaitProblems(String... kinds) {
        Wait.await("the doctor's verdict")
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> {
                    CommandResult doctor = rowlock("doctor --json");
                    assertThat(doctor.out()).as("%s", doctor).contains("problems");
                    assertThat(Set.copyOf(new ObjectMapper()
                                    .readTree(doctor.out())
                                    .path("problems")
                                    .findValuesAsText("kind")))
                            .as("%s", doctor)
                            .containsExactlyInAnyOrder(kinds);
                });
    }

    private void stopServers() {
        try (shopServer) {
            cluster.stop();
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        stopServers();
    }
}
