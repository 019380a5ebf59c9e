package io.rowlock.systemtest.year;

import io.rowlock.systemtest.GuideSection;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.PageRun;
import io.rowlock.systemtest.applications.MicroProfileServers;
import io.rowlock.systemtest.applications.War;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ShortLivedJvm;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs the applications of the year. */
record Services(Site site) {

    /** One channel groups its records. That is not in the application's own settings, because the previous release rejects it. */
    Service quarkus(String name, String... options) {
        List<String> all = new ArrayList<>(List.of(options));
        all.add("-Dmp.messaging.incoming.once-letters.records-per-transaction=64");
        return quarkus(name, ProjectLayout::yearAppJar, all.toArray(String[]::new));
    }

    /** @param jar is called at each start */
    Service quarkus(String name, Supplier<Path> jar, String... options) {
        int port = FreePorts.take();
        List<Subscriber> channels = inShop(
                "plain-fail",
                "plain-ignore",
                "plain-letters",
                "once-retry",
                "once-fail",
                "once-ignore",
                "once-letters",
                "once-list-letters",
                "once-delayed",
                "inbox-letters");
        channels.add(Subscriber.of("once-cluster", site.metadata));
        List<String> command = new ArrayList<>(ShortLivedJvm.command(
                "-Xmx256m",
                "-Dquarkus.http.host=127.0.0.1",
                "-Dquarkus.http.port=" + port,
                "-Dkafka.bootstrap.servers=" + site.cluster.bootstrap()));
        command.addAll(datasource("quarkus.datasource.", "jdbc.url", site.shop));
        command.addAll(datasource("quarkus.datasource.cluster.", "jdbc.url", site.metadata));
        command.addAll(List.of(options));
        command.add("-jar");
        return new Service(
                name,
                site.home,
                channels,
                URI.create("http://127.0.0.1:" + port + "/q/health/live"),
                () -> RunningCommand.start(
                        Stream.concat(command.stream(), Stream.of(jar.get().toString()))
                                .toList()));
    }

    Service spring() {
        List<String> command = new ArrayList<>(
                ShortLivedJvm.command("-Xmx256m", "-Dspring.kafka.bootstrap-servers=" + site.cluster.bootstrap()));
        command.addAll(datasource("spring.datasource.", "url", site.shop));
        command.addAll(List.of("-cp", ProjectLayout.springYearClassPath(), "io.rowlock.springyear.YearMain"));
        return new Service(
                "spring",
                site.home,
                inShop("spring-letters", "spring-inbox-letters"),
                null,
                () -> RunningCommand.start(command));
    }

    /**
     * The year's war and the example, in one server.
     *
     * @param kind {@code wildfly} or {@code liberty}
     */
    Service server(String kind) throws IOException, SQLException {
        String cluster = "mp.messaging.connector.rowlock.bootstrap.servers=" + site.cluster.bootstrap() + "\n";
        StringBuilder properties = new StringBuilder(cluster + """
        mp.messaging.incoming.letters.exactly-once=true
        mp.messaging.incoming.letters.datasource=jdbc/shop
        mp.messaging.incoming.inbox-letters.inbox=true
        mp.messaging.incoming.inbox-letters.inbox.max-attempts=1
        mp.messaging.incoming.inbox-letters.datasource=jdbc/shop
        """);
        List<Subscriber> channels = new ArrayList<>();
        for (String channel : List.of("plain-letters", "letters", "inbox-letters")) {
            channels.add(Subscriber.of(kind + "-" + channel, site.shop));
            properties.append("""
            mp.messaging.incoming.%2$s.connector=rowlock
            mp.messaging.incoming.%2$s.topic=payments
            mp.messaging.incoming.%2$s.group.id=%1$s-%2$s
            mp.messaging.incoming.%2$s.failure-strategy=dead-letter-queue
            mp.messaging.incoming.%2$s.dead-letter-queue.topic=dead-letter-topic-%1$s-%2$s
            """.formatted(kind, channel));
        }
        channels.add(Subscriber.withAccounts(kind + "-bank", site.shop, kind));
        site.shop.own(
                Files.readString(ProjectLayout.root().resolve("src/example/bank/schema.sql"))
                        .replace("bank", kind),
                "GRANT USAGE ON SCHEMA %1$s TO PUBLIC; GRANT ALL ON %1$s.account TO PUBLIC".formatted(kind));
        PostgresAccess role = site.shop.application();
        MicroProfileServers servers = new MicroProfileServers(
                site.home.resolve(kind),
                FreePorts.take(),
                0,
                new PostgresAccess(role.url() + "?currentSchema=" + kind + ",public", role.user(), role.password()),
                null,
                List.of(
                        new War("yearwar", properties.toString()),
                        new War(War.BANK, cluster + "mp.messaging.incoming.payments.group.id=" + kind + "-bank\n")));
        List<String> command = kind.equals("liberty") ? servers.liberty() : servers.wildFly();
        return new Service(kind, site.home, channels, null, () -> RunningCommand.start(command));
    }

    /** The programs of the manual's pages. Only the name of the group differs, because they share a cluster here. */
    List<Service> python() throws IOException {
        PageRun.requirePython();
        String guide = GuideSection.read("develop/exactly-once-sql.md", "In Python");
        String programs = guide.substring(guide.indexOf("```python"));
        String inbox = page("inbox.md");
        site.shop.run(PageRun.code(inbox, "sql"));
        site.shop.run(PageRun.code(inbox, "sql").replace("billing", "released"));
        String released = Files.readString(
                ProjectLayout.root().resolve("src/harness/systemtest/src/test/resources/released-worker.md"));
        return List.of(
                python(
                        Subscriber.withAccounts("python-own", site.shop, "public"),
                        programs.replaceAll("(?<=[\"'])billing", "python-own"),
                        "python3 in_own_database.py"),
                python(
                        Subscriber.withAccounts("python-cluster", site.metadata, "public"),
                        programs.replaceAll("(?<=[\"'])billing", "python-cluster"),
                        "python3 in_cluster_database.py"),
                python(
                        Subscriber.withAccounts("python-inbox", site.shop, "worker"),
                        "```python\n# worker.py\n" + PageRun.code(inbox, "python") + "```",
                        "env PGOPTIONS=--search_path=worker python3 worker.py"),
                python(
                        Subscriber.withAccounts("python-inbox-released", site.shop, "released"),
                        released.replace("billing", "released"),
                        "env PGOPTIONS=--search_path=released python3 worker.py"));
    }

    /** The service closes each process, so the page's run has nothing left to close. */
    private Service python(Subscriber subscriber, String markdown, String command) throws IOException {
        PageRun run = new PageRun(site.cluster.node(1), subscriber.database().application());
        run.export("BROKERS", site.cluster.bootstrap());
        run.run(markdown);
        return new Service(subscriber.name(), site.home, List.of(subscriber), null, () -> run.start(command));
    }

    private static String page(String name) throws IOException {
        return Files.readString(ProjectLayout.root().resolve("docs/develop/" + name));
    }

    private List<Subscriber> inShop(String... names) {
        return Stream.of(names)
                .map(name -> Subscriber.of(name, site.shop))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static List<String> datasource(String prefix, String url, OutboxDatabase database) {
        PostgresAccess role = database.application();
        return List.of(
                "-D" + prefix + url + "=" + role.url(),
                "-D" + prefix + "username=" + role.user(),
                "-D" + prefix + "password=" + role.password());
    }
}
