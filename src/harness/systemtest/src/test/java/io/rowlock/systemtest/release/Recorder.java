package io.rowlock.systemtest.release;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;

/** The part of {@code src/harness/release/record} that runs the release. The variables of {@code psql} name an empty PostgreSQL. */
public final class Recorder {
    private final Path jar;
    private final Path work;
    private final Path out;

    private Recorder(Path jar, Path work, Path out) {
        this.jar = jar;
        this.work = work;
        this.out = out;
    }

    /** Takes the part to record, the release's node jar, a directory for the data directories, and the directory of the record. */
    public static void main(String[] arguments) throws Exception {
        // The group members never stop, so the process must end explicitly.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            System.getLogger(Recorder.class.getName()).log(System.Logger.Level.ERROR, "The recording failed", failure);
            System.exit(1);
        });
        Recorder recorder = new Recorder(Path.of(arguments[1]), Path.of(arguments[2]), Path.of(arguments[3]));
        switch (arguments[0]) {
            case "node" -> recorder.recordNode();
            case "embedded" -> recorder.recordEmbeddedBroker();
            case "recovery" -> recorder.recordRecovery();
            case "consumers" -> recorder.recordConsumers();
            case "defaults" -> recorder.recordDefaults();
            case "responses" -> recorder.recordResponses();
            default ->
                throw new IllegalArgumentException(
                        arguments[0] + " is not node, embedded, recovery, consumers, defaults or responses");
        }
        System.exit(0);
    }

    private void recordResponses() throws Exception {
        OutboxDatabase.run(database("postgres"), "CREATE DATABASE responses");
        try (RowlockProcess node = node("responses", database("responses"))) {
            node.start();
            Files.write(out.resolve("command-names.txt"), CommandNames.of(node));
            List<String> requests = Files.readAllLines(out.resolve("registry-requests.txt"));
            Files.write(out.resolve("registry-responses.txt"), RegistryResponses.of(node, requests));
        }
        OutboxDatabase.run(database("postgres"), "CREATE DATABASE commands");
        try (RowlockProcess node = node("commands", database("commands"))) {
            Path files = Files.createDirectory(work.resolve("command-files"));
            List<String> commands = Files.readAllLines(out.resolve("commands.txt"));
            Files.write(
                    out.resolve("command-outputs.txt"), CommandOutputs.of(node, database("commands"), commands, files));
        }
    }

    private void recordRecovery() throws Exception {
        OutboxDatabase.run(database("postgres"), "CREATE DATABASE recovery");
        try (RowlockProcess node = node("recovery", database("recovery"))) {
            new SampleRecovery(node, database("recovery"), work.resolve("recovery-bucket")).write();
        }
    }

    private void recordConsumers() throws Exception {
        PostgresAccess cluster = database("consumers");
        OutboxDatabase.run(database("postgres"), "CREATE DATABASE consumers");
        try (RowlockProcess node = node("consumers", cluster)) {
            new SampleConsumers(node, cluster, OutboxDatabase.create(cluster, SampleConsumers.APPLICATION)).write();
        }
    }

    private void recordDefaults() throws Exception {
        PostgresAccess cluster = database("defaults");
        OutboxDatabase.run(database("postgres"), "CREATE DATABASE defaults");
        try (RowlockProcess node = node("defaults", cluster);
                SampleAttachment attachment = new SampleAttachment(node, cluster)) {
            new SampleDefaults(node).write();
            attachment.write();
            node.kill();
        }
    }

    private void recordEmbeddedBroker() throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.builder()
                        .dataDirectory(work.resolve("embedded"))
                        .start();
                Admin admin = SampleData.admin(broker.bootstrapServers())) {
            String bootstrap = broker.bootstrapServers();
            SampleData.write(bootstrap);
            SampleState.write(bootstrap, work.resolve("embedded-streams"));
            SampleTransactions.write(bootstrap, admin);
            Files.write(out.resolve("embedded-contents.txt"), BrokerContents.read(bootstrap));
        }
        // The embedded broker does not store which protocol a consumer group or a streams group used, so a restart
        // changes the list.
        ServerProcess.copyTree(work.resolve("embedded"), work.resolve("reopened"));
        try (EmbeddedBroker broker =
                EmbeddedBroker.builder().dataDirectory(work.resolve("reopened")).start()) {
            Files.write(out.resolve("embedded-state.txt"), StateContents.read(broker.bootstrapServers()));
        }
    }

    private void recordNode() throws Exception {
        PostgresAccess cluster = database("postgres");
        SampleOutbox.createRolesAndDatabase(cluster);
        OutboxDatabase application = SampleOutbox.applicationDatabase(cluster);
        List<SampleOutbox> outboxes = List.of(
                new SampleOutbox(application, "shop"),
                new SampleOutbox(SampleOutbox.clusterDatabase(cluster), "cluster"));
        List<SampleSchedule> schedules = List.of(
                new SampleSchedule(application, "shop"),
                new SampleSchedule(SampleOutbox.clusterDatabase(cluster), "cluster"));
        try (SampleLinks links = new SampleLinks(work.resolve("link-source"));
                RowlockProcess node = node("node", cluster);
                Admin admin = SampleData.admin(node.bootstrap())) {
            OutboxDatabase.run(
                    application.owner(), node.run("sql-script").expectSuccess().out());
            SampleState.nodeSettings().forEach(node::set);
            SampleState.outboxSettings(application).forEach(node::set);
            SampleBucket.nodeSettings(work.resolve("bucket")).forEach(node::set);
            node.set(SampleJournal.DIRECTORY, work.resolve("journal").toString());
            // The erasure would wipe the journal.
            node.set("rowlock.broker.log.erasure.interval.ms", "0");
            node.setEnvironment("LD_PRELOAD", work.resolve("slow-sync.so").toString());
            node.start();
            String bootstrap = node.bootstrap();
            SampleData.write(bootstrap);
            SampleState.write(bootstrap, work.resolve("node-streams"));
            SampleSchemas schemas = new SampleSchemas(node);
            schemas.write();
            for (SampleOutbox outbox : outboxes) {
                outbox.write(bootstrap, admin);
            }
            for (SampleSchedule schedule : schedules) {
                schedule.write(bootstrap, admin);
            }
            new SampleTables(application).write(bootstrap, admin);
            links.write(node, admin, work);
            SampleDeclarations.write(node, out.resolve("declarations.yaml"), work);
            Files.write(out.resolve("delegation-token.txt"), SampleToken.write(SampleState.securedAddress(node)));
            SampleBucket bucket = new SampleBucket(node, cluster);
            bucket.write(admin);
            new SampleGroups(bootstrap, work.resolve("node-streams")).joinMembers(admin);
            // The open transaction holds the backup's group offsets back, so it begins after all others are there.
            bucket.awaitBackup();
            SampleTransactions.write(bootstrap, admin);

            Files.write(out.resolve("node-views.txt"), ViewContents.read(SampleOutbox.clusterDatabase(cluster)));
            Files.write(out.resolve("node-contents.txt"), BrokerContents.read(bootstrap));
            Files.write(out.resolve("node-state.txt"), StateContents.read(bootstrap));
            Files.write(out.resolve("node-schemas.txt"), schemas.read());

            outboxes.forEach(outbox -> outbox.writeUnconfirmedRow(bootstrap));
            SampleJournal.writeAndLosePower(node, admin);
            for (SampleOutbox outbox : outboxes) {
                outbox.writePendingRow();
            }
            schedules.forEach(SampleSchedule::writeOverdueRecord);
        }
    }

    private RowlockProcess node(String name, PostgresAccess database) {
        RowlockProcess node = RowlockProcess.in(
                work.resolve(name + "-process"),
                List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"),
                database.nodeSettings());
        Map.of("rowlock.data-dir", work.resolve(name).toString(), "quarkus.http.host", "127.0.0.1")
                .forEach(node::set);
        node.useJar(jar);
        return node;
    }

    private static PostgresAccess database(String name) {
        return new PostgresAccess(
                "jdbc:postgresql://127.0.0.1:" + variable("PGPORT") + "/" + name,
                variable("PGUSER"),
                variable("PGPASSWORD"));
    }

    private static String variable(String name) {
        return Objects.requireNonNull(System.getenv(name), name);
    }
}
